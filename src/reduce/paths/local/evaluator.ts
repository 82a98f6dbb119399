/**
 * Calls the spec's functions through the engine, and lets the audit test each evaluation. The engine's memoization is
 * bypassed, because the callers have trees of their own.
 *
 * A result stands for all states that agree on its reads, and for their renamings. Its reads must include those that any
 * renaming would make. So it gets the reads of its loops without early stops (loops.ts). If it may see the order of ids, it also
 * gets the reads of its full audit. The other audits are samples that differ between workers, so their usual findings must
 * not change a result.
 */
import type { Engine } from "../../../engine/engine.ts";
import { readsOrder } from "../../../engine/evaluation/call-frame.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { type Read, Recorder } from "../../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../../engine/evaluation/recorded-calls.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { CheckAnswer } from "../../../engine/properties/checks.ts";
import { CONTROL } from "../../../engine/store/memory.ts";
import type { ActionEvaluation } from "../../../engine/transitions/action-evaluations.ts";
import type { WorkerContext } from "../../../search/context.ts";
import { restartsBlindly } from "../../../spec/faults/restart.ts";
import { isId } from "../../../spec/values/ids.ts";
import { Stopped, Unfit } from "../obstacles.ts";
import { type Loops, withAndWithoutStops } from "./loops.ts";

/** The audit chooses evaluations by level, and this search has no levels. So this many evaluations count as one. */
const LEVEL_EVALUATIONS = 100;

export interface Audited<Made> {
  readonly made: Made;
  /** Whether the result may depend on the order of ids. It then serves only its own instance. */
  readonly seesOrder: boolean;
  /** The reads of the same evaluation without early stops. */
  readonly ofLoops: readonly Read[];
  /** The reads that only the audit's renamings have made. */
  readonly further: readonly Read[];
}

export interface Answered {
  readonly answer: CheckAnswer;
  readonly reads: readonly Read[];
  readonly readsOrder: boolean;
}

/** The instance of an action or a property that is evaluated. */
interface NamedInstance {
  readonly name: string;
  readonly bound: Readonly<Record<string, unknown>>;
}

export class Evaluator {
  readonly engine: Engine;
  /** Whether any evaluation may see the order of ids: through a value of `model()`, or through a side effect. */
  readonly hidesOrder: boolean;
  /** Called before each evaluation. */
  onEvaluation: (() => void) | null = null;
  readonly #isSymmetric: boolean;
  readonly #hasSideEffects: boolean;
  readonly #context: WorkerContext;
  readonly #mustStop: () => boolean;
  #count = 0;

  constructor(context: WorkerContext, mustStop: () => boolean) {
    this.engine = context.engine;
    const { model, parts } = context.engine;
    this.#isSymmetric = parts.names.order > 1;
    this.#hasSideEffects = this.#isSymmetric && memoizesCalls(model, false);
    // A spec with side effects gets the full audit for each evaluation, which then finds those that see an order.
    const hasUnauditedEffects = this.#hasSideEffects && context.options.audit === false;
    this.hidesOrder = (this.#isSymmetric && model.picksByOrder) || hasUnauditedEffects;
    this.#context = context;
    this.#mustStop = mustStop;
    // A record that a function gets but does not use cannot change its result. Counting it would read all weak fields.
    this.engine.checks.notesUnused = false;
    this.engine.transitions.notesUnused = false;
  }

  act(instance: Instance, message: number, state: Int32Array): Audited<ActionEvaluation> {
    const { transitions } = this.engine;
    const { name } = instance.action;
    return this.during(() => {
      const loops = this.loops(
        name,
        () => transitions.observe(instance, message, state),
        ({ error }) => error !== null,
      );
      return this.#auditBy({ name, bound: instance.bound }, loops, () =>
        transitions.onEvaluation?.(instance, message, state, loops.plain),
      );
    });
  }

  ask(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): Audited<Answered> {
    const { checks } = this.engine;
    const { name } = check;
    const { bound } = instance;
    return this.during(() => {
      const loops = this.loops(
        name,
        () => ({ ...checks.observe(check, bound, before, after), readsOrder: readsOrder() }),
        ({ answer }) => typeof answer !== "boolean",
      );
      const { answer, reads } = loops.plain;
      return this.#auditBy({ name, bound }, loops, () =>
        checks.onEvaluation?.({ check, instance, before, after, answer, reads }),
      );
    });
  }

  /** Without symmetry, no result stands for a renaming, so the plain evaluation is enough. */
  loops<Made>(name: string, run: () => Made, hasFailed: (made: Made) => boolean): Loops<Made> {
    return this.#isSymmetric ? withAndWithoutStops(name, run, hasFailed) : { plain: run(), whole: null };
  }

  #auditBy<Made extends Pick<Answered, "reads" | "readsOrder">>(
    { name, bound }: NamedInstance,
    { plain: made, whole }: Loops<Made>,
    runAudit: () => readonly Read[] | undefined,
  ): Audited<Made> {
    const { audit } = this.#context.audit;
    const lopsidedBefore = audit?.lopsidedCount;
    const ofLoops = whole?.reads ?? [];
    const further = without(runAudit() ?? [], ofLoops);
    const mayKnowOrder =
      made.readsOrder ||
      whole?.readsOrder === true ||
      this.hidesOrder ||
      (this.#hasSideEffects && !hasFewIds(bound));
    // The audit skips the renamings of an evaluation that has passed, so it would not report each such evaluation.
    if (!mayKnowOrder && audit?.lopsidedCount !== lopsidedBefore)
      throw new Unfit(`${name} depends on a hidden order of ids`);
    return { made, seesOrder: mayKnowOrder || further.length > 0, ofLoops, further };
  }

  /** Repeats some evaluations, because the spec's module variables may have changed since. */
  finishAudit(): void {
    this.#audited(() => this.#context.audit.audit?.repeat());
  }

  /** Runs one evaluation. Throws if it shows that the spec breaks a rule. */
  during<Result>(evaluate: () => Result): Result {
    if (this.#mustStop()) throw new Stopped();
    this.onEvaluation?.();
    const { parts, tree, memory } = this.engine;
    parts.resizeIfNeeded();
    if (this.#count++ % LEVEL_EVALUATIONS === 0) {
      memory.control[CONTROL.depth]++;
      this.#context.audit.beginLevel();
      tree.makeRoom();
      tree.refresh();
    }
    return this.#audited(evaluate);
  }

  #audited<Result>(evaluate: () => Result): Result {
    const result = restartsBlindly.during(true, evaluate);
    const { first } = this.#context.specErrors;
    if (first !== null) throw first.error;
    return result;
  }
}

/**
 * Whether these arguments have at most two ids. Among many ids, the full audit tries only swaps. A swap gives two ids their
 * other order, but no swap may reach the one instance that acts for all orders of three or more. An object may hold many ids.
 */
function hasFewIds(bound: NamedInstance["bound"]): boolean {
  const objects = Object.values(bound).filter((one) => typeof one === "object" && one !== null);
  return objects.length <= 2 && objects.every(isId);
}

function without(reads: readonly Read[], known: readonly Read[]): readonly Read[] {
  if (reads.length === 0) return reads;
  const recorder = new Recorder();
  for (const { side, slot, field } of known) recorder.note(side, slot, field);
  return reads.filter((read) => !recorder.has(read));
}

/**
 * Calls the spec's functions through the engine, and lets the audit test each evaluation. The engine's memoization is
 * bypassed, because the callers have trees of their own.
 *
 * A result stands for all states that agree on its reads, and for their renamings. Its reads must include those that any
 * renaming would make. So it gets the reads of its loops without early stops. If it may see the order of ids, it also gets the
 * reads of its full audit. The other audits are samples that differ between workers, but should find no further read.
 */
import type { Engine } from "../../../engine/engine.ts";
import { readsOrder } from "../../../engine/evaluation/call-frame.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { Read } from "../../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../../engine/evaluation/recorded-calls.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { CheckAnswer } from "../../../engine/properties/checks.ts";
import { CONTROL } from "../../../engine/store/memory.ts";
import type { ActionEvaluation } from "../../../engine/transitions/action-evaluations.ts";
import type { WorkerContext } from "../../../search/context.ts";
import { restartsBlindly } from "../../../spec/faults/restart.ts";
import { withAndWithoutStops } from "../../../spec/values/early-stops.ts";
import { Stopped } from "../obstacles.ts";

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
}

export class Evaluator {
  readonly engine: Engine;
  /** Whether any evaluation may see the order of ids: through a value of `model()`, or through a side effect. */
  readonly hidesOrder: boolean;
  /** Called before each evaluation. */
  onEvaluation: (() => void) | null = null;
  readonly #context: WorkerContext;
  readonly #mustStop: () => boolean;
  #count = 0;

  constructor(context: WorkerContext, mustStop: () => boolean) {
    this.engine = context.engine;
    const { model, parts } = context.engine;
    // A spec with side effects gets the full audit for each evaluation, which then finds those that see an order.
    const hasUnauditedEffects = context.options.audit === false && memoizesCalls(model, false);
    this.hidesOrder = parts.names.order > 1 && (model.picksByOrder || hasUnauditedEffects);
    this.#context = context;
    this.#mustStop = mustStop;
    // A record that a function gets but does not use cannot change its result. Counting it would read all weak fields.
    this.engine.checks.notesUnused = false;
    this.engine.transitions.notesUnused = false;
  }

  act(instance: Instance, message: number, state: Int32Array): Audited<ActionEvaluation> {
    const { transitions } = this.engine;
    return this.during(() => {
      const { plain: made, whole } = withAndWithoutStops(() => transitions.observe(instance, message, state));
      const audited = this.#auditBy(made.readsOrder, () =>
        transitions.onEvaluation?.(instance, message, state, made),
      );
      return { made, ofLoops: whole?.reads ?? [], ...audited };
    });
  }

  ask(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): Audited<Answered> {
    const { checks } = this.engine;
    return this.during(() => {
      const { plain: made, whole } = withAndWithoutStops(() =>
        checks.observe(check, instance.bound, before, after),
      );
      const { answer, reads } = made;
      const audited = this.#auditBy(readsOrder(), () =>
        checks.onEvaluation?.({ check, instance, before, after, answer, reads }),
      );
      return { made, ofLoops: whole?.reads ?? [], ...audited };
    });
  }

  #auditBy(
    hasReadOrder: boolean,
    runAudit: () => readonly Read[] | undefined,
  ): Pick<Audited<unknown>, "seesOrder" | "further"> {
    const further = runAudit() ?? [];
    const isSuspect = further.length > 0 || this.#context.audit.audit?.hasLopsidedInstance === true;
    return { seesOrder: hasReadOrder || this.hidesOrder || isSuspect, further };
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

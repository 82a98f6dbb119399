/**
 * Calls the spec's functions through the engine, and lets the audit test each evaluation. The engine's memoization is
 * bypassed, because the callers have trees of their own.
 */
import type { Engine } from "../../../engine/engine.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { Read } from "../../../engine/evaluation/observe.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { CheckAnswer } from "../../../engine/properties/checks.ts";
import { CONTROL } from "../../../engine/store/memory.ts";
import type { ActionEvaluation } from "../../../engine/transitions/action-evaluations.ts";
import type { WorkerContext } from "../../../search/context.ts";
import { restartsBlindly } from "../../../spec/faults/restart.ts";
import { PathsStopped } from "../obstacles.ts";

/** The audit chooses evaluations by level, and this search has no levels. So this many evaluations count as one. */
const LEVEL_EVALUATIONS = 100;

/** The renamings with which symmetry/equivariance.ts tests an evaluation are "unaudited". */
export type Auditing = "audited" | "unaudited";

export interface ObservedPredicate {
  readonly answer: CheckAnswer;
  readonly reads: readonly Read[];
}

/** The states before and after a step. Only a step property gets two different ones. */
export interface States {
  readonly before: Int32Array;
  readonly after: Int32Array;
}

export class Evaluator {
  readonly engine: Engine;
  /** Called before each evaluation. */
  onEvaluation: (() => void) | null = null;
  readonly #context: WorkerContext;
  readonly #mustStop: () => boolean;
  #count = 0;

  constructor(context: WorkerContext, mustStop: () => boolean) {
    this.engine = context.engine;
    this.#context = context;
    this.#mustStop = mustStop;
    // A record that a function gets but does not use cannot change its result. Counting it would read all abstract fields.
    this.engine.checks.notesUnused = false;
    this.engine.transitions.notesUnused = false;
  }

  /** The audit also returns the reads of its renamings. They are not needed, because the test of equivariance tries them all. */
  act(instance: Instance, message: number, state: Int32Array, auditing: Auditing): ActionEvaluation {
    const { transitions } = this.engine;
    return this.during(() => {
      const made = transitions.observe(instance, message, state);
      if (auditing === "audited") transitions.onEvaluation?.(instance, message, state, made);
      return made;
    });
  }

  ask(
    check: Check,
    instance: CheckInstance,
    { before, after }: States,
    auditing: Auditing,
  ): ObservedPredicate {
    const { checks } = this.engine;
    return this.during(() => {
      const { answer, reads } = checks.observe(check, instance.bound, before, after);
      if (auditing === "audited") checks.onEvaluation?.({ check, instance, before, after, answer, reads });
      return { answer, reads };
    });
  }

  /** Repeats some evaluations, because the spec's module variables may have changed since. */
  finishAudit(): void {
    this.#audited(() => this.#context.audit.audit?.repeat());
  }

  /** Runs one evaluation. Throws if it shows that the spec breaks a rule. */
  during<Result>(evaluate: () => Result): Result {
    if (this.#mustStop()) throw new PathsStopped();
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

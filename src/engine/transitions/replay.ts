/** Computes the successors of single states without cached transitions: for traces, liveness and terminal states. */
import { ROW } from "../evaluation/evaluation-tree.ts";
import type { Instance } from "../evaluation/instances.ts";
import type { IgnoredMessages } from "../ignore/ignored.ts";
import { NOT_POSSIBLE } from "../parts/operations.ts";
import type { ActionEvaluation, ActionEvaluations, CompiledOutcome } from "./action-evaluations.ts";

/** The `#observed` cache is emptied when it holds more evaluations than this. */
const OBSERVED_MAX = 2 ** 16;

export interface UncachedStep {
  readonly instance: Instance;
  readonly outcome: CompiledOutcome;
  readonly to: Int32Array;
}

export class UncachedSuccessors {
  readonly #actions: ActionEvaluations;
  readonly #ignored: IgnoredMessages;
  /** The bits of a `boundsHit` mask that stand only for bounds. */
  readonly #bitsOfBounds: number;
  /** The instance that `isCut` tries first, because an instance blocked in one state is usually blocked in the next. */
  #lastCut = 0;
  readonly #after: Int32Array;
  /** Caches full evaluations, including their arguments, by the position of their row in the decision tree. */
  readonly #observed = new Map<number, ActionEvaluation>();
  #observedVersion = -1;

  constructor(actions: ActionEvaluations, ignored: IgnoredMessages) {
    const { model, boundBit } = actions;
    this.#actions = actions;
    this.#ignored = ignored;
    this.#after = new Int32Array(model.slotCount);
    const budgets = model.variables.filter((variable) => variable.role === "budget");
    const bitsOf = (those: readonly { readonly name: string }[]): number =>
      those.reduce((bits, { name }) => bits | boundBit(name), 0);
    this.#bitsOfBounds = bitsOf(model.bounds) & ~bitsOf(budgets);
  }

  /** Evaluates an instance for each message that it can receive. Reuses this worker's cached results where possible. */
  memoizedEvaluationsOf(instance: Instance, ids: Int32Array): ActionEvaluation[] {
    const version = this.#actions.trees.version;
    if (version !== this.#observedVersion || this.#observed.size > OBSERVED_MAX) this.#observed.clear();
    this.#observedVersion = version;
    return this.#actions.messagesFor(instance, ids).map((message) => {
      const at = this.#actions.evaluate(instance, message, ids);
      const known = this.#observed.get(at) ?? this.#actions.observe(instance, message, ids);
      if (at !== 0) this.#observed.set(at, known);
      return known;
    });
  }

  /**
   * Visits the successors by an instance that receives no message, using memoization. Returns false if it throws.
   * `to` is overwritten with each successor, and `visit` must evaluate no action.
   */
  visitKnown(
    instance: Instance,
    ids: Int32Array,
    to: Int32Array,
    visit: (instance: Instance) => void,
  ): boolean {
    const evaluation = this.#actions.evaluate(instance, -1, ids);
    const { rows } = this.#actions.trees;
    if (rows[evaluation + ROW.error] !== 0) return false;
    let at = evaluation + ROW.reads + rows[evaluation + ROW.readCount];
    for (let left = rows[evaluation + ROW.outcomes]; left > 0; left--) {
      const end = at + 2 + 2 * rows[at + 1];
      for (let slot = 0; slot < ids.length; slot++) to[slot] = ids[slot];
      if (this.#applyAll(rows, at + 2, end, to)) visit(instance);
      at = end;
    }
    return true;
  }

  /** Returns every successor of a state with its instance and outcome, in no particular order. */
  successors(ids: Int32Array): UncachedStep[] {
    const found: UncachedStep[] = [];
    for (const instance of this.#actions.instances)
      for (const evaluation of this.#actions.evaluationsOf(instance, ids))
        for (const outcome of evaluation.outcomes) {
          const to = this.applyTo(outcome.steps, ids);
          if (to !== null) found.push({ instance, outcome, to });
        }
    return found;
  }

  /** Returns the state after an outcome's writes (see CompiledOutcome), or null if one of them is not possible. */
  applyTo(steps: Int32Array, ids: Int32Array): Int32Array | null {
    const to = ids.slice();
    return this.#applyAll(steps, 0, steps.length, to) ? to : null;
  }

  /** Applies the writes `steps[start..end)` to the state `to`. Returns false if one of them is not possible. */
  #applyAll(steps: Int32Array, start: number, end: number, to: Int32Array): boolean {
    for (let n = start; n < end; n += 2) {
      const result = this.#applyStep(steps[n + 1], to[steps[n]]);
      if (result < 0) return false;
      to[steps[n]] = result;
    }
    this.#ignored.settle(to);
    return true;
  }

  /** Returns the part id after one write of an outcome; negative (see PartOperations.apply) if it is not possible. */
  #applyStep(code: number, part: number): number {
    return code < 0 ? -1 - code : this.#actions.parts.operations.apply(code, part);
  }

  /** Whether a bound or a budget blocks an otherwise possible step. `boundsHit`: the limits that the loop met there. */
  isCut(ids: Int32Array, boundsHit: number): boolean {
    if ((boundsHit & this.#bitsOfBounds) !== 0) return true;
    const count = this.#actions.instances.length;
    for (let asked = 0, at = this.#lastCut; asked < count; asked++, at = (at + 1) % count) {
      this.#lastCut = at;
      const instance = this.#actions.instances[at];
      for (const message of this.#actions.messagesFor(instance, ids)) {
        const evaluation = this.#actions.evaluate(instance, message, ids);
        const { rows } = this.#actions.trees;
        if (rows[evaluation + ROW.boundsHit] !== 0) return true;
        let next = evaluation + ROW.reads + rows[evaluation + ROW.readCount];
        for (let n = rows[evaluation + ROW.outcomes]; n > 0; n--) {
          const stepsEnd = next + 2 + 2 * rows[next + 1];
          if (this.#lacksBudget(rows, next + 2, stepsEnd, ids)) return true;
          next = stepsEnd;
        }
      }
    }
    return false;
  }

  /** Returns the exhausted budgets that block an outcome, as bits; 0 if the outcome is impossible anyway. */
  refusalOf(steps: Int32Array, ids: Int32Array): number {
    const to = ids.slice();
    let refused = 0;
    for (let n = 0; n < steps.length; n += 2) {
      const slot = steps[n];
      const result = this.#applyStep(steps[n + 1], to[slot]);
      if (result >= 0) to[slot] = result;
      else if (result === NOT_POSSIBLE) return 0;
      else refused |= this.#actions.bitOfBudget[-2 - result];
    }
    return refused;
  }

  /** Whether only budgets block the outcome whose writes are `rows[start..end)`. */
  #lacksBudget(rows: Int32Array, start: number, end: number, ids: Int32Array): boolean {
    const { parts, isBudget } = this.#actions;
    const to = this.#after;
    let isShort = false;
    let mayRefuse = false;
    for (let n = start; n < end; n += 2) to[rows[n]] = ids[rows[n]];
    for (let n = start; n < end; n += 2) {
      const slot = rows[n];
      const code = rows[n + 1];
      if (isBudget[slot] === 0) {
        mayRefuse ||= code >= 0 && parts.operations.mayRefuse(code);
        continue;
      }
      const result = parts.operations.apply(code, to[slot]);
      if (result >= 0) to[slot] = result;
      else isShort = true;
    }
    if (!isShort || !mayRefuse) return isShort;
    for (let n = start; n < end; n += 2) {
      const slot = rows[n];
      if (isBudget[slot] === 1) continue;
      const result = this.#applyStep(rows[n + 1], to[slot]);
      if (result === NOT_POSSIBLE) return false;
      to[slot] = result;
    }
    return true;
  }
}

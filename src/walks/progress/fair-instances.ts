/** The steps of the fair actions, within the spec's bounds and budgets, and beyond them. A fault is never fair. */
import { ROW } from "../../engine/evaluation/evaluation-tree.ts";
import { type CompiledOutcome, writesOf } from "../../engine/transitions/action-evaluations.ts";
import { isInside } from "../../search/trace/counterexample.ts";
import type { Bound } from "../../spec/state/variables.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Random } from "../random.ts";
import type { ActionInstance, Choice, WalkStep } from "../system.ts";
import { BROKEN, beyondBounds } from "./beyond-bounds.ts";
import { isSameState } from "./goals.ts";

/** The share of the action instances of other nodes that `unfairStep` considers. */
const OTHER_NODES_SHARE = 0.3;

export class FairInstances {
  readonly system: ModelSystem;
  readonly all: readonly ActionInstance[];
  /** The kinds of action instance that are strongly fair. */
  readonly strong: ReadonlySet<number>;
  readonly #kinds: ReadonlySet<number>;

  constructor(system: ModelSystem) {
    const { actions, fairness } = system.engine.model;
    const fair = actions.filter(({ name }) => fairness.some((one) => one.actions.includes(name)));
    this.system = system;
    this.#kinds = new Set(fair.map(({ ordinal }) => ordinal));
    const strong = fairness.filter(({ strength }) => strength === "strong").flatMap(({ actions }) => actions);
    this.strong = new Set(fair.filter(({ name }) => strong.includes(name)).map(({ ordinal }) => ordinal));
    this.all = system.instances.filter(({ kind }) => this.#kinds.has(kind));
  }

  isFair({ choice, isFault }: WalkStep<Ids>): boolean {
    return !isFault && this.#kinds.has(choice.instance.kind);
  }

  isInside(ids: Ids): boolean {
    return isInside(this.system.engine.checks, ids);
  }

  choices(ids: Ids): Choice[] {
    return this.system.choices(ids).filter(({ instance }) => this.#kinds.has(instance.kind));
  }

  /** Returns the steps of a fair choice that change the state or throw, and that no bound or budget blocks. */
  steps(ids: Ids, choice: Choice): WalkStep<Ids>[] {
    return this.system
      .steps(ids, choice)
      .filter(({ to, isFault, threw }) => threw || (!isFault && to !== ids));
  }

  /** Draws a step of an action that is not fair. It prefers the steps in which `node` takes part. */
  unfairStep(ids: Ids, node: number, random: Random): WalkStep<Ids> | null {
    const unfair = this.system.choices(ids).filter(({ instance }) => !this.#kinds.has(instance.kind));
    const near = unfair.filter(({ instance }) => instance.from === node || random.chance(OTHER_NODES_SHARE));
    for (const choice of random.shuffled(near)) {
      const steps = this.system.steps(ids, choice).filter(({ to }) => to !== ids && this.isInside(to));
      if (steps.length > 0) return random.pick(steps);
    }
    return null;
  }

  /**
   * Returns the steps of a fair choice if budgets may fall below 0, and bounds are about `factor` times as large.
   * Returns null if the action then fails, or still reaches a bound.
   */
  liftedSteps(ids: Ids, choice: Choice, factor: number): WalkStep<Ids>[] | null {
    const { transitions, model } = this.system.engine;
    const instance = transitions.instances[choice.instance.ordinal];
    const row = transitions.evaluate(instance, choice.message, ids);
    const { rows } = transitions.trees;
    if (rows[row + ROW.outcomes] === 0 && rows[row + ROW.boundsHit] === 0) return [];
    // This evaluation is not memoized, so the raised limits cannot leak into other steps.
    const lifted = beyondBounds(this.system.engine, () =>
      withRaised(model.bounds, factor, () => transitions.observe(instance, choice.message, ids)),
    );
    if (lifted === BROKEN || lifted.error !== null || lifted.boundsHit !== 0) return null;
    return lifted.outcomes.flatMap((one, outcome) => {
      const to = one.fault === null ? this.#overspent(ids, one) : null;
      if (to === null || isSameState(ids, to)) return [];
      return [
        { choice, outcome, to, node: choice.instance.to, isFault: false, spendsBudget: false, threw: false },
      ];
    });
  }

  /** Returns the state after an outcome, whatever its budgets have left; null if it is impossible for another reason. */
  #overspent(ids: Ids, outcome: CompiledOutcome): Ids | null {
    const { parts, transitions } = this.system.engine;
    const to = ids.slice();
    for (const { slot, code } of writesOf(outcome)) {
      const kind = parts.kindAt[slot];
      if (code < 0) to[slot] = -1 - code;
      else if (transitions.isBudget[slot] === 0) to[slot] = parts.operations.apply(code, to[slot]);
      else {
        const amount = Number(parts.operations.describe(code).operand);
        to[slot] = parts.intern(kind, Number(parts.value(kind, to[slot])) - amount);
      }
      if (to[slot] < 0) return null;
    }
    return to;
  }
}

/** The limits stay finite, because an action may loop for as long as a number is within a bound. */
function withRaised<Result>(bounds: readonly Bound[], factor: number, run: () => Result): Result {
  const limits = bounds.map(({ limit }) => limit);
  for (const bound of bounds) Object.assign(bound, { limit: (Math.abs(bound.limit) + 1) * factor });
  try {
    return run();
  } finally {
    for (const [at, bound] of bounds.entries()) Object.assign(bound, { limit: limits[at] });
  }
}

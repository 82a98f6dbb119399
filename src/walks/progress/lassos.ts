/**
 * Finds the dead ends and the fair loops of one path that violate a temporal property. Fairness means the same as in the
 * exhaustive search, whose `fairSteps` it uses: an action that only a bound, a budget or a constraint blocks is enabled.
 */

import {
  type FairSteps,
  fairSteps,
  type ProcessStep,
  type StateSteps,
} from "../../search/liveness/fair-steps.ts";
import { RuleError } from "../../spec/errors.ts";
import type { Ids } from "../model-steps.ts";
import type { FairInstances } from "./fair-instances.ts";
import { type Goal, type Goals, isSameState, pointsAfter, type TracePoint } from "./goals.ts";

/** Longer loops are not found. The limit keeps the cost of a step constant in a very long walk. */
const LOOP_STEPS_MAX = 1000;

/** The cache of the steps of states is emptied at this size. */
const STATES_MAX = 5000;

export interface WalkLasso {
  readonly goal: Goal;
  readonly end: TracePoint;
  /** The last steps of the path, which repeat forever. Without any, the behaviour stops at `end`. */
  readonly loop: readonly ProcessStep[];
}

export class Lassos {
  readonly #instances: FairInstances;
  readonly #goals: Goals;
  readonly #steps: FairSteps;
  readonly #known = new Map<string, StateSteps | null>();

  constructor(instances: FairInstances, goals: Goals) {
    this.#instances = instances;
    this.#goals = goals;
    this.#steps = fairSteps(instances.system.engine);
  }

  /** Returns the violation of a behaviour that stops at `end`, if it is fair. */
  stoppingAt(end: TracePoint): WalkLasso | null {
    const [goal] = this.#goals.openSince(end.index, end);
    if (goal === undefined) return null;
    // This test is cheap, and mostly enough. Deliveries come last among the choices, and are the most likely steps.
    const canMove = this.#instances
      .choices(end.ids)
      .findLast((one) => this.#instances.steps(end.ids, one).length > 0);
    return canMove === undefined && this.#enabledIn(end.ids)?.length === 0 ? { goal, end, loop: [] } : null;
  }

  /** Returns the violation of a fair loop from an earlier visit of the state to `end`. */
  loopingAt(end: TracePoint): WalkLasso | null {
    let visits = 0;
    for (
      let first = end.before;
      first !== null && end.index - first.index <= LOOP_STEPS_MAX;
      first = first.before
    ) {
      if (first.hash !== end.hash || !isSameState(first.ids, end.ids)) continue;
      // A path may visit one state very often. Only the loops over 1, 2, 4, ... visits are tried.
      if ((++visits & (visits - 1)) !== 0) continue;
      const goal = this.#goals.violatedByLoop(first.index, end);
      if (goal === undefined) continue;
      const loop = this.#fairLoop(pointsAfter(first.index, end));
      if (loop !== null) return { goal, end, loop };
    }
    return null;
  }

  /** Returns the steps that lead to `points`, if repeating them forever is fair. */
  #fairLoop(points: readonly TracePoint[]): ProcessStep[] | null {
    const loop: ProcessStep[] = [];
    const taken = new Set<number>();
    const enabledCounts = new Map<number, number>();
    for (const { before, step, ids } of points) {
      const enabled = this.#enabledIn(before!.ids);
      if (enabled === null) return null;
      for (const process of enabled) enabledCounts.set(process, (enabledCounts.get(process) ?? 0) + 1);
      // Several arguments of the action may lead to the same state. Any of them is a step of the spec.
      const same = this.#stepsIn(before!.ids)!.changes.filter(
        ({ instance, to }) => instance.ordinal === step!.choice.instance.ordinal && isSameState(to, ids),
      );
      const change = same.find(({ process }) => enabled.includes(process) && !taken.has(process)) ?? same[0];
      loop.push(change);
      taken.add(change.process);
    }
    const isStarved = ([process, count]: [number, number]): boolean =>
      !taken.has(process) && (count === points.length || this.#steps.isStrong(process));
    return [...enabledCounts].some(isStarved) ? null : loop;
  }

  /** Returns the fair processes that are enabled, or that only a limit blocks; null if they are unknown. */
  #enabledIn(ids: Ids): number[] | null {
    const steps = this.#stepsIn(ids);
    return steps && [...steps.possible, ...steps.refused.keys()];
  }

  #stepsIn(ids: Ids): StateSteps | null {
    const key = ids.join();
    if (this.#known.size >= STATES_MAX) this.#known.clear();
    return this.#known.getOrInsertComputed(key, () => this.#evaluated(ids));
  }

  #evaluated(ids: Ids): StateSteps | null {
    const instances = this.#instances;
    if (instances.choices(ids).some((choice) => instances.steps(ids, choice).some(({ threw }) => threw)))
      return null;
    try {
      return this.#steps.of(ids);
    } catch (error) {
      // A bound hides some arguments of a fair action. A search refuses such a spec, but a walk can still be of use.
      if (error instanceof RuleError) return null;
      throw error;
    }
  }
}

/**
 * Builds the counterexample of a temporal property: a shortest path to a node where the obligation can stay pending
 * forever, then a fair loop. The loop is omitted if fairness lets the behaviour stop at that node. The lasso consists
 * of actual states, not of their representatives under symmetry.
 *
 * Steps are chosen only by content, so the lasso does not depend on the order of the search. The loop is the shortest
 * one through its first state, if that is cheap to find. Otherwise the loop repeatedly goes to the nearest step or
 * state that satisfies one more fair process, and then returns.
 */

import type { CheckInstance } from "../../engine/properties/check.ts";
import {
  compareSteps,
  type EncodedStep,
  type EncodedTrace,
  type TraceContext,
  TracePrefix,
} from "../trace/counterexample.ts";
import { AT_END, FAULT_COST, STEP_COST } from "./distances.ts";
import { type Decision, nodeOf } from "./fair-scc-check.ts";
import type { FairSteps, ProcessStep, StateSteps } from "./fair-steps.ts";
import type { LivenessNodes, TemporalProperty } from "./nodes.ts";

/** The search for the shortest loop gives up after this many partial loops (see Place). */
const PLACES_MAX = 20_000;

export interface EncodedLasso extends EncodedTrace {
  /** The number of steps before the loop; all steps if the behaviour ends. */
  readonly loopTo: number;
  readonly instance: CheckInstance;
}

/** The last state of a partial loop, with the fairness conditions that the loop must still satisfy. */
interface Place {
  readonly ids: Int32Array;
  readonly outgoing: StateSteps;
  /** The weakly fair processes that have been enabled throughout the loop and have not taken a step. */
  readonly waiting: readonly number[];
  /** `owed`: the strongly fair processes enabled somewhere in the loop. `served`: those that took a step in it. */
  readonly owed: readonly number[];
  readonly served: readonly number[];
  /** For `eventuallyAlways`: whether the predicate is false somewhere in the loop. Always true for other properties. */
  readonly hasRecurred: boolean;
  readonly before: Place | null;
  readonly change: ProcessStep | null;
}

interface DecidedGraph {
  readonly nodes: LivenessNodes;
  readonly fairSteps: FairSteps;
  readonly property: TemporalProperty;
  readonly decision: Decision;
}

/** Builds the lasso, given a path that ends in the state where the violation begins. */
export function lassoOf(
  { start, steps }: EncodedTrace,
  context: TraceContext,
  decided: DecidedGraph,
): EncodedLasso {
  const { nodes, fairSteps, property, decision } = decided;
  const stepsByState = new Map<string, StateSteps>();
  const instance = brokenIn(steps.at(-1)?.to ?? start);
  const prefix = new TracePrefix(context);
  for (const step of steps) prefix.push(step);
  let ids = steps.at(-1)?.to ?? start;
  for (let distance = distanceOf(ids, instance); distance !== AT_END;) {
    const step = nearer(ids, distance);
    prefix.push(step);
    ids = step.to;
    distance = distanceOf(ids, instance);
  }
  const loopTo = prefix.steps.length;
  const endNode = nodeAt(ids, instance);
  const loop = decision.ends.has(endNode) ? [] : loopFrom(ids);
  return { start, steps: prefix.steps.concat(loop), loopTo, instance };

  /** Returns the node for a state that need not be a representative, or -1 if the check did not cover it. */
  function nodeAt(ids: Int32Array, { ordinal }: CheckInstance): number {
    const { state, rank } = context.space.locate(ids);
    if (!nodes.covers(state)) return -1;
    return nodeOf(property, state, nodes.moved(property, rank)[ordinal]);
  }

  function distanceOf(ids: Int32Array, instance: CheckInstance): number {
    const node = nodeAt(ids, instance);
    const valueCount = property.check.instances.length;
    return node < 0 ? 0 : nodes.words[nodes.distanceAt(Math.floor(node / valueCount), node % valueCount)];
  }

  /** Among the property instances triggered in a state, returns the one with the least distance (see distances.ts). */
  function brokenIn(ids: Int32Array): CheckInstance {
    const { check, trigger } = property;
    let best: CheckInstance | null = null;
    let nearest = Number.POSITIVE_INFINITY;
    for (const instance of check.instances) {
      const distance = distanceOf(ids, instance);
      if (distance === 0 || distance >= nearest) continue;
      if (trigger !== null && !nodes.isTrue(trigger, trigger.instances[instance.ordinal], ids)) continue;
      best = instance;
      nearest = distance;
    }
    if (best === null) throw new Error(`bug in dscheck: cannot reproduce the violation of ${check.name}`);
    return best;
  }

  function nearer(ids: Int32Array, distance: number): EncodedStep {
    const leap = prefix.leap();
    let best: ProcessStep | null = null;
    for (const change of fairSteps.of(ids).changes) {
      const there = distanceOf(change.to, instance);
      const cost = STEP_COST + (change.outcome.fault === null ? 0 : FAULT_COST);
      if (there === 0 || there + cost !== distance) continue;
      const further = best === null ? -1 : leap(change) - leap(best);
      if (further < 0 || (further === 0 && compareSteps(context, change, best!) < 0)) best = change;
    }
    if (best === null) throw new Error(`bug in dscheck: no trace found for ${property.check.name}`);
    return best;
  }

  function loopFrom(ids: Int32Array): EncodedStep[] {
    const isHome = (place: Place): boolean => place.ids.every((part, at) => part === ids[at]);
    const isDone = (place: Place): boolean =>
      place.waiting.length === 0 &&
      place.owed.every((process) => place.served.includes(process)) &&
      place.hasRecurred;
    const start = enter(null, null, ids);
    const shortest = search(start, (place) => isHome(place) && isDone(place));
    if (shortest !== null) return stepsTo(shortest);
    let here = start;
    do {
      while (!isDone(here)) here = nearestGoal(here, (later) => isNearerToFair(here, later));
      here = nearestGoal(here, isHome);
      // The path back may have enabled more strongly fair processes.
    } while (!isDone(here));
    return stepsTo(here);
  }

  function nearestGoal(from: Place, isGoal: (place: Place) => boolean): Place {
    const found = search(from, isGoal, false);
    if (found !== null) return found;
    throw new Error(`bug in dscheck: cannot rebuild the loop that violates ${property.check.name}`);
  }

  /**
   * Searches breadth-first for the nearest goal; null if none is found. With `isExact`, a state is visited again if
   * different fairness conditions remain to be satisfied, and the search gives up after PLACES_MAX visits.
   */
  function search(from: Place, isGoal: (place: Place) => boolean, isExact = true): Place | null {
    const seen = new Set([keyOf(from, isExact)]);
    const queue = [from];
    for (const place of queue) {
      const changes = place.outgoing.changes.filter(({ to }) => isInside(to));
      changes.sort((a, b) => compareSteps(context, a, b));
      for (const change of changes) {
        const made = enter(place, change, change.to);
        if (isGoal(made)) return made;
        const key = keyOf(made, isExact);
        if (seen.has(key)) continue;
        seen.add(key);
        queue.push(made);
        if (isExact && seen.size > PLACES_MAX) return null;
      }
    }
    return null;
  }

  /** Returns whether a state is in the component where the loop begins. */
  function isInside(to: Int32Array): boolean {
    return decision.componentOf.get(nodeAt(to, instance)) === decision.componentOf.get(endNode);
  }

  function enter(before: Place | null, change: ProcessStep | null, ids: Int32Array): Place {
    const outgoing = stepsByState.getOrInsertComputed(ids.join(), () => fairSteps.of(ids));
    const { kind, check } = property;
    const here = [...outgoing.possible, ...outgoing.refused.keys()];
    const by = change?.process ?? -1;
    const strong = here.filter((process) => fairSteps.isStrong(process));
    const waiting = here.filter(
      (process) =>
        !fairSteps.isStrong(process) &&
        process !== by &&
        (before === null || before.waiting.includes(process)),
    );
    const served = before?.served ?? [];
    return {
      ids,
      outgoing,
      waiting: waiting.sort(inOrder),
      owed: [...new Set([...(before?.owed ?? []), ...strong])].sort(inOrder),
      served:
        by < 0 || !fairSteps.isStrong(by) || served.includes(by) ? served : [...served, by].sort(inOrder),
      hasRecurred:
        kind !== "eventuallyAlways" || before?.hasRecurred === true || !nodes.isTrue(check, instance, ids),
      before,
      change,
    };
  }
}

function inOrder(a: number, b: number): number {
  return a - b;
}

/** Returns whether `later` has satisfied a fairness condition that is still open in the first argument. */
function isNearerToFair({ waiting, owed, served, hasRecurred }: Place, later: Place): boolean {
  return (
    later.waiting.length < waiting.length ||
    owed.some((process) => !served.includes(process) && later.served.includes(process)) ||
    (later.hasRecurred && !hasRecurred)
  );
}

function keyOf({ ids, waiting, owed, served, hasRecurred }: Place, isExact: boolean): string {
  return isExact ? [ids, waiting, owed, served, hasRecurred].join(";") : ids.join();
}

function stepsTo(place: Place): EncodedStep[] {
  const steps: EncodedStep[] = [];
  for (let at: Place | null = place; at?.change != null; at = at.before) steps.unshift(at.change);
  return steps;
}

/**
 * The run that breaks a temporal property, in real names: first the shortest way to where what was promised stays open for
 * ever, then a loop that is fair, or nothing more if nobody has to go on.
 *
 * Steps are chosen by content alone, so that the run is the same however the search went. The loop is the shortest one
 * through the state at which it begins, as long as few ways have to be looked at; else it goes to the nearest state at which
 * somebody has had his turn, again and again, and then home.
 */
import type { CheckInstance } from "../../engine/properties/checks.ts";
import { compareSteps, type Step, type TraceContext, TracePrefix } from "../trace/counterexample.ts";
import { AT_END, FAULT_COST, STEP_COST } from "./distances.ts";
import { type Decision, nodeOf } from "./fair-scc-check.ts";
import type { Change, FairSteps, StateSteps } from "./fair-steps.ts";
import type { Nodes, TemporalProperty } from "./nodes.ts";

/** Places that are looked at for the shortest loop. */
const PLACES_MAX = 20_000;

export interface Lasso {
  readonly start: Int32Array;
  readonly steps: readonly Step[];
  /** How many steps come before the loop; all of them, where the run ends. */
  readonly loopTo: number;
  /** The values of the property's parameters for which it is broken. */
  readonly instance: CheckInstance;
}

/** Where a loop has come to, and whose turn it must still be before it may close. */
interface Place {
  readonly ids: Int32Array;
  readonly outgoing: StateSteps;
  /** Weakly fair, and possible ever since the loop began. */
  readonly waiting: readonly number[];
  /** Strongly fair, and possible somewhere in the loop; and those of them that have had their turn. */
  readonly owed: readonly number[];
  readonly served: readonly number[];
  /** Whether the loop has come to a state that the property is broken by. */
  readonly hasRecurred: boolean;
  readonly before: Place | null;
  readonly change: Change | null;
}

interface Scope {
  readonly instance: CheckInstance;
  readonly isInside: (to: Int32Array) => boolean;
}

export class LassoSearch {
  readonly #context: TraceContext;
  readonly #nodes: Nodes;
  readonly #steps: FairSteps;
  readonly #property: TemporalProperty;
  readonly #decision: Decision;
  readonly #outgoing = new Map<string, StateSteps>();

  constructor(
    context: TraceContext,
    nodes: Nodes,
    steps: FairSteps,
    property: TemporalProperty,
    decision: Decision,
  ) {
    this.#context = context;
    this.#nodes = nodes;
    this.#steps = steps;
    this.#property = property;
    this.#decision = decision;
  }

  /** `path`: to where the property begins to be broken. */
  find({ start, steps }: { readonly start: Int32Array; readonly steps: readonly Step[] }): Lasso {
    const instance = this.#brokenIn(steps.at(-1)?.to ?? start);
    const prefix = new TracePrefix(this.#context);
    for (const step of steps) prefix.push(step);
    let ids = steps.at(-1)?.to ?? start;
    for (let distance = this.#distance(ids, instance); distance !== AT_END; ) {
      const step = this.#nearer(ids, instance, distance, prefix);
      prefix.push(step);
      ids = step.to;
      distance = this.#distance(ids, instance);
    }
    const loopTo = prefix.steps.length;
    const node = this.#nodeAt(ids, instance);
    const loop = this.#decision.ends.has(node) ? [] : this.#loop(ids, instance, node);
    return { start, steps: prefix.steps.concat(loop), loopTo, instance };
  }

  /** The node of a state under its real names. */
  #nodeAt(ids: Int32Array, { ordinal }: CheckInstance): number {
    const { state, rank } = this.#context.space.locate(ids);
    if (state < 0) return -1;
    return nodeOf(this.#property, state, this.#nodes.moved(this.#property, rank)[ordinal]);
  }

  #distance(ids: Int32Array, instance: CheckInstance): number {
    const node = this.#nodeAt(ids, instance);
    const valueCount = this.#property.check.instances.length;
    return node < 0
      ? 0
      : this.#nodes.words[this.#nodes.distanceAt(Math.floor(node / valueCount), node % valueCount)];
  }

  /** The first values for which a state is as near to the end as it was chosen for. */
  #brokenIn(ids: Int32Array): CheckInstance {
    const { check, trigger } = this.#property;
    let best: CheckInstance | null = null;
    let nearest = Number.POSITIVE_INFINITY;
    for (const instance of check.instances) {
      const distance = this.#distance(ids, instance);
      if (distance === 0 || distance >= nearest) continue;
      if (trigger !== null && !this.#nodes.isTrue(trigger, trigger.instances[instance.ordinal], ids))
        continue;
      best = instance;
      nearest = distance;
    }
    if (best === null) throw new Error(`${check.name} is not broken where its trace begins to break it`);
    return best;
  }

  #nearer(ids: Int32Array, instance: CheckInstance, distance: number, before: TracePrefix): Step {
    const leap = before.leap();
    let best: Change | null = null;
    for (const change of this.#steps.of(ids).changes) {
      const there = this.#distance(change.to, instance);
      const cost = STEP_COST + (change.outcome.fault === null ? 0 : FAULT_COST);
      if (there === 0 || there + cost !== distance) continue;
      const further = best === null ? -1 : leap(change) - leap(best);
      if (further < 0 || (further === 0 && compareSteps(this.#context, change, best!) < 0)) best = change;
    }
    if (best === null) throw new Error(`no step leads to where ${this.#property.check.name} stays broken`);
    return best;
  }

  // --- the loop --------------------------------------------------------------------------------------

  #loop(ids: Int32Array, instance: CheckInstance, node: number): Step[] {
    const component = this.#decision.componentOf.get(node)!;
    const scope: Scope = {
      instance,
      isInside: (to) => this.#decision.componentOf.get(this.#nodeAt(to, instance)) === component,
    };
    const isHome = (place: Place): boolean => place.ids.every((part, at) => part === ids[at]);
    const isDone = (place: Place): boolean =>
      place.waiting.length === 0 &&
      place.owed.every((process) => place.served.includes(process)) &&
      place.hasRecurred;
    const start = this.#enter(null, null, ids, instance);
    const shortest = this.#search(start, scope, (place) => isHome(place) && isDone(place));
    if (shortest !== null) return stepsTo(shortest);
    let here = start;
    do {
      while (!isDone(here)) here = this.#nearest(here, scope, (later) => isNearerToFair(here, later));
      here = this.#nearest(here, scope, isHome);
      // On the way home others may have become possible to whom a turn is owed.
    } while (!isDone(here));
    return stepsTo(here);
  }

  #nearest(from: Place, scope: Scope, isGoal: (place: Place) => boolean): Place {
    const found = this.#search(from, scope, isGoal, false);
    if (found !== null) return found;
    throw new Error(`the loop that breaks ${this.#property.check.name} does not close`);
  }

  /** Breadth-first to the nearest place that will do; null if there are too many. `isExact`: also by whose turn it was. */
  #search(from: Place, scope: Scope, isGoal: (place: Place) => boolean, isExact = true): Place | null {
    const seen = new Set([keyOf(from, isExact)]);
    let level = [from];
    while (level.length > 0) {
      const next: Place[] = [];
      for (const place of level) {
        const changes = place.outgoing.changes.filter(({ to }) => scope.isInside(to));
        changes.sort((a, b) => compareSteps(this.#context, a, b));
        for (const change of changes) {
          const made = this.#enter(place, change, change.to, scope.instance);
          if (isGoal(made)) return made;
          const key = keyOf(made, isExact);
          if (seen.has(key)) continue;
          seen.add(key);
          next.push(made);
          if (isExact && seen.size > PLACES_MAX) return null;
        }
      }
      level = next;
    }
    return null;
  }

  #enter(before: Place | null, change: Change | null, ids: Int32Array, instance: CheckInstance): Place {
    const key = ids.join();
    const outgoing = this.#outgoing.get(key) ?? this.#steps.of(ids);
    this.#outgoing.set(key, outgoing);
    const { kind, check } = this.#property;
    const here = [...outgoing.possible, ...outgoing.refused.keys()];
    const by = change?.process ?? -1;
    const strong = here.filter((process) => this.#steps.isStrong(process));
    const waiting = here.filter(
      (process) =>
        !this.#steps.isStrong(process) &&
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
        by < 0 || !this.#steps.isStrong(by) || served.includes(by) ? served : [...served, by].sort(inOrder),
      hasRecurred:
        kind !== "eventuallyAlways" ||
        before?.hasRecurred === true ||
        !this.#nodes.isTrue(check, instance, ids),
      before,
      change,
    };
  }
}

function inOrder(a: number, b: number): number {
  return a - b;
}

/** Whether somebody has had his turn since, or need not have it. */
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

function stepsTo(place: Place): Step[] {
  const steps: Step[] = [];
  for (let at: Place | null = place; at?.change != null; at = at.before) steps.unshift(at.change);
  return steps;
}

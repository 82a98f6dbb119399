/** Shows why a temporal property is undecided: a shortest trace to a state in which it waits, and a bound refuses a fair action. */

import { Stepper } from "../../engine/step/stepper.ts";
import type { ItfState } from "../../engine/step/trace.ts";
import { compareSteps, type EncodedStep, type TraceContext, traceOf } from "../trace/counterexample.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { LivenessNodes, TemporalProperty } from "./nodes.ts";

/** One thread does this search, so it gives up after this many states. */
const STATES_MAX = 50_000;

interface Visit {
  readonly ids: Int32Array;
  readonly before: Visit | null;
  readonly step: EncodedStep | null;
}

export interface WayToBound {
  readonly steps: readonly string[];
  readonly state: ItfState;
}

interface DecidedProperty {
  readonly nodes: LivenessNodes;
  readonly fairSteps: FairSteps;
  readonly property: TemporalProperty;
}

/** Prefers a state in which no other fair action is enabled. Returns null if it finds none. */
export function stepsToBound(context: TraceContext, decided: DecidedProperty): WayToBound | null {
  const queue: Visit[] = context.initialStates.map((ids) => ({ ids, before: null, step: null }));
  const seen = new Set(queue.map(({ ids }) => context.space.find(ids)));
  let found: Visit | null = null;
  for (const visit of queue) {
    const { changes, possible, refused } = decided.fairSteps.of(visit.ids);
    if (refused.size > 0 && isWaiting(context, decided, visit.ids)) {
      if (possible.size === 0) return wayTo(context, visit);
      found ??= visit;
    }
    if (seen.size > STATES_MAX) continue;
    for (const step of changes.toSorted((a, b) => compareSteps(context, a, b))) {
      const state = context.space.find(step.to);
      if (state >= 0 && !seen.has(state)) queue.push({ ids: step.to, before: visit, step });
      seen.add(state);
    }
  }
  return found && wayTo(context, found);
}

function isWaiting({ space }: TraceContext, { nodes, property }: DecidedProperty, ids: Int32Array): boolean {
  const { state, rank } = space.locate(ids);
  return property.check.instances.some(
    (instance) =>
      nodes.isPending(property, state, nodes.moved(property, rank)[instance.ordinal]) &&
      !nodes.isTrue(property.check, instance, ids),
  );
}

function wayTo(context: TraceContext, last: Visit): WayToBound {
  const visits = [last];
  while (visits[0].before !== null) visits.unshift(visits[0].before);
  const stepper = new Stepper(context.transitions.values.declared);
  const steps = visits.flatMap(({ step }) => step ?? []);
  const { trace } = traceOf(
    context,
    stepper,
    visits.map(({ ids }) => ids),
    steps,
  );
  return { steps: trace.flatMap(({ action }) => action ?? []), state: trace.at(-1)!.state };
}

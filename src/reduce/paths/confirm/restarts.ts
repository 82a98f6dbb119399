/**
 * A restart that loses no data is enabled only while its node is down or paused. The search omits these outages (lemma 16), so none
 * of its traces can show such a restart. But the graphs have it, because there a restart does not test whether it changes anything.
 */
import type { WorkerContext } from "../../../search/context.ts";
import { isRestart } from "../../../spec/faults/kinds.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { CaseQuery } from "../queries.ts";
import { RealModel } from "./real-model.ts";

/** Returns the names of those queries for a step of a restart that a real outage of the first initial state answers. */
export function restartsAfterOutages(context: WorkerContext, queries: readonly CaseQuery[]): string[] {
  const { outages, actions } = context.engine.model;
  const restarts = queries.filter(
    (one) =>
      one.about === "enabled" && actions[one.action].isStandardFault && isRestart(actions[one.action].fault),
  );
  if (outages === null || restarts.length === 0) return [];
  return outages.erasure.during(null, () => {
    // The other engines have memoized their evaluations without outages.
    const real = new RealModel(context, []);
    const states = statesAfter(real, outages.actions);
    return restarts.filter((one) => states.some((state) => real.shows(one, state))).map(({ name }) => name);
  });
}

/** Returns the states inside the constraints that one step of these actions reaches from the first initial state. */
function statesAfter({ system }: RealModel, actions: readonly number[]): Ids[] {
  const [start] = system.starts;
  return system
    .choices(start)
    .filter(({ instance }) => actions.includes(instance.kind))
    .flatMap((choice) => system.steps(start, choice))
    .filter((step) => system.check(start, step) === "inside")
    .map(({ to }) => to);
}

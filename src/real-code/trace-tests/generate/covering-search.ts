/** A short breadth-first search for the actions and goals that the walks have missed. It uses no symmetry. */
import type { Ids } from "../../../walks/model-steps.ts";
import { FILL_WHILE_SHRINKING } from "../../../walks/routes.ts";
import type { WalkStep, WalkTrace } from "../../../walks/system.ts";
import type { Targets } from "./targets.ts";
import type { TestedSystem } from "./tested-system.ts";

/** An action that is never enabled costs the whole search, so it must end in about a second. */
const STATES_MAX = 20_000;

interface Visit {
  readonly state: Ids;
  readonly start: number;
  readonly depth: number;
  /** Null for an initial state. */
  readonly last: { readonly step: WalkStep<Ids>; readonly from: Visit } | null;
}

/** Yields a shortest path to each target that it meets. Ends with a failing path if the spec fails. */
export function* coveringPaths(
  system: TestedSystem,
  targets: Targets,
  depthMax: number,
): Generator<WalkTrace<Ids>> {
  const queue = system.starts.map((state, start): Visit => ({ state, start, depth: 0, last: null }));
  const seen = new Set(system.starts.map((state) => state.join()));
  for (const visit of queue) {
    const failure = visit.last === null ? system.walked.startFailures[visit.start] : null;
    if (failure !== null) return yield { ...pathTo(visit), failure };
    if (targets.noteState(system, visit.state)) yield pathTo(visit);
    if (targets.areCovered || system.walked.engine.parts.fill > FILL_WHILE_SHRINKING) return;
    if (visit.depth === depthMax || seen.size >= STATES_MAX) continue;
    for (const step of system.choices(visit.state).flatMap((choice) => system.steps(visit.state, choice))) {
      const checked = system.check(visit.state, step);
      if (checked === "outside") continue;
      const next = {
        state: step.to,
        start: visit.start,
        depth: visit.depth + 1,
        last: { step, from: visit },
      };
      if (checked !== "inside") return yield { ...pathTo(next), failure: checked.failure };
      if (targets.noteAction(step)) yield pathTo(next);
      const key = step.to.join();
      if (!seen.has(key)) queue.push(next);
      seen.add(key);
    }
  }
}

function pathTo(visit: Visit): WalkTrace<Ids> {
  const steps: WalkStep<Ids>[] = [];
  for (let { last } = visit; last !== null; last = last.from.last) steps.push(last.step);
  return { start: visit.start, steps: steps.reverse(), failure: null };
}

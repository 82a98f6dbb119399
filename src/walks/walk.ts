/** The loop of a random walk: the schedule chooses a step, and the system checks it. */
import { endedPath, lastState, type System, type WalkStep, type WalkTrace } from "./system.ts";

export interface Schedule {
  /** Chooses the next step; null ends the walk. */
  next<State>(system: System<State>, state: State): WalkStep<State> | null;
}

/** A walk ends after this many consecutive choices that a constraint excludes. */
const OUTSIDE_MAX = 20;

/** Extends `prefix` until something fails, the schedule ends, or the path has `depthMax` steps. */
export function walk<State>(
  system: System<State>,
  schedule: Schedule,
  prefix: WalkTrace<State>,
  depthMax: number,
): WalkTrace<State> {
  const { start } = prefix;
  const steps = [...prefix.steps];
  let state = lastState(system, prefix);
  for (let outsideCount = 0; steps.length < depthMax && outsideCount < OUTSIDE_MAX;) {
    const step = schedule.next(system, state);
    if (step === null) return endedPath(system, { start, steps, failure: system.checkEnd(state) });
    // A fault may lead out of a deadlock.
    const stuck = step.isFault ? system.checkEnd(state) : null;
    if (stuck !== null) return { start, steps, failure: stuck };
    const checked = system.check(state, step);
    if (checked === "outside") {
      outsideCount++;
      continue;
    }
    steps.push(step);
    if (checked !== "inside") return { start, steps, failure: checked.failure };
    state = step.to;
    outsideCount = 0;
  }
  return endedPath(system, { start, steps, failure: null });
}

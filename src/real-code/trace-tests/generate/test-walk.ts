/** One random walk for a test: a walk of a simulation, with idle steps between its steps. */
import type { Ids } from "../../../walks/model-steps.ts";
import type { Random } from "../../../walks/random.ts";
import { drawSchedule, UniformSchedule } from "../../../walks/schedule.ts";
import { type Choice, NO_NODE, type WalkStep, type WalkTrace } from "../../../walks/system.ts";
import { walk } from "../../../walks/walk.ts";
import { actorOf, type TestedSystem } from "./tested-system.ts";

/** Each walk draws the share of the possible idle steps that it takes. All of them make a walk several times longer. */
const IDLE_SHARES = [0.05, 0.2, 0.2, 1];

/**
 * A step mostly changes its own node, so the idle steps of the others mostly repeat earlier ones. They still get this part
 * of the share, because a guard may read a cell or another node.
 */
const PART_OF_OTHERS = 0.125;

export function testWalk(system: TestedSystem, random: Random, depthMax: number): WalkTrace<Ids> {
  const start = random.below(system.starts.length);
  const empty = { start, steps: [], failure: system.walked.startFailures[start] };
  if (empty.failure !== null) return empty;
  const drawn = walk(system.walked, drawSchedule(random), empty, depthMax);
  // A schedule may leave out the only action that can begin.
  const path =
    drawn.steps.length > 0 ? drawn : walk(system.walked, new UniformSchedule(random), empty, depthMax);
  return path.failure === null ? withIdleSteps(system, path, random) : path;
}

function withIdleSteps(system: TestedSystem, path: WalkTrace<Ids>, random: Random): WalkTrace<Ids> {
  const share = random.pick(IDLE_SHARES);
  const idleSteps = (state: Ids, lastActor: number): WalkStep<Ids>[] =>
    system
      .choices(state)
      .filter((choice) => random.chance(concerns(choice, lastActor) ? share : share * PART_OF_OTHERS))
      .flatMap((choice) => system.steps(state, choice))
      .filter((step) => step.to === state);
  const steps: WalkStep<Ids>[] = [];
  const first = system.starts[path.start];
  for (const step of [null, ...path.steps]) {
    if (step !== null) steps.push(step);
    const state = step?.to ?? first;
    for (const idle of idleSteps(state, step?.node ?? NO_NODE)) {
      steps.push(idle);
      const checked = system.check(state, idle);
      if (typeof checked === "object") return { ...path, steps, failure: checked.failure };
    }
  }
  return { ...path, steps };
}

/** Whether a choice is of the last actor, or delivers one of its messages. */
export function concerns({ instance }: Choice, lastActor: number): boolean {
  const actor = actorOf(instance);
  return lastActor === NO_NODE || actor === NO_NODE || actor === lastActor || instance.from === lastActor;
}

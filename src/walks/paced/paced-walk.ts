/** Takes one random walk on a PacedSystem. Each walk draws its own pacing and schedule, because no single setting suits all bugs. */
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Random } from "../random.ts";
import { drawSchedule } from "../schedule.ts";
import type { WalkTrace } from "../system.ts";
import { TurnSchedule } from "../turns/turn-schedule.ts";
import { hasRivals } from "../turns/turn-walks.ts";
import { type Schedule, walk } from "../walk.ts";
import { AudienceSchedule } from "./audience-schedule.ts";
import { PacedSystem, type Pacing } from "./paced-system.ts";

/** The share of the walks that use the AudienceSchedule, if the model has several nodes. */
const AUDIENCE_SHARE = 0.4;

/** The share of the other walks that use the TurnSchedule, if nodes can compete, as candidates do. */
const TURNS_SHARE = 0.5;

export function takePacedWalk(
  system: ModelSystem,
  random: Random,
  depthMax: number,
  mustStop: () => boolean,
): WalkTrace<Ids> {
  const start = random.below(system.starts.length);
  const empty = { start, steps: [], failure: system.startFailures[start] };
  if (empty.failure !== null) return empty;
  const paced = new PacedSystem(system, drawPacing(random));
  const schedule = drawPacedSchedule(paced, random);
  const untilStopped: Schedule = {
    next: (wrapped, state) => (mustStop() ? null : schedule.next(wrapped, state)),
  };
  return walk(paced, untilStopped, empty, depthMax);
}

function drawPacedSchedule(paced: PacedSystem, random: Random): Schedule {
  if (random.chance(AUDIENCE_SHARE) && paced.nodes.length > 1) return new AudienceSchedule(random);
  return random.chance(TURNS_SHARE) && hasRivals(paced)
    ? new TurnSchedule(random, random.pick([0, 0.5, 1, 1]))
    : drawSchedule(random);
}

function drawPacing(random: Random): Pacing {
  return {
    noOpWaitsFor: random.pick(["nothing", "change", "budgeted-step"]),
    heartbeatsMax: random.pick([1, 1, 1, 2, 2, 3, Number.POSITIVE_INFINITY]),
    avoidsWastedSteps: random.chance(0.8),
  };
}

/** Looks for a failure that needs many rounds, such as a limit on a growing log. These are the walks of a simulation, with fixed seeds. */
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import { Random } from "../../walks/random.ts";
import { drawSchedule } from "../../walks/schedule.ts";
import { lastState, type WalkTrace } from "../../walks/system.ts";
import { walk } from "../../walks/walk.ts";
import { WalkWorkLimit } from "../rounds/infer/work-limit.ts";

const WALK_COUNT = 20;

/** The limits of one walk. */
const STEPS_MAX = 400;
const VALUES_MAX = 100_000;

/** Returns a real path that ends with a failure of the system; null if the walks meet none. */
export function failureOfLongWalks(system: ModelSystem, mustStop: () => boolean): WalkTrace<Ids> | null {
  for (let seed = 1; seed <= WALK_COUNT && !mustStop(); seed++) {
    const path = limitedWalk(system, new Random(seed, 0), mustStop);
    if (path.failure !== null) return path;
  }
  return null;
}

function limitedWalk(system: ModelSystem, random: Random, mustStop: () => boolean): WalkTrace<Ids> {
  const { parts } = system.engine;
  const valueAt = (part: number, slot: number): unknown => parts.value(parts.kindAt[slot], part);
  const schedule = drawSchedule(random);
  let path: WalkTrace<Ids> = { start: random.below(system.starts.length), steps: [], failure: null };
  const work = new WalkWorkLimit(Array.from(lastState(system, path), valueAt), VALUES_MAX);
  for (let depth = 1; depth <= STEPS_MAX && !work.isReached && !mustStop(); depth++) {
    const from = lastState(system, path);
    path = walk(system, schedule, path, depth);
    if (path.failure !== null || path.steps.length < depth) break;
    for (const [slot, part] of lastState(system, path).entries())
      if (part !== from[slot]) work.noteWrite(slot, valueAt(part, slot));
  }
  return path;
}

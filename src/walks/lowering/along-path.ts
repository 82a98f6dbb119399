/** Lowers the parameters of a failure that `--vary` has found, as far as the failure can be reproduced. */

import type { SizedModel } from "../../search/bounds/declare.ts";
import { SpecError } from "../../spec/errors.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { PlanFollower, planOf } from "../plan.ts";
import type { Random } from "../random.ts";
import { MixedSchedule } from "../schedule.ts";
import { Shrinker } from "../shrink.ts";
import type { WalkTrace } from "../system.ts";
import type { VariedModels } from "../varied-models.ts";
import { walk } from "../walk.ts";
import { lowestLimits } from "./lowest-limits.ts";

/** The number of random ways to give the steps of a path to fewer nodes. */
const RENAMINGS_MAX = 300;

/** The number of steps of new walks for each smaller number of nodes. */
const WALK_STEPS_MAX = 20_000;

export interface Reproduced {
  readonly sized: SizedModel;
  readonly system: ModelSystem;
  readonly path: WalkTrace<Ids>;
}

export interface LoweringContext {
  readonly systemOf: (sized: SizedModel) => ModelSystem;
  readonly random: Random;
  readonly depthMax: number;
  readonly mustStop: () => boolean;
}

export function withSmallestParameters(
  found: Reproduced,
  space: VariedModels,
  lowering: LoweringContext,
): Reproduced {
  const { random, mustStop } = lowering;
  let best = space.sizing.reduce((smaller, name) => withFewestNodes(smaller, name, space, lowering), found);
  if (best !== found) best = { ...best, path: new Shrinker(best.system, random, mustStop).shrunk(best.path) };
  return withLowestLimits(best, space, lowering);
}

/** Lowers the parameters of budgets and bounds as far as the path allows. */
export function withLowestLimits(
  found: Reproduced,
  space: VariedModels,
  lowering: LoweringContext,
): Reproduced {
  return lowestLimits(found, space, (sized, best) => reproducedIn(sized, best, lowering));
}

/** Tries every count, because a bug may need an even or an odd number of nodes. */
function withFewestNodes(
  found: Reproduced,
  name: string,
  space: VariedModels,
  lowering: LoweringContext,
): Reproduced {
  for (let count = space.lowest(name); count < Number(found.sized.parameters[name]); count++) {
    const sized = space.with(found.sized, name, count);
    // Other quorums often need other steps.
    const smaller =
      reproducedIn(sized, found, lowering) ??
      foundByWalks(sized, found.path.failure!, WALK_STEPS_MAX, lowering);
    if (smaller !== null) return smaller;
  }
  return found;
}

/** Returns null if a walk cannot start in the model, for example because a property fails during `m.startAfter`. */
export function startableSystem(
  sized: SizedModel | null,
  { systemOf, mustStop }: LoweringContext,
): ModelSystem | null {
  if (sized === null || mustStop()) return null;
  try {
    const system = systemOf(sized);
    return system.starts.length === 0 ? null : system;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}

/** Follows the failing path in another model. Returns null if it does not fail there in the same way. */
export function reproducedIn(
  sized: SizedModel | null,
  found: Reproduced,
  lowering: LoweringContext,
): Reproduced | null {
  const { random, mustStop } = lowering;
  const system = startableSystem(sized, lowering);
  if (sized === null || system === null) return null;
  const follower = new PlanFollower(system, random);
  const { nodes } = found.system;
  const tries = system.nodes.length < nodes.length ? RENAMINGS_MAX : 1;
  const names = [...nodes];
  const start = Math.min(found.path.start, system.starts.length - 1);
  const empty = { start, steps: [], failure: system.startFailures[start] };
  for (let tried = 0; tried < tries && !mustStop(); tried++) {
    const plan = follower.renamed(
      planOf(found.path.steps),
      new Map(nodes.map((name, at) => [name, names[at]])),
    );
    const path = empty.failure === null ? follower.follow(empty, 0, plan) : empty;
    if (path.failure === found.path.failure) return { sized, system, path };
    const [one, other] = [random.below(names.length), random.below(names.length)];
    [names[one], names[other]] = [names[other], names[one]];
  }
  return null;
}

/** Takes new walks until one ends in this failure. Returns null after `stepsMax` steps. */
export function foundByWalks(
  sized: SizedModel | null,
  failure: string,
  stepsMax: number,
  lowering: LoweringContext,
): Reproduced | null {
  const { random, depthMax, mustStop } = lowering;
  const system = startableSystem(sized, lowering);
  if (sized === null || system === null) return null;
  for (let stepCount = 0; stepCount < stepsMax && !mustStop();) {
    const empty = { start: random.below(system.starts.length), steps: [], failure: null };
    const path = walk(system, new MixedSchedule(random), empty, depthMax);
    if (path.failure === failure) return { sized, system, path };
    stepCount += path.steps.length + 1;
  }
  return null;
}

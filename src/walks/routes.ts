/** Turns the failing path of a walk, or of the search with few delays, into the route that a guided search confirms. */

import type { SizedModel } from "../search/bounds/declare.ts";
import type { GuidedSearchInput } from "./batch.ts";
import { guideOf } from "./guide.ts";
import {
  type LoweringContext,
  type Reproduced,
  reproducedIn,
  withSmallestParameters,
} from "./lowering/along-path.ts";
import type { ModelSystem } from "./model-system.ts";
import { Shrinker } from "./shrink.ts";
import { depthOfWalks, type Shrinking, type WalkerSetup } from "./subject.ts";
import type { VariedModels } from "./varied-models.ts";

/** The shrinker ends when the parts fill this share of their table. */
export const FILL_WHILE_SHRINKING = 0.6;

export interface RouteSetting {
  readonly setup: WalkerSetup;
  /** Null if the parameters are not varied. */
  readonly space: VariedModels | null;
  readonly newSystem: (sized: SizedModel, keepsIgnored: boolean) => ModelSystem;
  /** Whether the path keeps the messages that a written `m.ignore` test drops. */
  readonly keepsIgnored: boolean;
  /** If only this path keeps them: the same model with `m.ignore`. */
  readonly dropping?: SizedModel | undefined;
}

/** Reports the route of a path, then that of the shrunk path, and then that with the smallest parameters. */
export function shrinkToRoutes(found: Reproduced, setting: RouteSetting, shrinking: Shrinking): void {
  const { setup, space, dropping } = setting;
  const { random, onRoute } = shrinking;
  let { keepsIgnored } = setting;
  const mustStop = (): boolean =>
    shrinking.mustStop() || found.system.engine.parts.fill > FILL_WHILE_SHRINKING;
  const lowering = (keeps: boolean): LoweringContext => ({
    systemOf: (other) => setting.newSystem(other, keeps),
    random,
    depthMax: depthOfWalks(setup.options),
    mustStop,
  });
  onRoute(routeOf(found, setup.given, keepsIgnored));
  let best = { ...found, path: new Shrinker(found.system, random, mustStop).shrunk(found.path) };
  // Prefer a path with m.ignore, because a scenario and an exhaustive search apply it.
  const withIgnore = dropping && reproducedIn(dropping, best, lowering(false));
  if (withIgnore) [best, keepsIgnored] = [withIgnore, false];
  onRoute(routeOf(best, setup.given, keepsIgnored));
  if (space === null) return;
  onRoute(routeOf(withSmallestParameters(best, space, lowering(keepsIgnored)), setup.given, keepsIgnored));
}

export function routeOf(
  { sized, system, path }: Reproduced,
  given: SizedModel,
  keepsIgnored: boolean,
): GuidedSearchInput {
  const changed = Object.entries(sized.parameters).filter(
    ([name, value]) => given.parameters[name] !== value,
  );
  return { guide: guideOf(system, path), keepsIgnored, parameters: Object.fromEntries(changed) };
}

/**
 * Follows a trace in another model, or in another version of the spec. The result is only a guide,
 * which a guided search must confirm, so a step may match loosely: by its action and its ids.
 */

import { isOfProperty, type Violation } from "../../engine/step/trace.ts";
import { reserve } from "../../search/reserve.ts";
import { memoryNeeds } from "../../search/worker.ts";
import type { Model } from "../../spec/model/model.ts";
import { guideOf } from "../../walks/guide.ts";
import type { Ids } from "../../walks/model-steps.ts";
import { keepMessages, ModelSystem } from "../../walks/model-system.ts";
import type { WalkTrace } from "../../walks/system.ts";
import { failingPathAlong, pathsAlong } from "../../walks/trace-paths.ts";
import type { GuideKey } from "../options/repeat-keys.ts";

const ENGINE_BYTES_MAX = 2 ** 28;

/** Returns null if the steps lead to no failure. `hadIgnored`: whether the trace has kept the ignored messages. */
export function guideAlong(model: Model, failure: Violation, hadIgnored: boolean): GuideKey | null {
  const { kind, property } = failure;
  const isOfLiveness = kind === "temporal" || kind === "no-progress";
  const keepsIgnored = hadIgnored || isOfLiveness;
  keepMessages(model, keepsIgnored);
  const system = new ModelSystem(model, reserve(ENGINE_BYTES_MAX, 1, memoryNeeds(model)), {
    properties: isOfProperty(failure, property) ? [property] : [],
    deadlock: kind === "deadlock",
    known: [],
  });
  const keyOf = (path: WalkTrace<Ids>): GuideKey => ({ guide: guideOf(system, path), keepsIgnored });
  if (isOfLiveness) {
    const [path] = pathsAlong(system, failure);
    return path === undefined ? null : { ...keyOf(path), testsProgress: true };
  }
  const failing = failingPathAlong(system, failure);
  return failing && keyOf(failing);
}

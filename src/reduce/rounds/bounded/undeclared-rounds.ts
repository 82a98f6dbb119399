/** Ends a large search of sets if its bounded model has rounds that it does not declare. */
import type { Engine } from "../../../engine/engine.ts";
import { reducedNetworks } from "../../../engine/ignore/ignore-off.ts";
import { STATS, statsOf } from "../../../engine/store/memory.ts";
import { ObjectionError } from "../../../plan/objection-error.ts";
import type { SearchOptions } from "../../../search/options.ts";
import { isTemporal } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { hasUnfitStructure } from "../infer/structure.ts";
import { guessBoundedRounds } from "./guess.ts";

/** By the plan's turn. A search below the first size ends within seconds, and needs no added behaviour. */
const LARGE_BOXES = { first: 5000, second: 200_000 };

/** A search that has expanded this share of its boxes may end soon, so it may grow by this factor. */
const NEAR_END = { share: 2 / 3, factor: 10 };

/** Returns a function for `Watchers.onSize`. */
export function watchForRounds(
  { model, findings, memory }: Engine,
  options: SearchOptions,
): (boxCount: number) => void {
  const { infersRounds, turn } = options.plan;
  const large = LARGE_BOXES[turn];
  let isWatching =
    infersRounds === "when-large" && (options.statesMax ?? Infinity) > large && mayInfer(model, options);
  return (boxCount) => {
    if (!isWatching || boxCount < large) return;
    const isNearEnd = statsOf(memory, 0)[STATS.expanded] > NEAR_END.share * boxCount;
    if (isNearEnd && boxCount < NEAR_END.factor * large) return;
    isWatching = false;
    if (findings.violations().length > 0 || guessBoundedRounds(model) === null) return;
    throw new ObjectionError({
      reason: "undeclared-rounds",
      because: "the search is large, and the spec has rounds",
    });
  };
}

function mayInfer(model: Model, options: SearchOptions): boolean {
  if (model.roundsDefinition !== null || hasUnfitStructure(model)) return false;
  // Lasting messages would leave the test of an `m.ignore` unaudited.
  if (reducedNetworks(model).length > 0) return false;
  // The ordinary search may still take over, and would check these.
  return !model.checkedProperties(options.properties).some(({ kind }) => isTemporal(kind));
}

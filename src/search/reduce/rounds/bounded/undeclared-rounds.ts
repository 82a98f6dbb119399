/** Ends a large search of sets if its bounded model has rounds that it does not declare. */
import type { Engine } from "../../../../engine/engine.ts";
import { reducedNetworks } from "../../../../engine/ignore/ignore-off.ts";
import { ObjectionError } from "../../../../plan/objection-error.ts";
import { isTemporal } from "../../../../spec/model/definitions.ts";
import type { Model } from "../../../../spec/model/model.ts";
import { planOf } from "../../../attempt/options.ts";
import type { SearchOptions } from "../../../result.ts";
import { hasUnfitStructure } from "../infer/structure.ts";
import { guessBoundedRounds } from "./guess.ts";

/** A smaller search ends within seconds, and needs no added behaviour. */
const LARGE_BOXES = 5000;

/** Returns a function for `Watchers.onSize`. */
export function watchForRounds(
  { model, findings }: Engine,
  options: SearchOptions,
): (boxCount: number) => void {
  let isWatching = mayInfer(model, options);
  return (boxCount) => {
    if (!isWatching || boxCount < LARGE_BOXES) return;
    isWatching = false;
    if (findings.violations().length > 0 || guessBoundedRounds(model) === null) return;
    throw new ObjectionError({
      reason: "undeclared-rounds",
      because: "the search is large, and the spec has rounds",
    });
  };
}

function mayInfer(model: Model, options: SearchOptions): boolean {
  if (planOf(options).infersRounds !== "when-large" || (options.statesMax ?? Infinity) <= LARGE_BOXES)
    return false;
  if (model.roundsDefinition !== null || hasUnfitStructure(model)) return false;
  // Lasting messages would leave the test of an `m.ignore` unaudited.
  if (reducedNetworks(model).length > 0) return false;
  // The ordinary search may still take over, and would check these.
  return !model.checkedProperties(options.properties).some(({ kind }) => isTemporal(kind));
}

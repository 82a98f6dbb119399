/** Finds out by walks whether a bounded model suits the check for any number of rounds. It runs in a thread that has loaded the spec. */

import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { whyNotReduced } from "../../reduce/reduce-off.ts";
import { inferRounds } from "../../reduce/rounds/infer/inferred-rounds.ts";
import { obstaclesOf } from "../../reduce/rounds/infer/refusal.ts";
import type { Obstacle } from "../../reduce/rounds/infer/remedies.ts";
import { hasUnfitStructure } from "../../reduce/rounds/infer/structure.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import { computesWith, placeOfWord } from "../../spec/source-facts.ts";
import { mentionsRounds, plainIntegers } from "../../spec/unlimited/parameters.ts";
import { orElse } from "../errors.ts";
import type { LoadedFile } from "../load/load-spec.ts";

export interface BoundedModel {
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly properties: PropertySelection;
}

/** Returns a parameter for which walks show no obstacle to "any"; else null. */
export function parameterOfRoundsIn(loaded: LoadedFile, request: BoundedModel): string | null {
  // A walk for a wrong parameter takes seconds.
  const candidates = plainIntegers(loaded.spec.parameters).filter(
    ([name, one]) => one.allowsAny ?? (mentionsRounds(name, one) && isOnlyLimit(name, loaded)),
  );
  const suits = (name: string): boolean =>
    orElse(() => obstaclesToAny(loaded, name, request), null)?.length === 0;
  return candidates.map(([name]) => name).find(suits) ?? null;
}

/** Otherwise "any" may not cover the bounded model, and a loop up to Infinity may crash the process. */
function isOnlyLimit(name: string, { spec: { location } }: LoadedFile): boolean {
  return placeOfWord(computesWith(name), location) === location;
}

/** Returns null, or throws, if the model has no rounds that a search can use. */
function obstaclesToAny(
  loaded: LoadedFile,
  name: string,
  { parameters, properties }: BoundedModel,
): Obstacle[] | null {
  dismissSpecError();
  const model = loaded.instantiate(loaded.resolve({ ...parameters, [name]: ANY }));
  if (whyNotReduced(model, { properties }) !== null || hasUnfitStructure(model)) return null;
  if (model.roundsDefinition?.renumber == null) inferRounds(model);
  return obstaclesOf(model, properties);
}

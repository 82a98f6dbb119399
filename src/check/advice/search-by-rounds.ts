/** Finds out by walks whether a bounded model suits a search by rounds. It runs in a thread that has loaded the spec. */

import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { whyNotReduced } from "../../reduce/reduce-off.ts";
import { inferRounds } from "../../reduce/rounds/infer/inferred-rounds.ts";
import { obstaclesOf } from "../../reduce/rounds/infer/refusal.ts";
import { type Obstacle, preventsRounds } from "../../reduce/rounds/infer/remedies.ts";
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

export type SearchByRounds =
  | { readonly kind: "any"; readonly parameter: string }
  | { readonly kind: "bounded" };

/** Returns the strongest search to which walks show no obstacle; else null. */
export function searchByRoundsIn(loaded: LoadedFile, request: BoundedModel): SearchByRounds | null {
  // A walk for a wrong parameter takes seconds.
  const candidates = plainIntegers(loaded.spec.parameters).filter(
    ([name, one]) => one.allowsAny ?? (mentionsRounds(name, one) && isOnlyLimit(name, loaded)),
  );
  let needsOnlyBound = false;
  for (const [parameter] of candidates) {
    const obstacles = orElse(() => obstaclesToAny(loaded, parameter, request), null);
    if (obstacles?.length === 0) return { kind: "any", parameter };
    needsOnlyBound ||= obstacles !== null && !obstacles.some(preventsRounds);
  }
  return needsOnlyBound || orElse(() => declaresRounds(loaded, request), false) ? { kind: "bounded" } : null;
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

function declaresRounds(loaded: LoadedFile, { parameters, properties }: BoundedModel): boolean {
  dismissSpecError();
  const model = loaded.instantiate(loaded.resolve(parameters));
  if (model.roundsDefinition === null || whyNotReduced(model, { properties }) !== null) return false;
  return !obstaclesOf(model, properties).some(preventsRounds);
}

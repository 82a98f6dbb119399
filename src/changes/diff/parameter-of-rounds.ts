/** Finds out by walks whether a bounded model suits the check for any number of rounds. It runs in a thread that has loaded the spec. */

import { orElse } from "../../base/errors.ts";
import type { LoadedFile } from "../../check/load/load-spec.ts";
import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { whyNotReduced } from "../../reduce/reduce-off.ts";
import { inferRounds } from "../../reduce/rounds/infer/inferred-rounds.ts";
import { obstaclesOf } from "../../reduce/rounds/infer/refusal.ts";
import type { RoundsObstacle } from "../../reduce/rounds/infer/remedies.ts";
import { hasUnfitStructure } from "../../reduce/rounds/infer/structure.ts";
import { isOnlyLimit, type SpecCode } from "../../sanitizer/limits/only-limit.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { limitsOnRounds } from "../../search/bounds/roles.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { TESTED_ROUNDS } from "../../spec/rounds.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import { plainIntegers } from "../../spec/unlimited/parameters.ts";

interface BoundedModel {
  readonly parameters: ParameterAssignment;
  readonly properties: PropertySelection;
}

/** Returns a parameter for which "any" covers the bounded model, and for which walks show no obstacle; else null. */
export function parameterOfRoundsIn(
  loaded: LoadedFile,
  request: BoundedModel,
  code: SpecCode,
): string | null {
  const values = loaded.resolve(request.parameters);
  // A walk for a wrong parameter takes seconds, so the likely ones come first.
  const likely = limitsOnRounds(loaded.spec, values) ?? [];
  const candidates = [
    ...new Set([...likely, ...plainIntegers(loaded.spec.parameters).map(([name]) => name)]),
  ].filter((name) => areTested(Number(values[name])) && isOnlyLimit(name, code));
  const suits = (name: string): boolean =>
    orElse(() => obstaclesToAny(loaded, name, request), null)?.length === 0;
  return candidates.find(suits) ?? null;
}

/** A higher bound includes rounds about which "any" only makes an assumption. A spec may treat a bound of 0 specially. */
function areTested(rounds: number): boolean {
  return rounds > 0 && rounds < TESTED_ROUNDS;
}

/** Returns null, or throws, if the model has no rounds that a search can use. */
function obstaclesToAny(
  loaded: LoadedFile,
  name: string,
  { parameters, properties }: BoundedModel,
): RoundsObstacle[] | null {
  dismissSpecError();
  const model = loaded.instantiate(loaded.resolve({ ...parameters, [name]: ANY }));
  if (whyNotReduced(model, { properties }) !== null || hasUnfitStructure(model)) return null;
  if (model.roundsDefinition?.renumber == null) inferRounds(model);
  return obstaclesOf(model, properties);
}

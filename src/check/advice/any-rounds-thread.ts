/** The thread program of advice.ts. It declares the model with other parameters, which must not happen in a worker of the search. */

import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { mute } from "../../guard/patches/spec-console.ts";
import { whyNotReduced } from "../../search/reduce/reduce-off.ts";
import { inferRounds } from "../../search/reduce/rounds/infer/inferred-rounds.ts";
import { obstaclesOf } from "../../search/reduce/rounds/infer/refusal.ts";
import { hasUnfitStructure } from "../../search/reduce/rounds/infer/structure.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import { mentionsRounds, plainIntegers } from "../../spec/unlimited/parameters.ts";
import { orElse } from "../errors.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, openSpec } from "../load/load-spec.ts";

export interface AdviceRequest {
  readonly file: string;
  readonly bundle: BundleFile;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly properties: PropertySelection;
}

/** Returns a parameter that may be "any", if walks then show no obstacle; else null. */
export async function parameterOfRounds(request: AdviceRequest): Promise<string | null> {
  mute(true);
  const loaded = await openSpec(request.file, openBundle(request.bundle));
  const found = plainIntegers(loaded.spec.parameters)
    // A walk for a wrong parameter takes seconds.
    .filter(([name, one]) => one.allowsAny ?? mentionsRounds(name, one))
    .find(([name]) => orElse(() => suits(loaded, name, request), false));
  return found?.[0] ?? null;
}

function suits(loaded: LoadedFile, name: string, { parameters, properties }: AdviceRequest): boolean {
  dismissSpecError();
  const model = loaded.instantiate(loaded.resolve({ ...parameters, [name]: ANY }));
  if (whyNotReduced(model, { properties }) !== null || hasUnfitStructure(model)) return false;
  if (model.roundsDefinition?.renumber == null) inferRounds(model);
  return obstaclesOf(model, properties).length === 0;
}

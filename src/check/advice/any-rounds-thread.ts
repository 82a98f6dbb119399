/** The thread program of any-rounds.ts. It declares the model with other parameters, which must not happen in a worker of the search. */

import { mute } from "../../sanitizer/patches/spec-console.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { openSpec } from "../load/load-spec.ts";
import { type BoundedModel, type SearchByRounds, searchByRoundsIn } from "./search-by-rounds.ts";

export interface AdviceRequest extends BoundedModel {
  readonly file: string;
  readonly bundle: BundleFile;
}

export async function searchByRounds(request: AdviceRequest): Promise<SearchByRounds | null> {
  mute(true);
  return searchByRoundsIn(await openSpec(request.file, openBundle(request.bundle)), request);
}

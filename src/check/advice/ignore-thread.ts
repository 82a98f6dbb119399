/** The thread program of ignore.ts. It searches the first levels of a model as if the spec had called `m.ignore`. */

import { STOP } from "../../engine/stop.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import { type Chosen, searchHere } from "../../search/search-here.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { orElse } from "../errors.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { openSpec } from "../load/load-spec.ts";

export interface IgnoreTrial {
  readonly file: string;
  readonly bundle: BundleFile;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly networks: readonly string[];
  readonly search: Chosen;
}

/**
 * Returns the distinct states up to the trial's depth; null if the search stops earlier, or needs another attempt. A wrong
 * drop in the first levels suggests more of them in later levels, and each repeats the search.
 */
export async function statesWithIgnore(trial: IgnoreTrial): Promise<number | null> {
  mute(true);
  const loaded = await openSpec(trial.file, openBundle(trial.bundle));
  const model = loaded.instantiate(loaded.resolve(trial.parameters));
  for (const variable of model.variables)
    if (trial.networks.includes(variable.name)) model.learnedNetworks.add(variable);
  const searched = orElse(() => searchHere(model, trial.search, []), null);
  if (searched === null) return null;
  return searched.stop === STOP.depth || searched.stop === STOP.none ? searched.distinct : null;
}

/**
 * The thread program that tests the commands of beyond.ts. It declares the model with other parameters, which must not
 * happen in a worker of the search: the spec could keep them in a module variable.
 */
import { isDeepStrictEqual } from "node:util";
import { mute } from "../../guard/patches/spec-console.ts";
import type { ParameterValues } from "../../search/walks/round.ts";
import { canStart, limitsOf, type Variant, Variants } from "../../search/walks/variants.ts";
import { orElse } from "../errors.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, openSpec } from "../load/load-spec.ts";
import { type CheckedOptions, checkOptions } from "../options/options.ts";
import { neighboursOf } from "../simulate/vary.ts";
import { variantFor } from "./prepare.ts";

export interface CandidatesRequest {
  readonly file: string;
  readonly bundle: BundleFile;
  /** The parameters of the search that has passed. */
  readonly searched: ParameterValues;
  readonly candidates: readonly Pick<CheckedOptions, "given" | "parameters">[];
}

/** Returns the position of the first candidate that the spec accepts and that leaves the searched bounds; else -1. */
export async function firstAccepted({
  file,
  bundle,
  searched,
  candidates,
}: CandidatesRequest): Promise<number> {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  return candidates.findIndex(({ given, parameters }) => {
    // A spec may refuse a value with any error.
    const variant = orElse(() => accepted(loaded, { ...checkOptions(given, "command"), parameters }), null);
    if (variant === null || !canStart(variant)) return false;
    return (
      given.vary === true ||
      !isDeepStrictEqual(limitsOf(variant.model), limitsOf(loaded.instantiate(searched)))
    );
  });
}

/** Returns the model of a command. Throws if the command would be refused. */
function accepted(loaded: LoadedFile, options: CheckedOptions): Variant {
  const variant = variantFor(loaded, options);
  // `neighboursOf` refuses a `--vary` without effect, but declares dozens of models. Mostly a few show an effect.
  if (options.varies && !new Variants(loaded.spec, variant, options.search.properties).hasOtherNodeCount())
    neighboursOf(loaded.spec, variant, options);
  return variant;
}

/**
 * The thread program that tests the commands of beyond.ts and nothing-found.ts. It declares the model with other parameters, which must not
 * happen in a worker of the search: the spec could keep them in a module variable.
 */
import { isDeepStrictEqual } from "node:util";
import { type BundleFile, openBundle } from "../../load/bundle.ts";
import { type LoadedFile, openSpec } from "../../load/load-spec.ts";
import type { GivenParameter } from "../../options/option-table.ts";
import { type CheckedOptions, checkOptions } from "../../options/options.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import { neighboursOf } from "../../simulate/vary.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { orElse } from "../../system/errors.ts";
import type { ParameterValues } from "../../walks/batch.ts";
import { limitsOf } from "../../walks/sizes.ts";
import { canStart, type Variant, Variants } from "../../walks/variants.ts";
import { variantFor } from "../prepare/prepare.ts";

export type Candidate = Pick<CheckedOptions, "given" | "parameters">;

export interface CandidatesRequest {
  readonly file: string;
  readonly bundle: BundleFile;
  /** The parameters of the search that has passed. */
  readonly searched: ParameterValues;
  readonly candidates: readonly Candidate[];
}

/** Returns the first candidate that the spec accepts and that leaves the searched bounds; else null. */
export async function firstAccepted({
  file,
  bundle,
  searched,
  candidates,
}: CandidatesRequest): Promise<Candidate | null> {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  for (const candidate of candidates) {
    // A spec may refuse a value with any error.
    const found = orElse(() => accepted(loaded, candidate, searched), null);
    if (found !== null) return found;
  }
  return null;
}

export interface WideningRequest extends Omit<CandidatesRequest, "candidates" | "searched"> {
  readonly base: Candidate;
  readonly changes: readonly GivenParameter[];
}

export interface Widened extends Candidate {
  /** The names of the parameters that were changed. */
  readonly changed: readonly string[];
}

/** Applies each change that the spec accepts beside the earlier ones. Adds `--vary` if that has an effect. */
export async function widened({ file, bundle, base, changes }: WideningRequest): Promise<Widened> {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  const variantOf = (candidate: Candidate): Variant => variantFor(loaded, optionsOf(candidate));
  let best: Widened = { ...base, changed: [] };
  for (const change of changes) {
    const parameters = [...best.parameters.filter(({ name }) => name !== change.name), change];
    const wider = { ...best, parameters, changed: [...best.changed, change.name] };
    // A spec may refuse a value with any error.
    if (orElse(() => canStart(variantOf(wider)), false)) best = wider;
  }
  if (optionsOf(best).varies) return best;
  const varied = { ...best, given: { ...best.given, vary: true } };
  return { ...best, ...orElse(() => varying(loaded.spec, variantOf(varied), varied), null) };
}

/** Returns null if the command would not look further. Throws if it would be refused. */
function accepted(loaded: LoadedFile, candidate: Candidate, searched: ParameterValues): Candidate | null {
  const options = optionsOf(candidate);
  const variant = variantFor(loaded, options);
  if (!canStart(variant)) return null;
  if (options.varies) return varying(loaded.spec, variant, candidate);
  return isDeepStrictEqual(limitsOf(variant.model), limitsOf(loaded.instantiate(searched)))
    ? null
    : candidate;
}

/** A correct spec with a fixed quorum fails with more nodes, so the command for such a spec varies only budgets. */
function varying(spec: Spec, variant: Variant, candidate: Candidate): Candidate | null {
  const options = optionsOf(candidate);
  const variants = new Variants(spec, variant, options.search.properties, { choice: "cluster" });
  if (variants.mayBreakQuorum()) {
    const budgets = [...variants.neighbours().keys()].filter((name) => !variants.sizing.includes(name));
    return budgets.length === 0 ? null : { ...candidate, given: { ...candidate.given, vary: budgets } };
  }
  // `neighboursOf` refuses a `--vary` without effect, but declares dozens of models. Mostly a few show an effect.
  if (!variants.hasOtherNodeCount()) neighboursOf(spec, variant, options);
  return candidate;
}

function optionsOf({ given, parameters }: Candidate): CheckedOptions {
  return { ...checkOptions(given, "command"), parameters };
}

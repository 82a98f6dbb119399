/** Tests the commands that look beyond the bounds of a check. */

import { isDeepStrictEqual } from "node:util";
import { orElse } from "../../../base/errors.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import { canStart, type SizedModel } from "../../../search/bounds/declare.ts";
import { limitsOf } from "../../../search/bounds/sizes.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import { VariedModels } from "../../../walks/varied-models.ts";
import type { LoadedFile } from "../../load/load-spec.ts";
import type { Proposal } from "../../options/changes.ts";
import { withValues } from "../../options/changes.ts";
import type { GivenParameter } from "../../options/option-table.ts";
import { type CheckedOptions, checkOptions } from "../../options/options.ts";
import { modelFor } from "../../prepare/prepare.ts";
import { checkVary } from "../../simulate/vary.ts";
import type { AskedModel } from "./question.ts";

/** Returns the first candidate that the spec accepts and that leaves the searched bounds; else null. */
export function firstWider(
  { loaded, parameters }: AskedModel,
  candidates: readonly Proposal[],
): Proposal | null {
  for (const candidate of candidates) {
    // A spec may refuse a value with any error.
    const found = orElse(() => accepted(loaded, candidate, parameters), null);
    if (found !== null) return found;
  }
  return null;
}

export interface WideningRequest {
  readonly base: Proposal;
  readonly changes: readonly GivenParameter[];
}

export interface Widened extends Proposal {
  /** The names of the parameters that were changed. */
  readonly changed: readonly string[];
}

/** Applies each change that the spec accepts beside the earlier ones. Adds `--vary` if that has an effect. */
export function widened({ loaded }: AskedModel, { base, changes }: WideningRequest): Widened {
  const sizedModelOf = (candidate: Proposal): SizedModel => modelFor(loaded, optionsOf(candidate));
  let best: Widened = { ...base, changed: [] };
  for (const change of changes) {
    const parameters = withValues(best.parameters, { [change.name]: change.value }, change.by);
    const wider = { ...best, parameters, changed: [...best.changed, change.name] };
    // A spec may refuse a value with any error.
    if (orElse(() => canStart(sizedModelOf(wider)), false)) best = wider;
  }
  if (optionsOf(best).varies) return best;
  const varied = { ...best, given: { ...best.given, vary: true } };
  return { ...best, ...orElse(() => varying(loaded.spec, sizedModelOf(varied), varied), null) };
}

/** Returns null if the command would not look further. Throws if it would be refused. */
function accepted(loaded: LoadedFile, candidate: Proposal, searched: ParameterAssignment): Proposal | null {
  const options = optionsOf(candidate);
  const sized = modelFor(loaded, options);
  if (!canStart(sized)) return null;
  if (options.varies) return varying(loaded.spec, sized, candidate);
  return isDeepStrictEqual(limitsOf(sized.model), limitsOf(loaded.instantiate(searched))) ? null : candidate;
}

/** A correct spec with a fixed quorum fails with more nodes, so the command for such a spec varies only budgets. */
function varying(spec: Spec, sized: SizedModel, candidate: Proposal): Proposal | null {
  const options = optionsOf(candidate);
  const space = new VariedModels(spec, sized, options.search.properties, { choice: "cluster" });
  if (space.mayBreakQuorum()) {
    const budgets = [...space.neighbours().keys()].filter((name) => !space.sizing.includes(name));
    return budgets.length === 0 ? null : { ...candidate, given: { ...candidate.given, vary: budgets } };
  }
  // `checkVary` refuses a `--vary` without effect, but declares dozens of models. Mostly a few show an effect.
  if (!space.hasOtherNodeCount()) checkVary(spec, sized, options);
  return candidate;
}

function optionsOf({ given, parameters }: Proposal): CheckedOptions {
  return { ...checkOptions(given, "command"), parameters };
}

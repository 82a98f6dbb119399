/** Finds the properties that a check with "any" does not cover, because that parameter is more than a limit. */

import { wrongOption } from "../../base/errors.ts";
import { groups } from "../../base/maps.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { type OtherUse, otherUsesOf } from "../../sanitizer/limits/only-limit.ts";
import { afterEdits } from "../../sanitizer/lint/edits.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { limitsOnRounds } from "../../search/bounds/roles.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { Doubt } from "../../spec/doubts.ts";
import { needsNumber } from "../../spec/faults/amounts.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { unlimitedIntegers } from "../../spec/unlimited/parameters.ts";
import type { BundleFile } from "../load/bundle.ts";
import { codeOf } from "../load/spec-code.ts";

export interface ParameterUse extends OtherUse {
  readonly parameter: string;
}

/** Returns the uses of the parameters that are "any". Throws if one of them leaves no check to run. */
export function otherUsesIn(bundle: BundleFile, spec: Spec, values: ParameterAssignment): ParameterUse[] {
  const code = codeOf(bundle);
  return unlimitedIntegers(spec.parameters, spec.withLimits(values)).flatMap(([parameter]) => {
    const uses = otherUsesOf(parameter, code);
    const ofProperties = uses.filter((use) => use.propertyLines.length > 0 && !use.isDeliberate);
    const refusal = (reason: string) => wrongOption(needsNumber(parameter, reason).message);
    if (ofProperties.some(({ isCounted }) => isCounted)) throw refusal("a property counts up to it");
    if (ofProperties.length > 0 && limitsOnRounds(spec, values)?.includes(parameter) === false)
      throw refusal("a property uses it, and it sets no m.bound or m.limit");
    return uses.map((use) => ({ ...use, parameter }));
  });
}

/** Adds the affected ones of the selected `properties` to the description of a run, and a doubt for each parameter. A deliberate use gets only the doubt. */
export function withOtherUses(
  run: RunInfo,
  uses: readonly ParameterUse[],
  properties: readonly PropertyDefinition[],
  { file }: BundleFile,
): RunInfo {
  const relevant = uses.filter((use) => use.changesModel || properties.some((one) => affects(use, one)));
  if (relevant.length === 0) return run;
  const withdrawing = relevant.filter(({ isDeliberate }) => !isDeliberate);
  const affected = properties.filter((one) => withdrawing.some((use) => affects(use, one)));
  const limitReaders = {
    parameters: [...new Set(withdrawing.map(({ parameter }) => parameter))],
    properties: affected.map(({ name }) => name),
    hasSteps: withdrawing.some(({ changesModel }) => changesModel),
  };
  const byParameter = groups([...withdrawing, ...relevant], ({ parameter }) => parameter);
  const notes = [...(run.notes ?? []), ...byParameter.map(([first]) => noteOn(first, file))];
  return { ...run, ...(withdrawing.length > 0 && { limitReaders }), notes };
}

/** A goal makes no claim about the bounded models, so other steps do not affect it. */
function affects({ changesModel, propertyLines }: OtherUse, { kind, location }: PropertyDefinition): boolean {
  if (changesModel && kind !== "reachable") return true;
  return propertyLines.some((line) => location === null || location.line === line);
}

function noteOn({ parameter, position, isDeliberate }: ParameterUse, file: string): Doubt {
  const problem = isDeliberate
    ? `The spec tests whether ${parameter} is Infinity, so the verdict for "any" may differ from that for a number. Also`
    : `The spec uses ${parameter} for more than a limit, but gets Infinity for "any". Pass it only to m.bound or m.budget, or`;
  return {
    kind: "any",
    name: parameter,
    message: `${problem} check with numbers, such as ${parameter}=2`,
    location: { file, ...afterEdits(readPrinted(file).shifts, position) },
  };
}

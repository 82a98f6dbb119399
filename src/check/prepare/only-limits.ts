/** Finds the properties that a check with "any" does not cover, because that parameter is more than a limit. */
import type { RunInfo } from "../../report/run-info.ts";
import { type OtherUse, otherUsesOf } from "../../sanitizer/limits/only-limit.ts";
import { afterEdits } from "../../sanitizer/lint/edits.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import { needsNumber } from "../../spec/faults/amounts.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Note } from "../../spec/notes.ts";
import type { IntegerParameter } from "../../spec/parameters.ts";
import { mentionsRounds } from "../../spec/unlimited/parameters.ts";
import { wrongOption } from "../errors.ts";
import type { BundleFile } from "../load/bundle.ts";
import { codeOf } from "../load/spec-code.ts";

export interface ParameterUse extends OtherUse {
  readonly parameter: string;
}

/** Returns the uses of the parameters that are "any". Throws if one of them leaves no check to run. */
export function otherUsesIn(
  bundle: BundleFile,
  unlimited: readonly [string, IntegerParameter][],
): ParameterUse[] {
  const code = codeOf(bundle);
  return unlimited.flatMap(([parameter, declared]) => {
    const uses = otherUsesOf(parameter, code);
    const ofProperties = uses.filter(({ propertyLines }) => propertyLines.length > 0);
    const refusal = (reason: string) => wrongOption(needsNumber(parameter, reason).message);
    if (ofProperties.some(({ isCounted }) => isCounted)) throw refusal("a property counts up to it");
    if (ofProperties.length > 0 && !declared.allowsAny && !mentionsRounds(parameter, declared))
      throw refusal("a property uses it, so it does not only limit the rounds");
    return uses.map((use) => ({ ...use, parameter }));
  });
}

/** Adds the affected properties to the description of a run, and a note for each parameter. */
export function withOtherUses(
  run: RunInfo,
  uses: readonly ParameterUse[],
  { properties }: Model,
  { file }: BundleFile,
): RunInfo {
  const relevant = uses.filter((use) => use.changesModel || properties.some((one) => affects(use, one)));
  if (relevant.length === 0) return run;
  const parameters = [...new Set(relevant.map(({ parameter }) => parameter))];
  const affected = properties.filter((one) => relevant.some((use) => affects(use, one)));
  const notes = parameters.map((name) => noteOn(relevant.find((use) => use.parameter === name)!, file));
  return {
    ...run,
    limitReaders: {
      parameters,
      properties: affected.map(({ name }) => name),
      hasSteps: relevant.some(({ changesModel }) => changesModel),
    },
    notes: [...(run.notes ?? []), ...notes],
  };
}

/** A goal makes no claim about the bounded models, so other steps do not affect it. */
function affects({ changesModel, propertyLines }: OtherUse, { kind, location }: PropertyDefinition): boolean {
  if (changesModel && kind !== "reachable") return true;
  return propertyLines.some((line) => location === null || location.line === line);
}

function noteOn({ parameter, position }: ParameterUse, file: string): Note {
  return {
    kind: "any",
    name: parameter,
    message: `The spec uses ${parameter} for more than a limit, but gets Infinity for "any". Pass it only to m.bound or m.budget, or check with numbers, such as ${parameter}=2`,
    location: { file, ...afterEdits(readPrinted(file).shifts, position) },
  };
}

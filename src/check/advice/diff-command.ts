/** Builds the `diff` command that takes a counterexample as the evidence of its bug, and checks the repair. */

import { extname } from "node:path";
import { shellCommand } from "../../base/os/shell.ts";
import type { Violation } from "../../engine/step/trace.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { SearchResult } from "../../search/result.ts";
import { versionName } from "../compare/repair.ts";
import { withValues } from "../options/changes.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { optionWords, parameterWords } from "../options/option-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { ask, type QuestionedCheck } from "../questions/ask.ts";

export interface DiffCommand {
  readonly command: string;
  /** False if a parameter repairs the spec. */
  readonly needsCopy: boolean;
}

/** Returns null if `diff` cannot check the model, or if no key leads to the failure. `preferred` has values for the model. */
export async function diffCommand(
  check: QuestionedCheck,
  { violations, simulation, ignoreOff = [] }: SearchResult,
  preferred: ParameterAssignment,
): Promise<DiffCommand | null> {
  const { run, options } = check;
  const [failure] = violations;
  if (failure === undefined || !suitsDiff(run, options)) return null;
  const keepsIgnored = simulation === undefined ? ignoreOff.length > 0 : simulation.keepsIgnored === true;
  const request = { failure, keepsIgnored, preferred, holding: options.holding ?? [] };
  const asked = await ask(check, "diffArguments", request);
  const answer = asked.outcome === "answered" ? asked.answer : null;
  if (answer?.trace == null) return null;
  const repair = repairOf(failure, answer.repairs);
  const parameters = withValues(parametersOf(run, options), answer.trace.changes);
  const { properties, only, deadlock } = options.given;
  const words = [
    ...(repair === undefined ? [run.file, copyOf(run.file)] : [run.file]),
    ...parameterWords(withSides(parameters, repair ?? {})),
    ...optionWords({
      properties: properties ?? unskipped(run, options),
      only,
      deadlock,
      repeat: answer.trace.key,
    }),
  ];
  return { command: shellCommand(["diff", ...words]), needsCopy: repair === undefined };
}

/** `diff` takes neither TLA+ nor a refinement. */
function suitsDiff({ declared, files }: RunInfo, { command }: CheckedOptions): boolean {
  return declared.notation === undefined && files === undefined && command === undefined;
}

/** A spec may have several switches. The comparison has named the one whose version takes another step. */
function repairOf(
  { comparison }: Violation,
  repairs: readonly ParameterAssignment[],
): ParameterAssignment | undefined {
  if (comparison !== undefined && "sharedWith" in comparison) return undefined;
  const named = comparison !== undefined && "version" in comparison ? comparison.version : null;
  return repairs.find((one) => versionName(one) === named) ?? repairs.at(0);
}

/** A parameter may have another default in a simulation, so the command names every value that is not the default. */
function parametersOf(run: RunInfo, { parameters }: CheckedOptions): GivenParameter[] {
  const values = Object.entries(run.parameters).filter(([name]) => !run.atDefault?.includes(name));
  return withValues(parameters, Object.fromEntries(values));
}

/** Gives each switch of the repair a value for each version. */
function withSides(parameters: readonly GivenParameter[], repair: ParameterAssignment): GivenParameter[] {
  const old = parameters.map((one) =>
    Object.hasOwn(repair, one.name) ? { ...one, name: `old:${one.name}` } : one,
  );
  return withValues(
    old,
    Object.fromEntries(Object.entries(repair).map(([name, value]) => [`new:${name}`, value])),
  );
}

/** `diff` has no option that skips a property, so the command names the others. */
function unskipped({ declared, selected }: RunInfo, { given }: CheckedOptions): string[] | undefined {
  if (given.skipProperties === undefined) return undefined;
  return declared.properties.map(({ name }) => name).filter((name) => !selected?.leftOut?.includes(name));
}

function copyOf(file: string): string {
  const extension = extname(file);
  return `${file.slice(0, file.length - extension.length)}-repaired${extension}`;
}

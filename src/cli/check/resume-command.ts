/**
 * `dscheck resume`: continues the check that wrote a checkpoint. The options that affect the result come from the
 * checkpoint; limits and the number of workers come from the current command line.
 */
import { checkpointIn } from "../../check/checkpoints/checkpoints.ts";
import { restoredFiles } from "../../check/load/tla-files.ts";
import { optionWords } from "../../check/options/option-table.ts";
import { displayPath } from "../../check/paths.ts";
import { type Arguments, parseArguments } from "../../io/arguments.ts";
import { commandOptions } from "../../io/raw-options.ts";
import { checkCommand } from "./check-command.ts";
import { reportingFailure } from "./failed-reports.ts";

export async function resumeCommand(given: Arguments, json: boolean): Promise<number> {
  return checkCommand(await reportingFailure(given, () => resumedArguments(given)), json);
}

function resumedArguments(given: Arguments): Arguments {
  const directory = given.spec!;
  const { about } = checkpointIn(directory);
  const { types, notePolicy } = about;
  const kept = optionWords({ types, strict: notePolicy?.isStrict, allowNotes: notePolicy?.allowed });
  const before = parseArguments(["check", displayPath(about.path), ...about.words, ...kept]);
  const files = restoredFiles(about.path, commandOptions(before).files);
  return {
    ...before,
    values: new Map([
      ...before.values,
      ...Object.entries(files).map(([name, paths]): [string, string[]] => [name, [paths].flat()]),
      ...given.values,
      [about.isDisk ? "disk" : "checkpoint", [directory]],
    ]),
    flags: new Set([...before.flags, ...given.flags, "resume"]),
  };
}

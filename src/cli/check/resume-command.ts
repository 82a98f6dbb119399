/**
 * `dscheck resume`: continues the check that wrote a checkpoint. The options that affect the result come from the
 * checkpoint. So do the limit on memory and the interval of checkpoints, unless the command line has them. The other
 * limits and the number of workers come only from the command line.
 */

import { displayPath } from "../../base/os/paths.ts";
import { type CommandArguments, parseArguments } from "../../check/command-line/arguments.ts";
import { commandOptions } from "../../check/command-line/raw-options.ts";
import { reportTargets } from "../../check/command-line/report-files.ts";
import { optionWords } from "../../check/options/option-words.ts";
import { restoredFiles } from "../../check/options/tla-files.ts";
import { checkpointIn } from "../../check/stored-searches/checkpoints/checkpoints.ts";
import { specToResume } from "../../check/stored-searches/upgrade/revisions.ts";
import { checkCommand } from "./check-command.ts";
import { reportingFailure } from "./failed-reports.ts";

export async function resumeCommand(given: CommandArguments, json: boolean): Promise<number> {
  const targets = await reportTargets(given);
  return checkCommand(await reportingFailure(given, targets, () => resumedArguments(given)), json);
}

function resumedArguments(given: CommandArguments): CommandArguments {
  const directory = given.spec!;
  const { about } = checkpointIn(directory);
  const { types, notePolicy, resources } = about;
  const kept = optionWords({
    ...resources,
    types,
    // Up to 0.10.0, a checkpoint has `false` even if the user has given no such option.
    strict: notePolicy?.isStrict || undefined,
    allowNotes: notePolicy?.allowed,
  });
  const search = ["check", displayPath(specToResume(about)), ...about.words];
  const before = parseArguments([...search, ...kept]);
  // The kept options are validated later, together with the directory and the options that replace them.
  const files = restoredFiles(about.path, commandOptions(parseArguments(search)).files);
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

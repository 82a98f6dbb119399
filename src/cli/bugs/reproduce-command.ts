/**
 * `dscheck reproduce`: runs the recorded checks of a published bug or a pattern, and prints their traces. Exits with 0
 * if all results are as recorded. --report covers only the first check, which shows the bug best. The JSON document
 * always has all checks, because programs find them by position.
 */

import { EXIT, wrongOption } from "../../base/errors.ts";
import { interrupted, interruptible } from "../../base/os/interrupt.ts";
import { plural } from "../../base/text/layout.ts";
import type { RecordedCheck } from "../../changes/gate/config.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { type Resources, resources } from "../../check/command-line/raw-options.ts";
import { reportTargets, writeReports } from "../../check/command-line/report-files.ts";
import { documentText, paint, print, printOn, width } from "../../check/command-line/terminal.ts";
import { textOfRun } from "../../report/formats/kinds.ts";
import type { Paint } from "../../report/text/style.ts";
import { expectEffect } from "../check/check-command.ts";
import { checksRepair, repairCommand } from "../diff/repair/repair-command.ts";
import { commandOf, differencesOf, runRecorded } from "../suite/suite.ts";
import { bugStory, patternStory, runHeading, runResult, uncheckedRepair } from "./bug-text.ts";
import { LIBRARY_BUGS } from "./library-bugs.ts";
import { readPatterns } from "./patterns.ts";
import { recordedVersions } from "./recorded-repair.ts";
import { findBug, firstRepair, mainRuns, recordedCheck, repairsOf } from "./registry.ts";

export async function reproduceCommand(given: CommandArguments, json: boolean): Promise<number> {
  if (checksRepair(given)) {
    const { id, runs } = await subjectOf(given.spec!);
    return repairCommand(given, json, recordedVersions(id, runs));
  }
  if (given.flags.has("real")) return (await import("./real-command.ts")).realCommand(given, json);
  const subject = await subjectOf(given.spec!);
  const targets = await reportTargets(given);
  expectEffect(given, targets);
  const verbose = given.flags.has("verbose");
  const runs = json || given.flags.has("all") ? subject.runs : mainRuns(subject.runs);
  const showsAll = json || verbose || given.flags.has("all") || given.flags.has("full-states");
  const brief = showsAll ? [] : runs.filter(({ isBrief }) => isBrief);
  interruptible();
  const [colours, columns] = [paint(), width()];
  if (!json) await printOn(subject.story(colours, columns, verbose));
  const reports: unknown[] = [];
  let isAsRecorded = true;
  for (const [at, run] of runs.entries()) {
    const { shows } = run;
    const recorded = recordedCheck(subject, run);
    if (interrupted.aborted) return EXIT.interrupted;
    if (!json) await printOn(`\n${runHeading(at + 1, runs.length, shows, colours, columns)}`);
    const checked = await runRecorded(
      recorded,
      resourcesFor(recorded, given),
      interrupted,
      repairsOf(run, subject.runs),
    );
    const printed = at === 0 ? await writeReports(targets, { ...checked, verbose }) : "";
    if (interrupted.aborted) return EXIT.interrupted;
    const { report } = checked;
    const differences = differencesOf(recorded, report);
    isAsRecorded &&= differences.length === 0;
    const command = commandOf(recorded, resources(given));
    reports.push({ shows, differences, command, report });
    const quiet = report.violations.length === 0 || brief.includes(run);
    const style = { paint: colours, width: columns, quiet };
    const shown = { expected: verbose ? checked.expected : null, fullStates: given.flags.has("full-states") };
    const text = await textOfRun({ ...checked, ...shown, verbose }, style);
    if (!json) await printOn(`${text}${runResult({ differences, command }, recorded.expect!, colours)}`);
    await print(printed);
  }
  if (!json && subject.whyNoRepair !== undefined)
    await printOn(`\n${uncheckedRepair(subject.whyNoRepair, colours, columns)}`);
  const skipped = subject.runs.length - runs.length;
  if (skipped > 0)
    await printOn(`\nTo see ${plural(skipped, "more run")}: npx dscheck reproduce ${given.spec} --all\n`);
  else if (brief.length > 0)
    await printOn(`\nTo see all traces: npx dscheck reproduce ${given.spec} --all\n`);
  const exitCode = isAsRecorded ? EXIT.ok : EXIT.different;
  if (json) await print(documentText({ ...subject.json, runs: reports, exitCode }));
  return exitCode;
}

/** A search that is recorded as small ends before a second worker has warmed up. Its forecast cannot foresee a violation. */
function resourcesFor({ small, simulate }: RecordedCheck, given: CommandArguments): Resources {
  return small && !simulate ? { workers: "1", ...resources(given) } : resources(given);
}

/** Finds the published bug or pattern to reproduce. `json` is merged into the JSON document. */
async function subjectOf(id: string) {
  if (LIBRARY_BUGS.some((bug) => bug.id === id.toLowerCase()))
    throw wrongOption(`${id} has no model; add --real to reproduce it on the library itself`);
  const patterns = await readPatterns();
  const pattern = patterns.find((one) => one.id === id.toLowerCase());
  if (pattern !== undefined)
    return {
      id: pattern.id,
      json: { pattern },
      story: (colours: Paint, columns: number) => patternStory(pattern, colours, columns),
      // The time of a pattern's run is not recorded. Only the suite would use it.
      runs: pattern.runs.map((run) => ({
        ...run,
        spec: pattern.spec,
        seconds: 0,
        isMainRepair: run === firstRepair(pattern.runs),
      })),
    };
  const bug = await findBug(
    id,
    patterns.map((one) => one.id),
  );
  return {
    id: bug.id,
    json: { bug },
    story: (...style: [paint: Paint, width: number, verbose: boolean]) => bugStory(bug, ...style),
    runs: bug.runs,
    whyNoRepair: bug.whyNoRepair,
  };
}

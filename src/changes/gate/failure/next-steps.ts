/** Says what to do after a check has failed: how to test a repair, and how to keep the counterexample. */
import { existsSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { displayPath, slashed } from "../../../base/os/paths.ts";
import { shellCommand, shellWord } from "../../../base/os/shell.ts";
import { errorOf } from "../../../check/errors/exit-code.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { claimOf } from "../../../report/claim.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import { type CiRow, isUnfinished, type NextStep } from "../gate-text.ts";
import type { LoadedConfig } from "../load-config.ts";
import { expectsNoFinding } from "../uncovered.ts";

/** `words` are the options of this run that a second run needs too. */
export function rowWithNextSteps(row: CiRow, config: LoadedConfig, words: readonly string[]): CiRow {
  const { input, good, name } = row;
  if (good !== false || input === null || isUnfinished(row)) return row;
  const gateCommand = shellCommand(["ci", name, ...words]);
  if (row.isScenario || !failsAlone(input)) {
    const text = `To ${row.isScenario ? "replay it" : "search"} without the rules of the configuration:`;
    return { ...row, input: { ...input, gateCommand }, nextSteps: [{ text, command: input.run.command }] };
  }
  const violation = expectsNoFinding(row) ? input.result.violations.at(0) : undefined;
  const nextSteps = [
    ...(violation === undefined ? [] : fairnessCaution(violation)),
    { text: "To test a repair:", command: gateCommand },
    ...checkOfRepair(input),
    ...(violation === undefined ? [] : regression(violation, input, config)),
  ];
  return { ...row, nextSteps };
}

/** The command of a search has no expectation, and applies no rule on counts, coverage, notes or types. */
function failsAlone({ result, report }: ReportInput): boolean {
  if (errorOf(result) !== null) return true;
  return (
    report.expected?.met !== true && (result.stopped?.by === "depth" || !judgementOf(result).foundNothing)
  );
}

/** More fairness can always remove a counterexample, even that of a real bug. */
function fairnessCaution({ missingFairness }: Violation): NextStep[] {
  if (missingFairness === undefined) return [];
  const text =
    "Declare an action fair only if the real system must take it: a fair client request, for example, can hide a lost reply.";
  return [{ text, command: null }];
}

function checkOfRepair({ run: { advice = [] } }: ReportInput): NextStep[] {
  return advice
    .filter(({ topic }) => topic === "repair")
    .map(({ reason, commands }) => ({ text: reason, command: commands[0] }));
}

function regression(
  { kind, property, trace }: Violation,
  { run }: ReportInput,
  config: LoadedConfig,
): NextStep[] {
  if (trace.length === 0) return [];
  if (claimOf(kind, property) === null) {
    const text =
      "A scenario cannot show a lack of progress. As a regression check, keep a check with the options of this one.";
    return [{ text, command: null }];
  }
  const file = unusedFile(config, `${run.spec}-${property}`.replaceAll(/[^\w.-]+/g, "-"));
  const entry = JSON.stringify(slashed(relative(config.directory, file)));
  const text = `To keep this trace as a regression check, save it before the repair, and add ${entry} to the list "scenarios" in ${displayPath(config.file)}:`;
  return [{ text, command: `${run.command} --report ${shellWord(`scenario=${displayPath(file)}`)}` }];
}

/** A new scenario goes beside the last one, or else beside the configuration. */
function unusedFile({ scenarios, file }: LoadedConfig, name: string): string {
  const directory = dirname(scenarios.at(-1)?.path ?? file);
  for (let number = 1; ; number++) {
    const path = join(directory, `${name}${number === 1 ? "" : `-${number}`}.yaml`);
    if (!existsSync(path)) return path;
  }
}

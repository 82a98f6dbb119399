/** `dscheck check`: runs one check, then prints its result and writes its reports. */

import { writeInternalError } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { hang } from "../../base/text/layout.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandFeatures, rawOptions } from "../../check/command-line/raw-options.ts";
import { reportTargets, type Target, writeReports } from "../../check/command-line/report-files.ts";
import { jsonText, paint, print, width } from "../../check/command-line/terminal.ts";
import { unwritten, withUnwritten } from "../../check/command-line/unwritten.ts";
import { withDebugCommand } from "../../check/debug/saved-failures.ts";
import { refuseConflicts } from "../../check/options/combinations/refuse.ts";
import { allowingReduce } from "../../check/options/implied-reduce.ts";
import { withSizes } from "../../check/options/several-sizes.ts";
import { type CommandHooks, runCheck, startCheck } from "../../check/run/check.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { withWholeTime } from "../../check/run/whole-time.ts";
import { reportedAdvice } from "../../report/formats/json.ts";
import { progressLine } from "../../report/progress/progress.ts";
import type { SizeRow } from "../../report/sizes.ts";
import { sizeRowText } from "../../report/text/sizes-text.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress } from "../../search/result.ts";
import { reportingFailure } from "./failed-reports.ts";

/** Supplies text that goes to standard output ahead of the report. */
export interface RunningLog {
  /** Set if the log has the counterexamples and the coverage, so that the report needs only its summary. */
  readonly replacesDetails: boolean;
  /** Returns "" if there is nothing to print. */
  progress(now: Progress): string;
  beforeReport(checked: FinishedRun): string;
}

interface Reporting {
  readonly json: boolean;
  readonly targets: readonly Target[];
  readonly estimate: boolean;
  readonly log?: RunningLog | undefined;
}

export async function checkCommand(given: CommandArguments, json: boolean): Promise<number> {
  if (given.flags.has("watch")) return (await import("../watch/watch-command.ts")).watchCommand(given);
  if (given.values.has("walks"))
    return (await import("./walks-command.ts")).checkWithWalks(given, (adjust) =>
      checkAndReport(given, json, adjust),
    );
  if (given.flags.has("minimal-faults"))
    return (await import("./minimal-faults-command.ts")).minimalFaultsCommand(given, json);
  return (await checkAndReport(given, json)).report.exitCode;
}

export async function checkAndReport(
  given: CommandArguments,
  json: boolean,
  adjust?: CommandHooks["adjust"],
  log?: RunningLog,
): Promise<FinishedRun> {
  const started = startCheck();
  const targets = await reportTargets(given);
  // --max-depth ends the search at a known depth, so an estimate of the remaining levels would be wrong.
  const estimate = !given.values.has("max-depth");
  const [graphFile] = given.values.get("dump-graph") ?? [];
  const checked = await runAndReport(given, { json, targets, estimate, log }, async (hooks, _, onSize) => {
    if (graphFile !== undefined) await (await import("./dump-graph.ts")).dumpGraph(given, graphFile);
    const raw = { ...rawOptions(given), ...hooks };
    return runCheck(given.spec!, raw, "command", started, {
      adjust: (options) => ({
        ...withSizes(allowingReduce(adjust?.(options) ?? options), options.expect === null),
        // The graph shows one model.
        ...(graphFile !== undefined && { sizes: "one" }),
        advisesRepair: true,
      }),
      onEnding: stopHandlingInterrupts,
      onSize,
    });
  });
  if (graphFile !== undefined)
    await (await import("./dump-graph.ts")).updateGraph(given, graphFile, checked.run);
  const [directory] = given.values.get("checkpoint") ?? given.values.get("disk") ?? [];
  if (directory !== undefined) await finishCheckpoint(directory, checked, given.flags.has("continue"));
  // Wait for the child process to exit. Tools such as `time` count a child's time and memory only after it exits.
  await started?.end();
  return checked;
}

/** Calls `run` with a progress line, then writes the reports and prints the result. Also writes reports if it throws. */
export async function runAndReport(
  given: CommandArguments,
  { json, targets, estimate, log }: Reporting,
  run: (
    hooks: Required<Pick<SearchHooks, "onProgress" | "signal">>,
    notify: (line: string) => void,
    onSize: (row: SizeRow) => void,
  ) => Promise<FinishedRun>,
): Promise<FinishedRun> {
  const began = performance.now();
  const quiet = given.flags.has("quiet");
  const progress = progressLine(quiet ? null : process.stderr, { estimate });
  const onProgress = (now: Progress): void => {
    const text = log?.progress(now);
    if (text) {
      progress.clear();
      process.stdout.write(text);
    }
    progress.show(now);
  };
  const notify = (line: string): void => {
    progress.clear();
    if (!quiet) process.stderr.write(`dscheck: ${line}\n`);
  };
  const onSize = (row: SizeRow): void => {
    progress.clear();
    if (!quiet) process.stderr.write(`${hang("So far  ", sizeRowText(row), width()).join("\n")}\n`);
  };
  interruptible();
  const checked = await reportingFailure(given, targets, async () => {
    try {
      expectEffect(given, targets);
      return withWholeTime(await run({ onProgress, signal: interrupted }, notify, onSize), began);
    } finally {
      progress.clear();
    }
  });
  await stopHandlingInterrupts();
  if (checked.internalError !== null) writeInternalError(checked.internalError);
  const saved = json ? checked : withDebugCommand(checked);
  const hasDiagram = targets.some(({ kind }) => kind === "html");
  const advice = (checked.run.advice ?? []).filter(({ topic }) => !(hasDiagram && topic === "diagram"));
  const input = {
    ...checked,
    run: { ...saved.run, advice },
    report: { ...checked.report, advice: reportedAdvice(advice) },
    coverage: given.flags.has("coverage"),
    verbose: given.flags.has("verbose"),
  };
  const written: string[] = [];
  const printed = await writeReports(targets, input, (sentence) => written.push(sentence));
  const { textOfRun } = await import("../../report/formats/kinds.ts");
  const isSummary = quiet || log?.replacesDetails === true;
  const style = { paint: paint(), width: width(), quiet: isSummary, written };
  if (log !== undefined) await print(log.beforeReport(checked));
  await print((json ? jsonText(withUnwritten(input.report)) : await textOfRun(input, style)) + printed);
  return checked;
}

/** Throws a UserError if an output option would have no effect. */
export function expectEffect(given: CommandArguments, targets: readonly Target[]): void {
  const { quiet, verbose, coverage, fullStates, format } = commandFeatures(given);
  const report = { label: "--report", value: targets.map(({ kind }) => kind) };
  refuseConflicts({ quiet, verbose, coverage, fullStates, format, report });
}

/** Removes the checkpoint if the search is over. Call it after printing the report, so that a kill loses no result. */
async function finishCheckpoint(
  directory: string,
  { result }: FinishedRun,
  keepGoing: boolean,
): Promise<void> {
  // `resume` can then write the missing reports without a whole search.
  if (unwritten.length > 0) return;
  const { settleCheckpoint } = await import("../../check/stored-searches/checkpoints/checkpoints.ts");
  const howToResume = settleCheckpoint(directory, result, keepGoing);
  if (howToResume !== null) process.stderr.write(`dscheck: ${howToResume}\n`);
}

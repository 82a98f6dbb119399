/** `dscheck replay`: replays a scenario or a recorded trace step by step against the current spec. */

import { EXIT } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { inputsOfSpec } from "../../check/command-line/inputs.ts";
import { doubtPolicyIn } from "../../check/command-line/raw-options.ts";
import { expectKinds, reportTargets, writeReports } from "../../check/command-line/report-files.ts";
import { jsonText, paint, print, width } from "../../check/command-line/terminal.ts";
import { mayHaveRepair } from "../../check/compare/repair.ts";
import { policyFor, withDoubts } from "../../check/doubts/conclude.ts";
import { DoubtLog } from "../../check/doubts/doubt-log.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { LIMITED_REPORTS } from "../../check/options/option-table.ts";
import type { ReplayRun } from "../../check/replay/run-replay.ts";
import { distinctDoubts, doubtFields } from "../../report/doubts.ts";
import { doubtsText } from "../../report/text/doubts-text.ts";
import { reportingFailure } from "../check/failed-reports.ts";
import { replayText } from "./replay-text.ts";

export async function replayCommand(given: CommandArguments, json: boolean): Promise<number> {
  const targets = await reportTargets(given);
  expectKinds(targets, LIMITED_REPORTS.replay, "replay");
  const notePolicy = doubtPolicyIn(given);
  const log = new DoubtLog(notePolicy);
  interruptible();
  if (given.flags.has("inspect")) interrupted.addEventListener("abort", endBySignal);
  const thread = new SpecThread<typeof import("../../check/trace-files/replay-file.ts")>(
    new URL("../../check/trace-files/replay-file.js", import.meta.url),
    { onDoubt: log.add },
  );
  const plain = await reportingFailure(given, targets, () => thread.callOnce("replayFile", given));
  // The JSON report of a replay has no explanation.
  const replayed = json && targets.length === 0 ? plain : await comparedWithRepair(plain);
  await stopHandlingInterrupts();
  const policy = policyFor(replayed.input.run.file, notePolicy);
  const report = withDoubts(replayed.report, log.notes, policy);
  const run = { ...replayed.input.run, doubts: doubtFields(distinctDoubts(log.notes), policy) };
  // Only the replayed file names the spec.
  const ofSpec = targets.length === 0 ? [] : await inputsOfSpec(run.file, run.files);
  const guarded = targets.map((target) => ({ ...target, inputs: [...target.inputs, ...ofSpec] }));
  const printed = await writeReports(guarded, { ...replayed.input, run });
  const options = { paint: paint(), width: width(), fullStates: given.flags.has("full-states") };
  await print(
    json
      ? jsonText(report)
      : replayText(run, report, replayed.ending, options) + doubtsText(report, options) + printed,
  );
  return report.exitCode;
}

/** Adds the first step that differs, if the replay ends in a failure and a switch of the spec turns a bug off. */
async function comparedWithRepair(replayed: ReplayRun): Promise<ReplayRun> {
  const { ending, input } = replayed;
  if (ending.kind === "scenario" || !mayHaveRepair(input.run.parameters)) return replayed;
  const { withComparison } = await import("../../check/compare/compare.ts");
  const result = await withComparison(input.run, input.result, { holding: [] }, interrupted);
  return { ...replayed, ending: result.violations[0], input: { ...input, result } };
}

/** An exit would wait for the thread that a debugger has paused. So this runs the exit handlers, and then kills the process. */
function endBySignal(): void {
  process.once("exit", () => process.removeAllListeners("SIGINT").kill(process.pid, "SIGINT"));
  process.exit(EXIT.interrupted);
}

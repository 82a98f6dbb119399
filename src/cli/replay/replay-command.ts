/** `dscheck replay`: replays a scenario or a recorded trace step by step against the current spec. */

import { SpecThread } from "../../check/load/spec-thread.ts";
import { interruptible, stopHandlingInterrupts } from "../../check/system/interrupt.ts";
import { REPORT_KINDS } from "../../report/formats/kinds.ts";
import type { Arguments } from "../arguments.ts";
import { expectKinds, reportTargets, writeReports } from "../check/report-files.ts";
import { jsonText, paint, print, width } from "../terminal.ts";
import { replayText } from "./replay-text.ts";

/** The --report formats that show only traces. The others need state counts and verdicts, which a replay lacks. */
const REPLAY_KINDS = Object.keys(REPORT_KINDS).filter(
  (kind) => REPORT_KINDS[kind].of === "trace" || kind === "html",
);

export async function replayCommand(given: Arguments, json: boolean): Promise<number> {
  const targets = await reportTargets(given);
  expectKinds(targets, REPLAY_KINDS, "replay");
  interruptible();
  const thread = new SpecThread<typeof import("./replay-file.ts")>(
    new URL("./replay-file.js", import.meta.url),
    { printsNotes: true },
  );
  const { report, ending, input } = await thread.callOnce("replayFile", given);
  await stopHandlingInterrupts();
  const printed = await writeReports(targets, input);
  const options = { paint: paint(), width: width(), fullStates: given.flags.has("full-states") };
  await print(json ? jsonText(report) : replayText(input.run, report, ending, options) + printed);
  return report.exitCode;
}

/** `dscheck replay`: replays a scenario or a recorded trace step by step against the current spec. */

import { SpecThread } from "../../check/load/spec-thread.ts";
import { interruptible, stopHandlingInterrupts } from "../../check/system/interrupt.ts";
import type { Arguments } from "../arguments.ts";
import { expectKinds, reportTargets, type Target, writeReports } from "../check/report-files.ts";
import { rawOptions } from "../raw-options.ts";
import { jsonText, paint, print, width } from "../terminal.ts";
import { replayText } from "./replay-text.ts";

export async function replayCommand(given: Arguments, json: boolean): Promise<number> {
  const targets = await reportTargets(given);
  await checkTargets(targets);
  const fullStates = given.flags.has("full-states");
  const { nodes, set, faults, config, library } = rawOptions(given);
  const overrides = Object.entries({ nodes, set, faults, config, library }).filter(
    ([, value]) => value !== undefined,
  );
  interruptible();
  const thread = new SpecThread<typeof import("./replay-file.ts")>(
    new URL("./replay-file.js", import.meta.url),
  );
  const { report, ending, input } = await thread.callOnce("replayFile", given.spec!, {
    violation: given.values.get("violation")?.[0] ?? null,
    fullStates,
    stepsOnly: given.flags.has("steps-only"),
    overrides: Object.fromEntries(overrides),
  });
  await stopHandlingInterrupts();
  const printed = await writeReports(targets, input);
  await print(
    json
      ? jsonText(report)
      : replayText(input.run, report, ending, { paint: paint(), width: width(), fullStates, quiet: false }) +
          printed,
  );
  return report.exitCode;
}

/** Rejects the --report formats that need state counts and verdicts, which a replay does not have. */
async function checkTargets(targets: readonly Target[]): Promise<void> {
  const { REPORT_KINDS } = await import("../../report/formats/kinds.ts");
  const ofTraces = Object.keys(REPORT_KINDS).filter(
    (kind) => REPORT_KINDS[kind].of === "trace" || SHOWS_TRACES.includes(kind),
  );
  expectKinds(targets, ofTraces, "replay");
}

/** Report formats that cover a whole run but show only its traces, and so also work for a replay. */
const SHOWS_TRACES: readonly string[] = ["html"];

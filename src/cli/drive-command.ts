/** `dscheck drive`: takes the steps of a counterexample on a real library. */

import { EXIT, wrongOption } from "../base/errors.ts";
import { interruptible } from "../base/os/interrupt.ts";
import { columns, hang } from "../base/text/layout.ts";
import { printable } from "../base/text/printable.ts";
import type { CommandArguments } from "../check/command-line/arguments.ts";
import { doubtPolicyIn } from "../check/command-line/raw-options.ts";
import { documentText, paint, print, width } from "../check/command-line/terminal.ts";
import { policyFor, withDoubts } from "../check/doubts/conclude.ts";
import { DoubtLog } from "../check/doubts/doubt-log.ts";
import { type OnDoubt, SpecThread } from "../check/load/spec-thread.ts";
import type { DriveRequest, DriveResult } from "../real-code/replay/drive.ts";
import { doubtsText } from "../report/text/doubts-text.ts";

const EXIT_CODES = { reproduced: EXIT.invariant, "not reproduced": EXIT.ok, "cannot follow": EXIT.mismatch };

export async function driveCommand(given: CommandArguments, json: boolean): Promise<number> {
  const [driver, map, violation] = ["driver", "map", "violation"].map(
    (name) => given.values.get(name)?.[0] ?? null,
  );
  if (driver === null || map === null)
    throw wrongOption("drive needs a driver and a map: dscheck drive TRACE --driver COMMAND --map FILE");
  const notePolicy = doubtPolicyIn(given);
  const log = new DoubtLog(notePolicy);
  interruptible();
  const request = { trace: given.spec!, violation, map, driver, directory: process.cwd() };
  const driven = await driveInThread(request, log.add);
  const report = withDoubts(
    { ...driven, exitCode: EXIT_CODES[driven.answer] },
    log.notes,
    policyFor(map, notePolicy),
  );
  const notes = doubtsText(report, { paint: paint(), width: width() });
  await print(json ? documentText(report) : drivenText(driven, true) + notes);
  return report.exitCode;
}

/** The driver processes end with the thread. */
export function driveInThread(
  request: DriveRequest,
  onDoubt: OnDoubt = new DoubtLog().add,
): Promise<DriveResult> {
  const thread = new SpecThread<typeof import("../real-code/replay/drive.ts")>(
    new URL("../real-code/replay/drive.js", import.meta.url),
    {
      onDoubt,
    },
  );
  return thread.callOnce("drive", request);
}

export function drivenText(
  { library, property, answer, reason, stepCount, steps }: DriveResult,
  hasSteps: boolean,
): string {
  const rows = steps.map(({ step, text, commands }) => [`${step}`, text, commands.join("; ")].map(printable));
  const at = answer === "not reproduced" ? "" : ` at step ${steps.length} of ${stepCount}`;
  const colour = paint()[answer === "reproduced" ? "bad" : answer === "cannot follow" ? "unsure" : "good"];
  const lines = [
    paint().strong(printable(`${library}, with a counterexample of ${property}`)),
    ...(hasSteps ? columns(rows, "  ", width()) : []),
    ...hang("Verdict   ", printable(`${answer.toUpperCase()}${at}: ${reason}.`), width()).map(colour),
  ];
  return `${lines.join("\n")}\n`;
}

/** `dscheck drive`: takes the steps of a counterexample on a real library. */

import { EXIT, wrongOption } from "../base/errors.ts";
import { interruptible } from "../base/os/interrupt.ts";
import { columns, hang } from "../base/text/layout.ts";
import { printable } from "../base/text/printable.ts";
import type { CommandArguments } from "../check/command-line/arguments.ts";
import { notePolicyIn } from "../check/command-line/raw-options.ts";
import { documentText, paint, print, width } from "../check/command-line/terminal.ts";
import { type OnNote, SpecThread } from "../check/load/spec-thread.ts";
import { policyFor, withNotes } from "../check/notes/conclude.ts";
import { NoteLog } from "../check/notes/note-log.ts";
import type { DriveRequest, DriveResult } from "../real-code/replay/drive.ts";
import { notesText } from "../report/text/notes-text.ts";

const EXIT_CODES = { reproduced: EXIT.invariant, "not reproduced": EXIT.ok, "cannot follow": EXIT.mismatch };

export async function driveCommand(given: CommandArguments, json: boolean): Promise<number> {
  const [driver, map, violation] = ["driver", "map", "violation"].map(
    (name) => given.values.get(name)?.[0] ?? null,
  );
  if (driver === null || map === null)
    throw wrongOption("drive needs a driver and a map: dscheck drive TRACE --driver COMMAND --map FILE");
  const notePolicy = notePolicyIn(given);
  const log = new NoteLog(notePolicy);
  interruptible();
  const request = { trace: given.spec!, violation, map, driver, directory: process.cwd() };
  const driven = await driveInThread(request, log.add);
  const report = withNotes(
    { ...driven, exitCode: EXIT_CODES[driven.answer] },
    log.notes,
    policyFor(map, notePolicy),
  );
  const notes = notesText(report, { paint: paint(), width: width() });
  await print(json ? documentText(report) : drivenText(driven, true) + notes);
  return report.exitCode;
}

/** The driver processes end with the thread. */
export function driveInThread(
  request: DriveRequest,
  onNote: OnNote = new NoteLog().add,
): Promise<DriveResult> {
  const thread = new SpecThread<typeof import("../real-code/replay/drive.ts")>(
    new URL("../real-code/replay/drive.js", import.meta.url),
    {
      onNote,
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

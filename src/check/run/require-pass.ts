/** Writes the error of `assertHolds` for a check that has not passed. */

import { EXIT, writeInternalError, wrongOption } from "../../base/errors.ts";
import { logLine } from "../../base/text/printable.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { doubtText, failingDoubts } from "../../report/doubts.ts";
import { textOfRun } from "../../report/formats/kinds.ts";
import { withDebugCommand } from "../debug/saved-failures.ts";
import type { CheckOptions } from "../options/check-options.ts";
import type { FinishedRun } from "./in-this-process.ts";

export function refuseExpect({ expect }: CheckOptions): void {
  if (expect !== undefined)
    throw wrongOption("assertHolds() has no option expect; to test for another outcome, use check()");
}

/** Throws unless the exit code is 0. The error has the stack of `call`, and no fields, which test runners would print. */
export async function requirePass(finished: FinishedRun, call: Error): Promise<void> {
  if (finished.report.exitCode === EXIT.ok) return;
  if (finished.internalError !== null) writeInternalError(finished.internalError);
  const saved = withDebugCommand(finished, { hasId: true });
  const text = await textOfRun(saved, { hasCommands: true });
  const error = new Error(`${logLine(whyNoPass(finished))}\n\n${text}`);
  error.stack = [String(error), ...(call.stack?.split("\n").slice(1) ?? [])].join("\n");
  throw error;
}

/** Returns the first line of the error, which test runners repeat in their summaries. */
function whyNoPass({ run, result, report }: FinishedRun): string {
  const { kind, verdict } = conclusionOf(run, result);
  if (report.violations.length > 0) return report.violations[0].title;
  if (kind === "in-doubt") return doubtText(failingDoubts(run.doubts)[0]);
  if (report.error !== null) return report.error.message;
  if (kind === "nothing-found" || kind === "nothing-new")
    return `A simulation cannot show that ${run.file} holds`;
  if (verdict === "unreached") return `A goal of ${run.file} is never reached`;
  return `The check of ${run.file} ended without a verdict`;
}

/** Decides whether a check satisfies `assertHolds`, and writes the error if it does not. */

import type { CheckOptions } from "../../options/check-options.ts";
import { conclusionOf, lacksTemporal } from "../../report/conclusion.ts";
import { textOfRun } from "../../report/formats/kinds.ts";
import { logLine } from "../../report/printable.ts";
import { EXIT, writeInternalError, wrongOption } from "../../system/errors.ts";
import { withDebugCommand } from "../debug/saved-failures.ts";
import type { FinishedRun } from "./in-this-process.ts";

export function refuseExpect({ expect }: CheckOptions): void {
  if (expect !== undefined)
    throw wrongOption("assertHolds() has no option expect; to test for another outcome, use check()");
}

/** Throws unless the spec holds. The error has the stack of `call`, and no fields, which test runners would print. */
export async function requirePass(finished: FinishedRun, call: Error): Promise<void> {
  const reason = whyNoPass(finished);
  if (reason === null) return;
  if (finished.internalError !== null) writeInternalError(finished.internalError);
  const saved = withDebugCommand(finished, { hasId: true });
  const text = await textOfRun(saved);
  const error = new Error(`${logLine(reason)}\n\n${text}`);
  error.stack = [String(error), ...(call.stack?.split("\n").slice(1) ?? [])].join("\n");
  throw error;
}

/** Returns the first line of the error, which test runners repeat in their summaries; null for a pass. */
function whyNoPass({ run, result, report }: FinishedRun): string | null {
  const { kind, isPass, verdict } = conclusionOf(run, result);
  if (report.violations.length > 0) return report.violations[0].title;
  if (report.error !== null) return report.error.message;
  if (kind === "counted") return `The check of ${run.file} only counted states, and tested no property`;
  if (kind === "nothing-found" || kind === "nothing-new")
    return `A simulation cannot show that ${run.file} holds`;
  if (verdict === "stopped") return `The check of ${run.file} ended without a verdict`;
  if (verdict === "unreached") return `A goal of ${run.file} is never reached`;
  if (lacksTemporal(run, result)) return `The check of ${run.file} tested no temporal property`;
  return isPass && report.exitCode === EXIT.ok ? null : `The check of ${run.file} failed`;
}

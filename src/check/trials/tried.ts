/** The outcomes of a trial. */

import { EXIT, writeInternalError } from "../../base/errors.ts";
import { errorData } from "../errors/error-data.ts";

/** "refused": the changed check is an error. "unknown": the trial has had no time or memory, or was interrupted. */
export interface GaveUp {
  readonly outcome: "refused" | "unknown";
  readonly because: string;
}

export type TrialAnswer<Answer> = { readonly outcome: "answered"; readonly answer: Answer } | GaveUp;

export const NO_TIME: GaveUp = { outcome: "unknown", because: "the time for trials has run out" };

export const NO_MEMORY: GaveUp = { outcome: "unknown", because: "--max-memory leaves no room for trials" };

export function answerOr<Answer, Fallback>(
  answered: TrialAnswer<Answer>,
  fallback: Fallback,
): Answer | Fallback {
  return answered.outcome === "answered" ? answered.answer : fallback;
}

/** A trial only adds advice, so no error of it may fail the check. A bug of dscheck is still reported. */
export function gaveUpAt(error: unknown): GaveUp {
  const { code, message, stack } = errorData(error);
  if (code === EXIT.internal) writeInternalError(stack!);
  return code === EXIT.interrupted ? NO_TIME : { outcome: "refused", because: message };
}

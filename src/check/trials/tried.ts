/** The outcomes of a trial. */

import { EXIT, writeInternalError } from "../../base/errors.ts";
import { plural } from "../../base/text/layout.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { errorData } from "../errors/error-data.ts";

export interface Searched {
  /** "ended": the search has a verdict, and no violation. "failed": it has found one. */
  readonly outcome: "ended" | "failed" | "too-large";
  /** Its locations refer to the bundle. */
  readonly run: RunInfo;
  readonly result: SearchResult;
  /** The states or sets that the search has stored, or the cases that it has solved. */
  readonly size: { readonly count: number; readonly unit: "state" | "set" | "case" };
  /** The command that gives the same result. */
  readonly command: string;
}

/** "refused": the changed check is an error. "unknown": the trial has had no time or memory, or was interrupted. */
export interface GaveUp {
  readonly outcome: "refused" | "unknown";
  readonly because: string;
}

export type Tried = Searched | GaveUp;

export type Answered<Answer> = { readonly outcome: "answered"; readonly answer: Answer } | GaveUp;

export const NO_TIME: GaveUp = { outcome: "unknown", because: "the time for trials has run out" };

export const NO_MEMORY: GaveUp = { outcome: "unknown", because: "--max-memory leaves no room for trials" };

export function hasSearched(tried: Tried): tried is Searched {
  return "result" in tried;
}

export function answerOr<Answer, Fallback>(
  answered: Answered<Answer>,
  fallback: Fallback,
): Answer | Fallback {
  return answered.outcome === "answered" ? answered.answer : fallback;
}

export function sizeOfTrial({ size }: Searched): string {
  return plural(size.count, size.unit);
}

export function searched(run: RunInfo, result: SearchResult, command: string): Searched {
  const hasEnded = judgementOf(result).verdict !== "stopped";
  const outcome = result.violations.length > 0 ? "failed" : hasEnded ? "ended" : "too-large";
  return { outcome, run, result, size: sizeOf(result), command };
}

function sizeOf({ reduce, states }: SearchResult): Searched["size"] {
  if (reduce?.paths !== undefined) return { count: reduce.paths.done, unit: "case" };
  if (reduce?.sets !== undefined) return { count: reduce.sets.stored, unit: "set" };
  return { count: states.distinct, unit: "state" };
}

/** A trial only adds advice, so no error of it may fail the check. A bug of dscheck is still reported. */
export function gaveUpAt(error: unknown): GaveUp {
  const { code, message, stack } = errorData(error);
  if (code === EXIT.internal) writeInternalError(stack!);
  return code === EXIT.interrupted ? NO_TIME : { outcome: "refused", because: message };
}

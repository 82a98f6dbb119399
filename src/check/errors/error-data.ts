/** Serializes errors, so that one thread or process can rethrow an error that another has caught. */

import { EXIT, InternalError, oneLine, UserError } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import type { Place } from "../../engine/step/trace.ts";
import { ownPlaceOf } from "../../spec/call-site.ts";
import { EvaluationError, messageOf, SpecError } from "../../spec/errors.ts";
import { exitCodeOfError } from "./exit-code.ts";

export interface ErrorData {
  readonly code: number;
  readonly message: string;
  readonly place: Place | null;
  readonly isOfConfig?: boolean;
  readonly isFalseAssumption?: boolean;
  /** The stack of an internal error, for a bug report; null for a user error. */
  readonly stack: string | null;
}

export function errorData(thrown: unknown): ErrorData {
  // A clean-up has failed after an error. That first error is the cause, and decides the exit code.
  if (thrown instanceof SuppressedError) return errorData(thrown.suppressed);
  const error = placedError(thrown) ?? thrown;
  const code = exitCodeOfError(error);
  const message = oneLine(messageOf(error));
  const stack = (error instanceof Error ? error.stack : null) ?? message;
  return {
    code,
    message,
    place: error instanceof UserError ? error.place : null,
    ...(error instanceof UserError && error.isOfConfig && { isOfConfig: true }),
    ...(error instanceof UserError && error.isFalseAssumption && { isFalseAssumption: true }),
    stack: code === EXIT.internal ? stack : null,
  };
}

/** Returns a UserError whose message begins with file, line and column; null if `thrown` has no source location. */
export function placedError(thrown: unknown): UserError | null {
  const at = ownPlaceOf(thrown instanceof EvaluationError ? thrown.thrown : thrown);
  if (at === null) return null;
  const place = { ...at, file: displayPath(at.file) };
  const error = new UserError(
    thrown instanceof SpecError ? exitCodeOfError(thrown) : EXIT.actionThrew,
    `${place.file}:${place.line}:${place.column}: ${messageOf(thrown)}`,
    place,
  );
  const { refusal, isFalseAssumption = false } = thrown as { refusal?: unknown; isFalseAssumption?: boolean };
  const isMistake = (refusal === "syntax" || refusal === "meaning") && at.file.endsWith(".cfg");
  return Object.assign(error, { isOfConfig: isMistake || refusal === "config", isFalseAssumption });
}

export function thrownFrom(data: ErrorData): Error {
  const { code, message, place, isOfConfig = false, isFalseAssumption = false, stack } = data;
  if (stack === null)
    return Object.assign(new UserError(code, message, place), { isOfConfig, isFalseAssumption });
  return Object.assign(new InternalError(message), { stack });
}

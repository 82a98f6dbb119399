/** Errors as data, so that one thread or process can throw what another has caught. */

import { ownPlaceOf } from "../spec/call-site.ts";
import { EvaluationError, messageOf, SpecError } from "../spec/errors.ts";
import type { Place } from "../walk/trace.ts";
import { EXIT, InternalError, oneLine, UserError } from "./errors.ts";
import { exitCodeOfError } from "./exit-code.ts";
import { displayPath } from "./load/bundle.ts";

export interface ErrorData {
  /** The exit code. */
  readonly code: number;
  readonly message: string;
  readonly place: Place | null;
  /** The stack of an error of dscheck itself, for a report of it; else null. */
  readonly stack: string | null;
}

export function errorData(thrown: unknown): ErrorData {
  const error = placedError(thrown) ?? thrown;
  const code = exitCodeOfError(error);
  const message = oneLine(error instanceof Error ? error.message : String(error));
  const stack = (error instanceof Error ? error.stack : null) ?? message;
  return {
    code,
    message,
    place: error instanceof UserError ? error.place : null,
    stack: code === EXIT.internal ? stack : null,
  };
}

/** Returns an error that begins with file, line and column, if the one that was thrown knows its place; else null. */
export function placedError(thrown: unknown): UserError | null {
  const at = ownPlaceOf(thrown instanceof EvaluationError ? thrown.thrown : thrown);
  if (at === null) return null;
  const place = { ...at, file: displayPath(at.file) };
  return new UserError(
    thrown instanceof SpecError ? exitCodeOfError(thrown) : EXIT.actionThrew,
    `${place.file}:${place.line}:${place.column}: ${messageOf(thrown)}`,
    place,
  );
}

export function thrownFrom({ code, message, place, stack }: ErrorData): Error {
  if (stack === null) return new UserError(code, message, place);
  return Object.assign(new InternalError(message), { stack });
}

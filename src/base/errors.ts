/**
 * Errors that end a command. Each has a one-line message and an exit code from docs/commands/CLI.md.
 *
 * Start here to read `src/base`, which has what any program needs: errors, files, the operating system and text. This folder
 * may not know how a spec is declared or searched.
 */

import type { Place } from "./place.ts";
import { logLine } from "./text/printable.ts";

/** The exit codes. They match TLC's where TLC has an equivalent. */
export const EXIT = {
  ok: 0,
  different: 1,
  assumption: 10,
  deadlock: 11,
  invariant: 12,
  step: 13,
  assertion: 14,
  unreached: 15,
  mismatch: 16,
  noProgress: 17,
  actionThrew: 75,
  propertyThrew: 76,
  temporalThrew: 77,
  rule: 78,
  interrupted: 130,
  spec: 150,
  option: 151,
  stopped: 152,
  system: 153,
  internal: 255,
} as const;

/** An error in the user's input. The one-line message says what happened, where, with which value, and what to do. */
export class UserError extends Error {
  override readonly name = "UserError";
  readonly code: number;
  /** The source location that the message names, with its path formatted for display. */
  readonly place: Place | null;
  /** Whether the mistake is in the configuration of a TLA+ spec. TLC has a separate exit code for such mistakes. */
  isOfConfig = false;
  /** Whether an ASSUME of a TLA+ spec is false. One that cannot be evaluated has the same exit code. */
  isFalseAssumption = false;

  constructor(code: number, message: string, place: Place | null = null) {
    super(oneLine(message));
    this.code = code;
    this.place = place;
  }
}

export function wrongOption(message: string): UserError {
  return new UserError(EXIT.option, message);
}

/** Returns the result of `work`, or `fallback` if it throws. */
export function orElse<T, Fallback>(work: () => T, fallback: Fallback): T | Fallback {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** A bug in dscheck that the code has detected and can describe. */
export class InternalError extends Error {
  override readonly name = "InternalError";
}

/**
 * Makes an error for a module's constant. It has no stack trace: that would refer to the job which has first imported
 * the module, and keep the memory of its search.
 */
export function sentinelError(message: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = new Error(message);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

export function oneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, " ").trim();
}

/** Prints an internal error and asks the user for a bug report. */
export function writeInternalError(stack: string): void {
  process.stderr.write(
    `dscheck: internal error; please report this bug, and include the spec and the following lines\n${stack.split("\n").map(logLine).join("\n")}\n`,
  );
}

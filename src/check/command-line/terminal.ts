/** Writes text and JSON to standard output, and warnings to standard error. */

import { EXIT, UserError } from "../../base/errors.ts";
import { FORMATS } from "../../base/formats.ts";
import { packageVersion } from "../../base/os/version.ts";
import { logLine } from "../../base/text/printable.ts";
import { type Paint, paintFor, wantsColour } from "../../report/text/style.ts";

/** The exit code that a shell reports for a process that SIGPIPE has killed. */
const EXIT_SIGPIPE = 128 + 13;

/**
 * Prints the final text of a command, and resolves once it is flushed, so that the process may exit. A closed pipe
 * (`dscheck ... | head -1`) is not an error here, because the exit code must still reflect the result.
 */
export async function print(text: string): Promise<void> {
  await write(text);
}

/** Prints intermediate output. Exits the process if the reader of standard output has closed the pipe. */
export async function printOn(text: string): Promise<void> {
  if (!(await write(text))) process.exit(EXIT_SIGPIPE);
}

/** The error codes for a write to a closed pipe. Windows reports EOF, and macOS reports ENOTCONN for a socket. */
const READER_GONE: ReadonlySet<unknown> = new Set(["EPIPE", "EOF", "ENOTCONN", "ERR_STREAM_DESTROYED"]);

/** Resolves to false if standard output was closed by its reader. Rejects on other errors, such as a full disk. */
function write(text: string): Promise<boolean> {
  return new Promise((done, failed) => {
    process.stdout.write(text, (error) => {
      const code = (error as NodeJS.ErrnoException | null | undefined)?.code;
      if (error === null || error === undefined) done(true);
      // The stream is destroyed if an earlier write already found the pipe closed. A closed terminal gives EIO.
      else if (READER_GONE.has(code)) done(false);
      else if (code === "EIO" && process.stdout.isTTY === true) done(false);
      else failed(new UserError(EXIT.system, `cannot write to standard output: ${error.message}`));
    });
  });
}

export function warn(message: string): void {
  process.stderr.write(`${logLine(`dscheck: ${message}`)}\n`);
}

export function jsonText(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** Formats the JSON document of a command. Every such document begins with the same two fields. */
export function documentText(fields: object): string {
  return jsonText({ dscheck: packageVersion(), schemaVersion: FORMATS.report, ...fields });
}

/** Returns the colour functions for standard output. They add no colour if it is unwanted or unsupported. */
export function paint(): Paint {
  return paintFor(wantsColour(process.stdout, process.env));
}

/** Returns the width of the terminal, clamped to between 40 and 120 columns; 80 if the output is not a terminal. */
export function width(): number {
  // A terminal that does not know its size reports 0.
  const columns = process.stdout.isTTY === true ? process.stdout.columns : 0;
  return columns > 0 ? Math.min(Math.max(columns, 40), 120) : 80;
}

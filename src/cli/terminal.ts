/** Writes text and JSON to standard output. */

import { EXIT, UserError } from "../check/errors.ts";
import { type Paint, paintFor, wantsColour } from "../report/text/style.ts";

/** The exit code that a shell reports for a process that SIGPIPE has killed. */
const EXIT_SIGPIPE = 128 + 13;

/**
 * Prints the final text of a command, and resolves once it is flushed, so that the process may exit. Also resolves if
 * the reader is gone (`dscheck ... | head -1`), because the exit code must still reflect the result.
 */
export async function print(text: string): Promise<void> {
  await write(text);
}

/** Prints intermediate output. Exits the process if the reader is gone. */
export async function printOn(text: string): Promise<void> {
  if (!(await write(text))) process.exit(EXIT_SIGPIPE);
}

/** Windows reports a closed pipe as EOF, and macOS a closed socket as ENOTCONN. */
const READER_GONE: ReadonlySet<unknown> = new Set(["EPIPE", "EOF", "ENOTCONN", "ERR_STREAM_DESTROYED"]);

/** Resolves to false if the reader is gone. Rejects on any other write error, such as a full disk. */
function write(text: string): Promise<boolean> {
  return new Promise((done, failed) => {
    process.stdout.write(text, (error) => {
      const code = (error as NodeJS.ErrnoException | null | undefined)?.code;
      if (error === null || error === undefined) done(true);
      // A destroyed stream means that an earlier write found the reader gone. A closed terminal gives EIO.
      else if (READER_GONE.has(code)) done(false);
      else if (code === "EIO" && process.stdout.isTTY === true) done(false);
      else failed(new UserError(EXIT.system, `cannot write to standard output: ${error.message}`));
    });
  });
}

export function jsonText(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** Returns the colour functions for standard output. They add no colour if it is unwanted or unsupported. */
export function paint(): Paint {
  return paintFor(wantsColour(process.stdout, process.env));
}

/** Returns the text width for standard output: the terminal's, clamped to 40 to 120, or else 80. */
export function width(): number {
  // A terminal that does not know its size reports 0.
  const columns = process.stdout.isTTY === true ? process.stdout.columns : 0;
  return columns > 0 ? Math.min(Math.max(columns, 40), 120) : 80;
}

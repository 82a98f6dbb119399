/** Writing to standard output: text for people, JSON for programs. */

import { EXIT, UserError } from "../check/errors.ts";
import { type Paint, paintFor, wantsColour } from "../report/text/style.ts";

/**
 * The exit code that a shell reports for a process that was ended by SIGPIPE, because its output is not read any more.
 */
const EXIT_SIGPIPE = 128 + 13;

/**
 * Prints the last text of a command. Resolves when the text has been handed over, so that the process may end. It also
 * resolves if the reader has gone (`dscheck ... | head -1`), because the exit code must still be that of the result.
 */
export async function print(text: string): Promise<void> {
  await write(text);
}

/** Prints a text while a command goes on. Ends the process if the reader has gone. */
export async function printOn(text: string): Promise<void> {
  if (!(await write(text))) process.exit(EXIT_SIGPIPE);
}

/** Windows reports a closed pipe as EOF, and macOS a closed socket as ENOTCONN. */
const READER_GONE: ReadonlySet<unknown> = new Set(["EPIPE", "EOF", "ENOTCONN", "ERR_STREAM_DESTROYED"]);

/** Resolves to false if the reader has gone. Rejects if the text is lost for another reason, such as a full disk. */
function write(text: string): Promise<boolean> {
  return new Promise((done, failed) => {
    process.stdout.write(text, (error) => {
      const code = (error as NodeJS.ErrnoException | null | undefined)?.code;
      if (error === null || error === undefined) done(true);
      // A destroyed stream has failed before for the same reason. A terminal that was closed answers with EIO.
      else if (READER_GONE.has(code)) done(false);
      else if (code === "EIO" && process.stdout.isTTY === true) done(false);
      else failed(new UserError(EXIT.system, `cannot write to standard output: ${error.message}`));
    });
  });
}

export function jsonText(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** Returns colours if standard output is a terminal that wants them. */
export function paint(): Paint {
  return paintFor(wantsColour(process.stdout, process.env));
}

/** Returns the number of columns of standard output. */
export function width(): number {
  // A terminal that does not know its size reports 0.
  const columns = process.stdout.isTTY === true ? process.stdout.columns : 0;
  return columns > 0 ? Math.min(Math.max(columns, 40), 120) : 80;
}

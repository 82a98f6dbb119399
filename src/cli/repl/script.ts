/**
 * Runs the standard input of `dscheck repl` as a script. Each line is echoed before its answer, and the first line that fails
 * ends the script with a non-zero exit code.
 */
import { createInterface } from "node:readline";
import { UserError } from "../../base/errors.ts";
import { printOn } from "../../check/command-line/terminal.ts";
import type { Beginning } from "./repl-thread.ts";
import { beginSession, type ReplSession } from "./session.ts";

export const PROMPT = "> ";

export async function runScript(beginning: Beginning): Promise<void> {
  await using walk = await beginSession(beginning, printOn);
  let number = 0;
  for await (const line of createInterface({ input: process.stdin }))
    if (!(await runLine(walk, line, ++number))) break;
}

async function runLine(walk: ReplSession, line: string, number: number): Promise<boolean> {
  await printOn(`${PROMPT}${line}\n`);
  try {
    return await walk.run(line);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(error.code, `line ${number}: ${error.message}`);
  }
}

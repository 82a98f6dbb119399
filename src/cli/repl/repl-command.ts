/**
 * `dscheck repl`: steps through a spec in the terminal. This file reads the input lines; session.ts executes them.
 *
 * If standard input is not a terminal, script.ts runs it.
 */

import { createInterface, type Interface } from "node:readline";
import { EXIT, UserError } from "../../base/errors.ts";
import { logLine } from "../../base/text/printable.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions } from "../../check/command-line/raw-options.ts";
import { paint, printOn } from "../../check/command-line/terminal.ts";
import type { Beginning } from "./repl-thread.ts";
import { PROMPT, runScript } from "./script.ts";
import { beginSession } from "./session.ts";

export async function replCommand(given: CommandArguments): Promise<number> {
  const options = commandOptions(given);
  const at = given.values.get("at")?.[0] ?? null;
  const run = process.stdin.isTTY === true ? converse : runScript;
  await run({ file: given.spec!, options, at });
  return EXIT.ok;
}

async function converse(beginning: Beginning): Promise<void> {
  await using walk = await beginSession(beginning, printOn);
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    prompt: PROMPT,
    completer: (line: string) => walk.complete(line),
  });
  let isBusy = false;
  let wasInterrupted = false;
  lines.on("SIGINT", () => {
    if (isBusy) walk.interrupt();
    else if (lines.line !== "") clear(lines);
    else if (wasInterrupted) lines.close();
    else {
      wasInterrupted = true;
      process.stdout.write('\n(To exit, press Ctrl-C again or Ctrl-D, or type "quit".)\n');
      lines.prompt();
    }
  });
  lines.prompt();
  for await (const line of lines) {
    isBusy = true;
    wasInterrupted = false;
    try {
      if (!(await walk.run(line))) break;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      await printOn(`${paint().bad(logLine(error.message))}\n`);
    }
    isBusy = false;
    lines.prompt();
  }
  lines.close();
}

/** Discards the line that is being typed, but leaves it visible on the screen. */
function clear(lines: Interface): void {
  process.stdout.write("\n");
  lines.write(null, { ctrl: true, name: "e" });
  lines.write(null, { ctrl: true, name: "u" });
}

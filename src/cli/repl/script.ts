/**
 * Runs the standard input of `dscheck repl` as a script. Each line is echoed before its answer, and the first line that fails
 * ends the script with a non-zero exit code.
 *
 * A script is recorded steps, so it gets the rule of a scenario: if only a former model of the spec (`m.isModelOf`) takes
 * one of its steps, the script runs on that model. A pipe cannot be read ahead, so the script then starts again, and says so.
 */
import { createInterface } from "node:readline";
import { UserError } from "../../base/errors.ts";
import { printOn } from "../../check/command-line/terminal.ts";
import { withModelOf } from "../../check/stored-searches/upgrade/former-model.ts";
import { MODEL_OF } from "../../spec/variants/former-models.ts";
import type { Beginning } from "./repl-thread.ts";
import { beginSession, type ReplSession } from "./session.ts";

export const PROMPT = "> ";

export async function runScript(beginning: Beginning): Promise<void> {
  let walk = await beginSession(beginning, printOn);
  const lines: string[] = [];
  for await (const line of createInterface({ input: process.stdin })) {
    lines.push(line);
    try {
      if (!(await runLine(walk, line, lines.length))) break;
    } catch (error) {
      const release = error instanceof UserError ? await releaseThatFits(beginning, walk, lines) : null;
      if (release === null) throw error;
      await walk[Symbol.asyncDispose]();
      walk = await startAgain(beginning, release, lines);
    }
  }
  await walk[Symbol.asyncDispose]();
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

/** Returns the release whose model takes the last line as a step; null if there is none. */
async function releaseThatFits(
  beginning: Beginning,
  walk: ReplSession,
  lines: readonly string[],
): Promise<string | null> {
  for (const release of walk.formerModels)
    if (await endsWithStep(onModelOf(release, beginning), lines)) return release;
  return null;
}

async function endsWithStep(beginning: Beginning, lines: readonly string[]): Promise<boolean> {
  try {
    await using trial = await beginSession(beginning, async () => {});
    return await trial.takesAfter(lines.slice(0, -1), lines.at(-1)!);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return false;
  }
}

async function startAgain(
  beginning: Beginning,
  release: string,
  lines: readonly string[],
): Promise<ReplSession> {
  await printOn(
    `Line ${lines.length} needs the model that the spec had in dscheck ${release}. The script starts again with ${MODEL_OF}=${release}.\n\n`,
  );
  const walk = await beginSession(onModelOf(release, beginning), printOn);
  for (const [at, line] of lines.entries()) await runLine(walk, line, at + 1);
  return walk;
}

function onModelOf(release: string, beginning: Beginning): Beginning {
  return { ...beginning, options: withModelOf(beginning.options, { [MODEL_OF]: release }) };
}

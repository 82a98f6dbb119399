/** Runs a tool such as npm or Maven. On Windows these are batch files, which Node.js neither finds nor starts. */
import type { SpawnSyncOptions, SpawnSyncReturns } from "node:child_process";
import { spawnSync } from "cross-spawn";

export interface ProgramResult extends SpawnSyncReturns<string> {
  /** Whether the program was not found. */
  readonly isMissing: boolean;
}

/** The code of Windows for an unknown command. cross-spawn expects 1, but Wine's cmd.exe exits with this code. */
const UNKNOWN_COMMAND = 9009;

/** Waits for the program to end. No shell interprets the `words`. */
export function runProgram(
  program: string,
  words: readonly string[],
  options: SpawnSyncOptions = {},
): ProgramResult {
  const result = spawnSync(program, words, { ...options, encoding: "utf8" });
  const errorCode = (result.error as NodeJS.ErrnoException | undefined)?.code;
  return { ...result, isMissing: errorCode === "ENOENT" || result.status === UNKNOWN_COMMAND };
}

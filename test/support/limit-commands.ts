/** A setup file of vitest. It gives each `spawnSync` without a timeout the limit of command-limit.ts. */
import childProcess, { type SpawnSyncOptions } from "node:child_process";
import { syncBuiltinESMExports } from "node:module";
import { commandLimitMs, hungCommand } from "./command-limit.ts";

const { spawnSync } = childProcess;

function spawnWithLimit(command: string, second?: string[] | SpawnSyncOptions, third?: SpawnSyncOptions) {
  const words = Array.isArray(second) ? second : [];
  const options = Array.isArray(second) ? third : (second ?? third);
  if (options?.timeout !== undefined) return spawnSync(command, words, options);
  const timeout = commandLimitMs();
  const ran = spawnSync(command, words, { ...options, timeout, killSignal: "SIGKILL" });
  const code = (ran.error as NodeJS.ErrnoException | undefined)?.code;
  if (code === "ETIMEDOUT") throw hungCommand([command, ...words], timeout);
  return ran;
}

childProcess.spawnSync = spawnWithLimit as typeof spawnSync;
syncBuiltinESMExports();

/** Keeps a library's child process from writing to our standard error after we have exited. */
import type { ChildProcess, SpawnOptions } from "node:child_process";
import type { Socket } from "node:net";

/**
 * Calls `start`. A child that it spawns at once, with an inherited standard error, gets a pipe that we forward instead.
 *
 * esbuild needs this, and has no option for it. If we exit during a build, its process waits for our plugins, and then
 * prints a deadlock with its Go stack traces. An exit handler would not run for a signal or a thread.
 */
export function withForwardedErrors<Result>(start: () => Result): Result {
  const childProcess = process.getBuiltinModule("node:child_process");
  const { spawn } = childProcess;
  const forwarding = (command: string, words: readonly string[], options: SpawnOptions): ChildProcess => {
    const { stdio } = options;
    if (!Array.isArray(stdio) || stdio[2] !== "inherit") return spawn(command, words, options);
    const child = spawn(command, words, { ...options, stdio: stdio.with(2, "pipe") });
    const errors = child.stderr as Socket | null | undefined;
    errors?.on("data", (chunk: Buffer) => process.stderr.write(chunk)).unref();
    return child;
  };
  childProcess.spawn = forwarding as typeof spawn;
  try {
    return start();
  } finally {
    childProcess.spawn = spawn;
  }
}

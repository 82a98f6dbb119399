// @ts-check
/**
 * One run of a command: what it printed, and how long it and all that it started took.
 *
 * CPU time is that of the whole process tree, as the shell's `times` tells it: a process counts once it has ended and
 * its parent has waited for it. What nobody waits for (the bundler's process) is left out. Its unit on most systems is
 * 0.01 s. Each command has a process group of its own, so that an interrupt ends all of it.
 */
import { spawn } from "node:child_process";

/** The problem is not ours: told in one line, without a stack trace. */
export class BenchError extends Error {}

/** With this, the plain command is one search. It is no option, because older builds would refuse that. */
export const ONE_MODEL_ENVIRONMENT = { ...process.env, DSCHECK_ONE_MODEL: "1" };

/** Runs the command, keeps its exit code, and tells the CPU times on a stream that the command does not have. */
const TIMED = '"$@" 3>&-; code=$?; times >&3; exit $code';

/**
 * @typedef {{ code: number | null, output: string, wallSeconds: number, cpuSeconds: number }} MeasuredRun
 * @param {readonly string[]} command
 * @param {{ cwd: string, signal: AbortSignal, env?: NodeJS.ProcessEnv }} options aborting kills the command
 * @returns {Promise<MeasuredRun>}
 */
export function measuredRun(command, { cwd, signal, env = ONE_MODEL_ENVIRONMENT }) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const start = performance.now();
    const shell = spawn("sh", ["-c", TIMED, "sh", ...command], {
      cwd,
      env,
      detached: true,
      stdio: ["ignore", "pipe", "inherit", "pipe"],
    });
    const kill = () => process.kill(-(/** @type {number} */ (shell.pid)), "SIGKILL");
    signal.addEventListener("abort", kill);
    const [output, times] = [shell.stdio[1], shell.stdio[3]].map((stream) => {
      /** @type {Buffer[]} */
      const chunks = [];
      stream?.on("data", (chunk) => chunks.push(chunk));
      return () => Buffer.concat(chunks).toString();
    });
    shell.on("error", (error) => reject(new BenchError(`cannot run ${command.join(" ")}: ${error.message}`)));
    shell.on("close", (code) => {
      signal.removeEventListener("abort", kill);
      if (signal.aborted) return reject(signal.reason);
      const wallSeconds = (performance.now() - start) / 1000;
      resolve({ code, output: output(), wallSeconds, cpuSeconds: childrenSeconds(times()) });
    });
  });
}

/**
 * User and system time of the children in the output of `times`; its first line is about the shell itself.
 * @param {string} times
 */
export function childrenSeconds(times) {
  const parts = [...(times.split("\n")[1] ?? "").matchAll(/(\d+)m([\d.,]+)s/g)];
  if (parts.length !== 2) throw new BenchError(`the shell told no CPU times, but ${JSON.stringify(times)}`);
  return parts.reduce((sum, [, minutes, seconds]) => sum + 60 * +minutes + +seconds.replace(",", "."), 0);
}

/**
 * @param {unknown} error
 * @returns {error is Error}
 */
export function isBadCall(error) {
  if (error instanceof BenchError) return true;
  return error instanceof Error && "code" in error && String(error.code).startsWith("ERR_PARSE_ARGS");
}

// @ts-check
/** Runs one job of a row in a temporary directory, and tests its result. */
import { cp, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BenchError, measuredRun } from "../measured-run.js";
import { ProcessTimes } from "../process-times.js";

/** @typedef {{ size: number, cpuSeconds: number }} Timing */

const SAMPLE_MS = 100;

/**
 * Like `measuredRun`, but also counts the processes for which no parent waits, such as that of `check()` and Spark's
 * workers. Samples miss the last moments of a process, so both times are lower bounds, and the greater one counts.
 * @type {typeof measuredRun}
 */
async function sampledRun(command, options) {
  const times = new ProcessTimes();
  const timer = setInterval(() => times.sample(), SAMPLE_MS);
  const run = await measuredRun(command, options).finally(() => clearInterval(timer));
  // If a process and its parent end between two samples, the unseen time of a third one includes both again.
  const sampled = times.all().reduce((sum, { seconds, unseenSeconds }) => sum + seconds - unseenSeconds, 0);
  return { ...run, cpuSeconds: Math.max(run.cpuSeconds, sampled) };
}

/**
 * @param {readonly string[]} command
 * @param {string} problem
 * @param {string} output
 */
function failure(command, problem, output) {
  return new BenchError(`${command.join(" ")}\n${problem}. Its output ends with:\n${output.slice(-1500)}`);
}

/**
 * @param {readonly string[]} command
 * @param {import("../measured-run.js").MeasuredRun} run
 * @param {number} expected
 */
function expectCode(command, { code, output }, expected) {
  if (code !== expected) throw failure(command, `exited with ${code} instead of ${expected}`, output);
}

/**
 * @param {import("./rows.js").Row} row
 * @param {number} at 0 for the small job, and 1 for the large one
 * @param {AbortSignal} signal
 * @returns {Promise<Timing>}
 */
export async function runJob({ jobs, code = 0, result, sizes }, at, signal) {
  const { command, files = {}, before } = jobs[at];
  const cwd = await mkdtemp(join(tmpdir(), "dscheck-bench-"));
  const options = { cwd, signal, env: process.env };
  try {
    await cp(new URL("inputs", import.meta.url), cwd, { recursive: true });
    for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
    if (before !== undefined)
      expectCode(before.command, await measuredRun(before.command, options), before.code);
    const run = await sampledRun(command, options);
    expectCode(command, run, code);
    if (!result.test(run.output)) throw failure(command, `did not print ${result}`, run.output);
    const size = typeof sizes === "function" ? sizes(run.output) : sizes[at];
    if (!(size > 0)) throw failure(command, "did not print its size", run.output);
    return { size, cpuSeconds: run.cpuSeconds };
  } finally {
    await rm(cwd, { recursive: true });
  }
}

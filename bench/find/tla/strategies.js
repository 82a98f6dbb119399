// @ts-check
/**
 * Runs dscheck or TLC on a case of cases.js.
 *
 * For both tools, a step is a move of a walk to its next state; other successors do not count. TLC's walks may also
 * take stuttering steps, which count. The CPU time is that of the whole command. It includes start-up, the JIT compiler
 * and dscheck's sampled levels, whose states are no steps. A run that finds a bug gives no rate, because it ends early.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BenchError, measuredRun } from "../../measured-run.js";
import { countedSteps, writeCountedModel } from "./counted.js";
import { writeModel } from "./model.js";

/**
 * @typedef {import("./cases.js").TlaCase} TlaCase
 * @typedef {import("../../find.js").Run} Run
 * @typedef {{ checkouts: string, isRepaired: boolean, seconds: string, workers: string, signal: AbortSignal }} Setting
 */

/** TLC's default is 100 steps, and dscheck's 200. */
const DEPTH = "200";

/** TLC's exit code for a violated invariant. */
const VIOLATED = 12;

/** @type {(one: TlaCase, command: string[], setting: Setting) => ReturnType<typeof measuredRun>} */
async function runOn(one, command, setting) {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-find-"));
  try {
    writeModel(one, { ...setting, directory });
    writeCountedModel(directory);
    return await measuredRun(command, { cwd: directory, signal: setting.signal });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** @type {(tree: string, setting: Setting) => (one: TlaCase, seed: number) => Promise<Run>} */
export function simulateIn(tree, setting) {
  return async (one, seed) => {
    const command = [
      ...[process.execPath, join(tree, "bin/dscheck.js"), "Bench.tla", "--simulate", "--format", "json"],
      ...["--seed", String(seed), "--workers", setting.workers, "--max-seconds", setting.seconds],
    ];
    const { output, wallSeconds, cpuSeconds } = await runOn(one, command, setting);
    const { verdict, violations, simulation } = JSON.parse(output);
    const [first] = violations;
    return {
      seconds: wallSeconds,
      verdict,
      found: first ? { property: first.property, steps: first.trace.length - 1 } : null,
      ...(simulation && !first && { stepsPerCpuSecond: simulation.steps / cpuSeconds }),
    };
  };
}

/** @type {(setting: Setting) => (one: TlaCase, seed: number) => Promise<Run>} */
export function tlc(setting) {
  return tlcOn(setting, (one, command) => runOn(one, command, setting));
}

/**
 * TLA2TOOLS is TLC's class path.
 * @template {{ name: string, property?: string }} Case
 * @param {Pick<Setting, "seconds" | "workers">} setting
 * @param {(one: Case, command: string[]) => ReturnType<typeof measuredRun>} run Runs the command beside Counted.tla.
 * @returns {(one: Case, seed: number) => Promise<Run>}
 */
export function tlcOn(setting, run) {
  const tools = process.env.TLA2TOOLS;
  if (tools === undefined) throw new BenchError("--strategies tlc: set TLA2TOOLS to the path of TLC's jar");
  return async (one, seed) => {
    const command = [
      ...["java", "-XX:+UseParallelGC", `-Dtlc2.TLC.stopAfter=${setting.seconds}`, "-cp", tools, "tlc2.TLC"],
      ...["-simulate", "-depth", DEPTH, "-seed", String(seed), "-workers", setting.workers],
      ...["-deadlock", "-noGenerateSpecTE", "Counted.tla"],
    ];
    const { code, output, wallSeconds: seconds, cpuSeconds } = await run(one, command);
    if (code === VIOLATED) {
      const steps = Number([...output.matchAll(/^State (\d+):/gm)].at(-1)?.[1] ?? 1) - 1;
      return { seconds, verdict: "violated", found: { property: one.property ?? "Safety", steps } };
    }
    const steps = code === 0 ? countedSteps(output) : null;
    if (steps !== null)
      return { seconds, verdict: "nothing found", found: null, stepsPerCpuSecond: steps / cpuSeconds };
    // One error must not end a table that takes an hour.
    const reason = /^Error:.{0,800}/ms.exec(output)?.[0] ?? output.slice(-800);
    console.error(`${one.name}, seed ${seed}: TLC has exit code ${code}:\n${reason}`);
    return { seconds, verdict: "failed", found: null };
  };
}

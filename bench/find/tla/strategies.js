// @ts-check
/** Runs dscheck or TLC on a case of cases.js. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BenchError, measuredRun } from "../../measured-run.js";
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
      ...(simulation && { stepsPerCpuSecond: simulation.steps / cpuSeconds }),
    };
  };
}

/** TLA2TOOLS is TLC's class path. @type {(setting: Setting) => (one: TlaCase, seed: number) => Promise<Run>} */
export function tlc(setting) {
  const tools = process.env.TLA2TOOLS;
  if (tools === undefined) throw new BenchError("--strategies tlc: set TLA2TOOLS to the path of TLC's jar");
  return async (one, seed) => {
    const command = [
      ...["java", "-XX:+UseParallelGC", `-Dtlc2.TLC.stopAfter=${setting.seconds}`, "-cp", tools, "tlc2.TLC"],
      ...["-simulate", "-depth", DEPTH, "-seed", String(seed), "-workers", setting.workers],
      ...["-deadlock", "-noGenerateSpecTE", "Bench.tla"],
    ];
    const { code, output, wallSeconds, cpuSeconds } = await runOn(one, command, setting);
    if (code !== 0 && code !== VIOLATED)
      throw new BenchError(`${one.name}: TLC has exit code ${code}, and ends with:\n${output.slice(-800)}`);
    const steps = [...output.matchAll(/^State \d+:/gm)].length - 1;
    // TLC counts generated states too, but a walk takes only one of the successors that it generates.
    const [, walks, length] =
      [...output.matchAll(/(\d+) traces generated \(trace length: mean=(\d+)/g)].at(-1) ?? [];
    return {
      seconds: wallSeconds,
      verdict: code === VIOLATED ? "violated" : "nothing found",
      found: code === VIOLATED ? { property: one.property, steps } : null,
      ...(walks && { stepsPerCpuSecond: (Number(walks) * Number(length)) / cpuSeconds }),
    };
  };
}

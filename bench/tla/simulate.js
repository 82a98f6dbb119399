// @ts-check
/** Compares the speed of `-simulate`. A step is a generated state: both checkers test the invariants on each one. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "../measured-run.js";

/** The models of systems.tsv that run unless `--only` chooses others. The walks were tuned on the first three only. */
export const SIMULATED = ["etcd", "KRaft", "MongoDB", "Raft with joint consensus", "Ceph"];

export const SIMULATION_HEADING =
  "| model | TLC, steps a walk | dscheck | TLC, steps a CPU second | dscheck | dscheck ÷ TLC |";

const DSCHECK = fileURLToPath(new URL("../../bin/dscheck.js", import.meta.url));

/**
 * Prints a row, and returns its ratio. The steps a walk show whether both checkers take the same kind of walks.
 * @param {import("../tla-models.js").TlaModel} model
 * @param {{ tools: string, seconds: number, cwd: string, signal: AbortSignal }} setting
 */
export async function compareSimulations(model, { tools, seconds, ...where }) {
  const properties = [
    "-Dtlc2.tool.impl.Tool.cdot=true",
    `-Dtlc2.TLC.stopAfter=${seconds}`,
    ...(model.library ? [`-DTLA-Library=${model.library}`] : []),
  ];
  // Without -deadlock, TLC would stop at the first state whose successors all violate a constraint.
  const options = [
    "-simulate",
    "-seed",
    "1",
    "-workers",
    "1",
    "-deadlock",
    "-config",
    model.config,
    model.module,
  ];
  /** @param {string[]} command */
  const measured = async (command) =>
    ratesOf(
      model.name,
      await measuredRun(["env", ...(model.environment ?? []), ...command, ...options], where),
    );
  const java = ["java", "-XX:+UseSerialGC", ...properties, "-cp", tools, "tlc2.TLC"];
  const theirs = await measured([...java, "-noGenerateSpecTE", "-metadir", join(where.cwd, "states")]);
  const ours = await measured([process.execPath, DSCHECK, "tlc", ...properties]);
  const ratio = ours.perSecond / theirs.perSecond;
  const rates = [theirs.perWalk, ours.perWalk, theirs.perSecond, ours.perSecond];
  const cells = rates.map((rate) => Math.round(rate).toLocaleString("en-US"));
  console.log(`| ${[model.name, ...cells, ratio.toFixed(1)].join(" | ")} |`);
  return ratio;
}

/**
 * @param {string} name
 * @param {import("../measured-run.js").MeasuredRun} run
 */
function ratesOf(name, { code, output, cpuSeconds }) {
  const steps = Number(/^The number of states generated: (\d+)/m.exec(output)?.[1]);
  const walks = [...output.matchAll(/([\d,]+) (?:traces generated|random walk)/g)].at(-1)?.[1];
  if (code !== 0 || !(steps > 0) || walks === undefined)
    throw new BenchError(
      `${name}: a simulation has exit code ${code}, and ends with:\n${output.slice(-800)}`,
    );
  return { perSecond: steps / cpuSeconds, perWalk: steps / Number(walks.replaceAll(",", "")) };
}

// @ts-check
/**
 * Measures by the clock what a second worker gains, for any kind of check. The control runs two checks with one worker side
 * by side. They share only the machine, so no second worker can gain more than they do. Build first, and use an idle machine.
 *
 *   node bench/second-worker.js -- specs/raft.ts --nodes 5           one model
 *   node bench/second-worker.js --sizes -- specs/raft.ts --nodes 5   the plain command, with all its sizes
 *   node bench/second-worker.js --against DIRECTORY --runs 5 -- specs/zab.ts
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, isBadCall, measuredRun, ONE_MODEL_ENVIRONMENT } from "./measured-run.js";
import { median } from "./ratios.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** @typedef {{ wallSeconds: number, cpuSeconds: number }} Times */
/** @typedef {{ label: string, tree: string, workers: number, copies: number, runs: Times[] }} Series */

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

function readRequest() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      runs: { type: "string", default: "3" },
      sizes: { type: "boolean", default: false },
      against: { type: "string" },
    },
  });
  if (positionals.length === 0) throw new BenchError("name a check after --, such as -- specs/raft.ts");
  if (!/^[1-9]\d*$/.test(values.runs))
    throw new BenchError(`--runs takes a whole number, not "${values.runs}"`);
  const env = values.sizes ? process.env : ONE_MODEL_ENVIRONMENT;
  return { check: positionals, rounds: Number(values.runs), env, against: values.against };
}

/**
 * The first series is the one with which the others are compared.
 * @param {string | undefined} against
 * @returns {Series[]}
 */
function seriesFor(against) {
  const own = [
    { label: "1 worker", tree: ROOT, workers: 1, copies: 1 },
    { label: "2 workers", tree: ROOT, workers: 2, copies: 1 },
    { label: "control: 2 checks side by side", tree: ROOT, workers: 1, copies: 2 },
  ];
  const others =
    against === undefined
      ? []
      : [{ label: "the other clone, 2 workers", tree: against, workers: 2, copies: 1 }];
  return [...own, ...others].map((series) => ({ ...series, runs: [] }));
}

/**
 * Returns the times for each copy of the check, so two copies that take as long as one give half the wall time.
 * @param {Series} series
 * @param {ReturnType<typeof readRequest>} request
 * @returns {Promise<Times>}
 */
async function timesOf({ tree, workers, copies }, { check, env }) {
  const command = [process.execPath, "bin/dscheck.js", ...check, "--workers", `${workers}`, "--quiet"];
  const start = () => measuredRun(command, { cwd: tree, signal: interrupt.signal, env });
  const runs = await Promise.all(Array.from({ length: copies }, start));
  const failed = runs.find(({ code }) => code !== 0);
  if (failed !== undefined) throw new BenchError(`${check.join(" ")} exited with ${failed.code} in ${tree}`);
  return {
    wallSeconds: Math.max(...runs.map(({ wallSeconds }) => wallSeconds)) / copies,
    cpuSeconds: runs.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0) / copies,
  };
}

/** @param {readonly Series[]} all */
function tableOf(all) {
  const rows = all.map(({ label, runs }) => {
    const gains = runs.map(({ wallSeconds }, round) => all[0].runs[round].wallSeconds / wallSeconds);
    const seconds = [runs.map((run) => run.wallSeconds), runs.map((run) => run.cpuSeconds)].map(median);
    const ratios = [median(gains), Math.min(...gains), Math.max(...gains)];
    return [label, ...seconds.map((time) => time.toFixed(1)), ...ratios.map((gain) => gain.toFixed(2))];
  });
  return [["medians, for each check", "wall s", "CPU s", "gain", "min", "max"], ...rows]
    .map(([label, ...cells]) => label.padEnd(32) + cells.map((cell) => cell.padStart(8)).join(""))
    .join("\n");
}

try {
  const request = readRequest();
  const all = seriesFor(request.against);
  for (let round = 0; round < request.rounds; round++)
    // The order alternates, because a machine's speed varies.
    for (const series of round % 2 === 0 ? all : all.toReversed())
      series.runs.push(await timesOf(series, request));
  console.log(`${request.check.join(" ")}\n${tableOf(all)}`);
} catch (error) {
  if (!isBadCall(error)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

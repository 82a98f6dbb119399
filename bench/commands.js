// @ts-check
/**
 * Times every command and export on a small and on a larger input, and prints a Markdown table. It needs Linux, a build
 * and an idle machine. With another built clone, the two runs of a pair follow each other, in alternating order, because a
 * machine's speed varies.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { rowsOf } from "./commands/rows.js";
import { runJob } from "./commands/run-job.js";
import { BenchError, isBadCall } from "./measured-run.js";
import { median } from "./ratios.js";

/** @typedef {import("./commands/rows.js").Row} Row */
/** @typedef {import("./commands/run-job.js").Timing} Timing */

const USAGE = "usage: node bench/commands.js [--runs 1] [--against DIRECTORY] [PART OF A ROW'S NAME...]";
const ROOT = fileURLToPath(new URL("..", import.meta.url));
const COLUMNS = ["small", "large", "CPU s, small", "CPU s, large", "CPU ms per unit, large"];
const COLUMNS_OF_PAIRS = ["old/new, small", "old/new, large"];

const interrupt = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"])
  process.once(signal, () => interrupt.abort(new BenchError("interrupted")));

function readArguments() {
  const { values, positionals: filters } = parseArgs({
    options: { runs: { type: "string", default: "1" }, against: { type: "string" } },
    allowPositionals: true,
  });
  if (!/^[1-9]\d*$/.test(values.runs)) throw new BenchError(USAGE);
  const trees = (values.against === undefined ? [ROOT] : [ROOT, values.against]).map((tree) => resolve(tree));
  for (const tree of trees)
    if (!existsSync(join(tree, "dist"))) throw new BenchError(`${tree} has no dist; run npm ci there`);
  return { trees, filters, runCount: Number(values.runs) };
}

/**
 * Returns the selected rows, each in the version of every tree.
 * @param {readonly string[]} trees
 * @param {readonly string[]} filters
 */
function selectedRows(trees, filters) {
  const byTree = trees.map(rowsOf);
  const rows = byTree[0].map((_, at) => byTree.map((ofTree) => ofTree[at]));
  const unknown = filters.find((filter) => !rows.some(([{ name }]) => name.includes(filter)));
  if (unknown !== undefined) throw new BenchError(`no row has "${unknown}" in its name\n${USAGE}`);
  return rows.filter(([{ name }]) => filters.length === 0 || filters.some((filter) => name.includes(filter)));
}

/**
 * Returns the median timing of this tree and, if there is another tree, the median of the ratios within the pairs.
 * @param {readonly Row[]} versions
 * @param {number} job
 * @param {number} runCount
 */
async function timeJob(versions, job, runCount) {
  /** @type {Timing[][]} */
  const timings = versions.map(() => []);
  for (let run = 0; run < runCount; run++) {
    const order = [...versions.keys()];
    for (const tree of (run + job) % 2 === 0 ? order : order.reverse())
      timings[tree].push(await runJob(versions[tree], job, interrupt.signal));
  }
  const [own, ...others] = timings;
  return {
    size: own[0].size,
    cpuSeconds: median(own.map(({ cpuSeconds }) => cpuSeconds)),
    ratios: others.map((old) => median(old.map(({ cpuSeconds }, run) => cpuSeconds / own[run].cpuSeconds))),
  };
}

/**
 * @param {readonly Row[]} versions
 * @param {number} runCount
 */
async function figuresOf(versions, runCount) {
  const [{ needs }] = versions;
  if (needs !== undefined && spawnSync("sh", ["-c", 'command -v "$0"', needs]).status !== 0)
    return [`skipped: ${needs} is not in PATH`];
  const jobs = [await timeJob(versions, 0, runCount), await timeJob(versions, 1, runCount)];
  const milliseconds = (1000 * jobs[1].cpuSeconds) / jobs[1].size;
  return [
    ...jobs.map(({ size }) => size.toLocaleString("en")),
    ...jobs.map(({ cpuSeconds }) => cpuSeconds.toFixed(1)),
    milliseconds.toLocaleString("en", { maximumSignificantDigits: 2 }),
    ...jobs.flatMap(({ ratios }) => ratios.map((ratio) => ratio.toFixed(2))),
  ];
}

/** @param {readonly string[]} cells */
function printRow(cells) {
  console.log(`| ${cells.join(" | ")} |`);
}

/** @param {unknown} error */
function report(error) {
  if (!isBadCall(error)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

async function main() {
  const { trees, filters, runCount } = readArguments();
  const rows = selectedRows(trees, filters);
  const columns = trees.length === 1 ? COLUMNS : [...COLUMNS, ...COLUMNS_OF_PAIRS];
  printRow(["command or export", "input", "unit", ...columns]);
  console.log(`|---|---|---|${"--:|".repeat(columns.length)}`);
  for (const versions of rows) {
    interrupt.signal.throwIfAborted();
    const [{ name, input, unit }] = versions;
    const figures = await figuresOf(versions, runCount).catch(report);
    printRow([name, input, unit, ...columns.map((_, at) => (figures ?? ["FAILED"])[at] ?? "")]);
  }
}

await main().catch(report);

// @ts-check
/**
 * Measures what a second worker gains: node bench/workers.js [ROUNDS [SPEC OPTIONS...]]. Build first, and use an idle
 * machine. Each round runs a check with one worker, with two workers, and twice at the same time with one worker each.
 * The two independent searches share nothing but the machine, so they show what the machine allows.
 */
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";
import { median } from "./ratios.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const RAFT = ["specs/raft.ts", "--nodes", "5"];

/** @typedef {{ label: string, searches: number, workers: number }} Setup */
/** @typedef {{ wallSeconds: number, cpuSeconds: number, counts: string[] }} Measured `cpuSeconds` is for one search */

/** @type {readonly Setup[]} */
const SETUPS = [
  { label: "one worker", searches: 1, workers: 1 },
  { label: "two workers", searches: 1, workers: 2 },
  { label: "two searches", searches: 2, workers: 1 },
];

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/**
 * @param {readonly string[]} check
 * @param {number} workers
 */
async function search(check, workers) {
  const words = ["bin/dscheck.js", ...check, "--types", "off", "--workers", String(workers)];
  const run = await measuredRun([process.execPath, ...words], { cwd: ROOT, signal: interrupt.signal });
  if (run.code !== 0) throw new BenchError(`${words.join(" ")} exited with ${run.code}`);
  const counts = /^States +(.*)$/m.exec(run.output)?.[1];
  if (counts === undefined) throw new BenchError(`${words.join(" ")} printed no counts`);
  return { ...run, counts };
}

/**
 * @param {readonly string[]} check
 * @param {Setup} setup
 * @returns {Promise<Measured>}
 */
async function measure(check, { searches, workers }) {
  const runs = await Promise.all(Array.from({ length: searches }, () => search(check, workers)));
  return {
    wallSeconds: Math.max(...runs.map((run) => run.wallSeconds)),
    cpuSeconds: median(runs.map((run) => run.cpuSeconds)),
    counts: runs.map((run) => run.counts),
  };
}

/** @param {readonly string[]} cells */
const line = ([label, ...cells]) => label.padEnd(14) + cells.map((cell) => cell.padStart(9)).join("");

/** @param {readonly Measured[][]} rounds each in the order of SETUPS */
function printTable(rounds) {
  console.log(line(["", "wall s", "CPU s", "speed", "min", "max"]));
  for (const [at, { label, searches }] of SETUPS.entries()) {
    const speeds = rounds.map((round) => (searches * round[0].wallSeconds) / round[at].wallSeconds);
    const numbers = [
      median(rounds.map((round) => round[at].wallSeconds)),
      median(rounds.map((round) => round[at].cpuSeconds)),
      median(speeds),
      Math.min(...speeds),
      Math.max(...speeds),
    ];
    console.log(line([label, ...numbers.map((number) => number.toFixed(2))]));
  }
  console.log("CPU s: for one search. Speed: searches per second, relative to one worker in the same round.");
}

try {
  const [count = "3", ...given] = process.argv.slice(2);
  if (!/^[1-9]\d*$/.test(count))
    throw new BenchError("usage: node bench/workers.js [ROUNDS [SPEC OPTIONS...]]");
  const check = given.length > 0 ? given : RAFT;
  /** @type {Measured[][]} */
  const rounds = Array.from({ length: Number(count) }, () => []);
  // The order rotates, because a machine's speed varies.
  for (const [first, round] of rounds.entries())
    for (const step of SETUPS.keys()) {
      const at = (first + step) % SETUPS.length;
      round[at] = await measure(check, SETUPS[at]);
    }
  const counts = [...new Set(rounds.flat().flatMap((measured) => measured.counts))];
  if (counts.length > 1) throw new BenchError(`the counts differ: ${counts.join(" against ")}`);
  console.log(`${check.join(" ")}: ${counts[0]}`);
  printTable(rounds);
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

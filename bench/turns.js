// @ts-check
/**
 * Measures what the turns of the search by paths cost a search of sets that ends: node bench/turns.js TREE [PATTERN]. TREE is a
 * built checkout without these turns, such as commit 8335206e. PATTERN selects rows by their arguments. Build this tree first.
 */
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** The greatest ratio of the CPU times that a row may have. */
const RATIO_MAX = 1.3;

/** A row's ratio is the median of these pairs of runs. */
const PAIR_COUNT = 3;

/** Each check ends with 5,000 to 150,000 sets. */
const ROWS = [
  "bench/paths/wide.ts",
  "bench/paths/wide.ts --nodes 2 --set values=80",
  "bench/paths/wide.ts --nodes 8 --set values=3",
  "examples/paper/raft-thesis.ts --nodes 2 --set requests=1 --set changes=1",
  "examples/paper/raft-thesis.ts --nodes 2 --set requests=1 --set changes=0",
  "examples/paper/zab.ts --set maxEpoch=1",
  "examples/paper/zab.ts --nodes 2 --set maxEpoch=3 --set requests=3",
  "examples/paper/vr.ts --set maxView=1 --set requests=3",
];

const COMMON = "--reduce --no-deadlock --types off --workers 1 --format json".split(" ");

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/** @typedef {{ cpuSeconds: number, sets: number, methods: string }} Measured */

/** Both trees check the spec of this one. @type {(tree: string, row: string) => Promise<Measured>} */
async function measure(tree, row) {
  const command = [process.execPath, join(tree, "bin/dscheck.js"), ...row.split(" "), ...COMMON];
  const { output, cpuSeconds } = await measuredRun(command, { cwd: ROOT, signal: interrupt.signal });
  const { error, reduce, attempts } = JSON.parse(output);
  if (error !== null) throw new BenchError(`dscheck ${row} failed in ${tree}: ${error.message}`);
  const methods = attempts.map((/** @type {{ method: string }} */ { method }) => method).join(", ");
  return { cpuSeconds, sets: reduce.sets.stored, methods };
}

/** Returns the pair with the median ratio. @param {string} other @param {string} row */
async function medianPair(other, row) {
  const pairs = [];
  for (let count = 0; count < PAIR_COUNT; count++) {
    const without = await measure(other, row);
    const withTurns = await measure(ROOT, row);
    pairs.push({ without, withTurns, ratio: withTurns.cpuSeconds / without.cpuSeconds });
  }
  return pairs.sort((a, b) => a.ratio - b.ratio)[PAIR_COUNT >> 1];
}

/** @type {(label: string, measured: Measured) => void} */
function print(label, { cpuSeconds, sets, methods }) {
  console.log(
    `  ${label.padEnd(12)}${cpuSeconds.toFixed(1)} s, ${sets.toLocaleString("en-US")} sets; ${methods}`,
  );
}

try {
  const [other, pattern = ""] = process.argv.slice(2);
  if (other === undefined) throw new BenchError("usage: node bench/turns.js TREE [PATTERN]");
  const rows = ROWS.filter((row) => row.includes(pattern));
  if (rows.length === 0) throw new BenchError(`no row matches; the rows are: ${ROWS.join("; ")}`);
  for (const row of rows) {
    console.log(row);
    const { without, withTurns, ratio } = await medianPair(resolve(other), row);
    print("other tree", without);
    print("this tree", withTurns);
    console.log(`  ratio ${ratio.toFixed(2)}: ${ratio <= RATIO_MAX ? "met" : "MISSED"}`);
    if (ratio > RATIO_MAX) process.exitCode = 1;
  }
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

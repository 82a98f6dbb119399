// @ts-check
/**
 * Compares the CPU time of three small checks with that in another built tree: node bench/start.js DIRECTORY [PAIRS].
 * The checks print text, as for a user, because only a text report has the advice after a pass. The two runs of a pair follow
 * each other, in alternating order, because a machine's speed varies. Then it compares the wall time of a second
 * `check()` in one process.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";
import { median } from "./ratios.js";

/** @typedef {{ readonly spec: string, readonly exitCode: number }} Check */

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** @type {readonly Check[]} */
const CHECKS = [
  { spec: "examples/tla/Lock.tla", exitCode: 12 },
  { spec: "specs/first/lock-service.ts", exitCode: 13 },
  { spec: "specs/zab.ts", exitCode: 0 },
];

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/**
 * @param {Check} check
 * @param {string} tree
 */
async function cpuSeconds({ spec, exitCode }, tree) {
  const command = [process.execPath, "bin/dscheck.js", spec, "--workers", "1", "--quiet"];
  const run = await measuredRun(command, { cwd: tree, signal: interrupt.signal });
  if (run.code !== exitCode) throw new BenchError(`${spec} exited with ${run.code} in ${tree}`);
  return run.cpuSeconds;
}

/**
 * @param {Check} check
 * @param {string} tree
 */
async function secondsOfSecondCall({ spec }, tree) {
  const program = `import { check } from "dscheck";
    await check(process.argv[1]);
    const began = performance.now();
    await check(process.argv[1]);
    console.log((performance.now() - began) / 1000);`;
  const command = [process.execPath, "--input-type=module", "--eval", program, spec];
  const run = await measuredRun(command, { cwd: tree, signal: interrupt.signal });
  if (run.code !== 0) throw new BenchError(`check("${spec}") failed in ${tree}`);
  return Number(run.output);
}

const MEASURES = [
  { title: "CPU seconds of the command", seconds: cpuSeconds },
  { title: "seconds of a second check()", seconds: secondsOfSecondCall },
];

/**
 * @param {Check} check
 * @param {(typeof MEASURES)[number]} measure
 * @param {string} other
 * @param {number} pairCount
 */
async function compare(check, { title, seconds }, other, pairCount) {
  const pairs = [];
  for (let at = 0; at < pairCount; at++)
    if (at % 2 === 0) pairs.push({ old: await seconds(check, other), now: await seconds(check, ROOT) });
    else pairs.push({ now: await seconds(check, ROOT), old: await seconds(check, other) });
  console.log(`${check.spec}, ${title}: median and range of ${pairCount} pairs`);
  console.log(`  other tree               ${summary(pairs.map(({ old }) => old))}`);
  console.log(`  this tree                ${summary(pairs.map(({ now }) => now))}`);
  console.log(`  this divided by other    ${summary(pairs.map(({ old, now }) => now / old))}`);
}

/** @param {number[]} values */
function summary(values) {
  return `${median(values).toFixed(2)} (${Math.min(...values).toFixed(2)} to ${Math.max(...values).toFixed(2)})`;
}

try {
  const [other, pairs = "10"] = process.argv.slice(2);
  if (other === undefined || !/^[1-9]\d*$/.test(pairs))
    throw new BenchError("usage: node bench/start.js DIRECTORY [PAIRS]");
  if (!existsSync(join(other, "dist")))
    throw new BenchError(`${other} has no dist; name a clone of dscheck, and run npm ci there`);
  for (const measure of MEASURES)
    for (const check of CHECKS) await compare(check, measure, other, Number(pairs));
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

// @ts-check
/**
 * Measures the time that the type check adds: node bench/types.js [PAIRS]. Build first, and use an idle machine.
 * The two runs of a pair follow each other, in alternating order, because a machine's speed varies.
 */
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";
import { median } from "./ratios.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const CHECKS = [
  ["specs/first/lock-service.ts", "--set", "fencing=true"],
  ["specs/raft.ts", "--nodes", "2"],
];

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/**
 * @param {readonly string[]} check
 * @param {"error" | "off"} mode with "error", a missing compiler fails instead of looking fast
 */
async function timed(check, mode) {
  const words = ["bin/dscheck.js", ...check, "--types", mode];
  const run = await measuredRun([process.execPath, ...words], { cwd: ROOT, signal: interrupt.signal });
  if (run.code !== 0) throw new BenchError(`${words.join(" ")} exited with ${run.code}`);
  return run;
}

/**
 * @param {readonly string[]} check
 * @param {number} pairCount
 */
async function compare(check, pairCount) {
  // This run fills the file cache.
  await timed(check, "error");
  const pairs = [];
  for (let at = 0; at < pairCount; at++)
    if (at % 2 === 0) pairs.push({ off: await timed(check, "off"), on: await timed(check, "error") });
    else pairs.push({ on: await timed(check, "error"), off: await timed(check, "off") });
  console.log(check.join(" "));
  for (const time of /** @type {const} */ (["wallSeconds", "cpuSeconds"])) {
    const without = median(pairs.map(({ off }) => off[time])).toFixed(2);
    const added = pairs.map(({ on, off }) => on[time] - off[time]);
    const range = `${Math.min(...added).toFixed(2)} to ${Math.max(...added).toFixed(2)}`;
    console.log(
      `  ${time.padEnd(12)} without ${without}, added ${median(added).toFixed(2)} (median; ${range})`,
    );
  }
}

try {
  const pairCount = Number(process.argv[2] ?? 10);
  if (!Number.isInteger(pairCount) || pairCount < 1)
    throw new BenchError("usage: node bench/types.js [PAIRS]");
  for (const check of CHECKS) await compare(check, pairCount);
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

// @ts-check
/**
 * Measures what more workers gain, also for more workers than this machine has cores. Build first, and use an idle Linux
 * machine.
 *
 *   node bench/workers.js                                       Raft with five nodes, and 1, 2 and 8 workers
 *   node bench/workers.js --workers 1,4 --runs 5 -- specs/zab.ts --nodes 5
 *   node bench/workers.js --against DIRECTORY                   in pairs with another built clone
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, isBadCall } from "./measured-run.js";
import { loggedCheck } from "./workers/logged-check.js";
import { pairsTable, secondsTable } from "./workers/tables.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const RAFT = ["specs/raft.ts", "--nodes", "5"];

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/** @param {string} text */
function countOf(text) {
  if (!/^[1-9]\d*$/.test(text))
    throw new BenchError(`--runs and --workers take whole numbers, not "${text}"`);
  return Number(text);
}

function readRequest() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      runs: { type: "string", default: "3" },
      workers: { type: "string", default: "1,2,8" },
      against: { type: "string" },
    },
  });
  const { against } = values;
  if (process.platform !== "linux")
    throw new BenchError("the CPU time of a thread can be read only on Linux");
  if (against !== undefined && !existsSync(join(against, "dist")))
    throw new BenchError(`--against ${against}: this is not a built clone; run npm ci there`);
  return {
    check: positionals.length > 0 ? positionals : RAFT,
    rounds: countOf(values.runs),
    workerCounts: values.workers.split(",").map(countOf),
    against,
  };
}

/** @param {ReturnType<typeof readRequest>} request */
async function measure({ check, rounds, workerCounts, against }) {
  /** @type {import("./workers/tables.js").Series[]} */
  const all = workerCounts.map((workers) => ({ workers, runs: [], others: [] }));
  const turns = all.flatMap(({ workers, runs, others }) => [
    { workers, tree: ROOT, results: runs },
    ...(against === undefined ? [] : [{ workers, tree: against, results: others }]),
  ]);
  for (let round = 0; round < rounds; round++) {
    for (const { workers, tree, results } of turns)
      results.push(await loggedCheck(tree, [...check, "--workers", `${workers}`], interrupt.signal));
    // The order alternates, because a machine's speed varies.
    turns.reverse();
  }
  return all;
}

try {
  const request = readRequest();
  const all = await measure(request);
  const counts = [
    ...new Set(all.flatMap(({ runs, others }) => [...runs, ...others].map((run) => run.counts))),
  ];
  if (counts.length > 1) throw new BenchError(`the counts differ: ${counts.join(" against ")}`);
  const pairs = request.against === undefined ? [] : all.map(pairsTable);
  console.log([`${request.check.join(" ")}: ${counts[0]}`, secondsTable(all), ...pairs].join("\n\n"));
  console.log("\nThe path is an estimate of the wall time with a free core for every thread.");
} catch (error) {
  if (!isBadCall(error)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

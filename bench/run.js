/**
 * Benchmarks: whole runs of the command, each in a process of its own, repeated, in a fixed order.
 *
 *   npm run bench                      every case, 3 runs each
 *   npm run bench -- --runs 5 --only raft-standard
 *   npm run bench -- --workers 1,2,4
 *   npm run bench -- --against main    this tree's times against those of another revision (against.js)
 *   npm run bench -- --peers           the same models in TLC, Spin, Rumur and Stateright (peers/peers.js)
 *   npm run bench -- --collections     protocols with one Map and one Set, against the same with a network (collections/)
 *   npm run bench -- --scale           one model with 1, 10 and 100 million states (scale.js)
 *
 * Prints, for each case and worker count, generated and distinct states a second (best run, mean and standard
 * deviation), bytes a state in the store, and peak resident memory. For cases marked `ceiling`, independent
 * one-worker runs side by side tell what that many workers could reach at most on this machine.
 * The models have no randomness; a run differs from the next only in time.
 */
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { compareWith } from "./against.js";
import { compareForms } from "./collections/pairs.js";
import { BenchError, ONE_MODEL_ENVIRONMENT } from "./measured-run.js";
import { compareWithPeers } from "./peers/peers.js";
import { measureScale } from "./scale.js";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const BINARY = fileURLToPath(new URL("../bin/dscheck.js", import.meta.url));
const SPECS = new URL("../specs/", import.meta.url);

const CASES = [
  { name: "raft-standard", spec: "classic/raft-standard.ts", options: [], ceiling: true },
  {
    name: "raft-standard, no symmetry",
    spec: "classic/raft-standard.ts",
    options: ["--no-symmetry", "--max-states", "12000000"],
  },
  { name: "raft, 3 nodes", spec: "raft.ts", options: ["--nodes", "3"] },
  { name: "raft, 5 nodes, 1 request", spec: "raft.ts", options: ["--nodes", "5", "--set", "requests=1"] },
  {
    name: "two-phase commit, 9 resource managers, no symmetry",
    spec: "classic/two-phase-commit.ts",
    options: ["--nodes", "9", "--no-symmetry"],
  },
  {
    name: "simplified Paxos, no symmetry",
    spec: "classic/simplified-paxos.ts",
    options: ["--no-symmetry", "--set", "maxBallot=2"],
  },
];

/** Runs the command once; its JSON document. */
function run(spec, options, workers) {
  return new Promise((resolve, reject) => {
    const file = fileURLToPath(new URL(spec, SPECS));
    const child = spawn(
      process.execPath,
      [
        BINARY,
        file,
        ...options,
        "--no-deadlock",
        "--workers",
        String(workers),
        "--format",
        "json",
        "--quiet",
      ],
      { stdio: ["ignore", "pipe", "inherit"], env: ONE_MODEL_ENVIRONMENT },
    );
    let text = "";
    child.stdout.on("data", (chunk) => {
      text += chunk;
    });
    child.on("error", reject);
    child.on("close", () => resolve(JSON.parse(text)));
  });
}

const rate = (document, count) => document.states[count] / document.time.searchSeconds;
const mean = (numbers) => numbers.reduce((sum, n) => sum + n, 0) / numbers.length;
const deviation = (numbers) => Math.sqrt(mean(numbers.map((n) => (n - mean(numbers)) ** 2)));
const thousands = (n) => `${Math.round(n / 1000).toLocaleString("en")}k`;

function report(label, documents) {
  const generated = documents.map((document) => rate(document, "generated"));
  const distinct = documents.map((document) => rate(document, "distinct"));
  const [first] = documents;
  console.log(
    [
      label.padEnd(12),
      `${first.states.distinct.toLocaleString("en")} distinct`.padStart(22),
      `${Math.min(...documents.map((d) => d.time.searchSeconds)).toFixed(1)} s`.padStart(9),
      `generated/s best ${thousands(Math.max(...generated))}, mean ${thousands(mean(generated))} ± ${thousands(deviation(generated))}`,
      `distinct/s best ${thousands(Math.max(...distinct))}`,
      `${first.memory.bytesPerState.toFixed(1)} B/state`,
      `peak ${Math.round(first.memory.peakBytes / 2 ** 20)} MiB`,
    ].join("  "),
  );
}

async function measureCases(runs, only, workerCounts) {
  for (const { name, spec, options, ceiling } of CASES) {
    if (!name.startsWith(only)) continue;
    console.log(`\n${name}`);
    for (const workers of new Set(workerCounts)) {
      const documents = [];
      for (let n = 0; n < runs; n++) documents.push(await run(spec, options, workers));
      report(`${workers} worker${workers === 1 ? "" : "s"}`, documents);
      if (!ceiling || workers === 1) continue;
      const together = [];
      for (let n = 0; n < runs; n++)
        together.push(await Promise.all(Array.from({ length: workers }, () => run(spec, options, 1))));
      const sums = together.map((documents) =>
        documents.reduce((sum, document) => sum + rate(document, "generated"), 0),
      );
      const best = Math.max(...documents.map((document) => rate(document, "generated")));
      console.log(
        `  ceiling: ${workers} one-worker runs side by side reach ${thousands(Math.max(...sums))} generated/s together (mean ${thousands(mean(sums))}); ${workers} workers reach ${(best / Math.max(...sums)).toFixed(2)} of it`,
      );
    }
  }
}

const AGAINST_ONLY = ["quick", "old", "new"];

/** The options that mean nothing in a mode. */
const IDLE_IN = {
  peers: ["against", "scale", "workers", "old", "new"],
  collections: ["against", "peers", "scale", "old", "new"],
  scale: ["against", "only", "old", "new"],
};

async function main() {
  const { values: given } = parseArgs({
    options: {
      runs: { type: "string", default: "3" },
      only: { type: "string", default: "" },
      workers: { type: "string" },
      against: { type: "string" },
      peers: { type: "boolean" },
      collections: { type: "boolean" },
      scale: { type: "boolean" },
      quick: { type: "boolean" },
      old: { type: "string" },
      new: { type: "string" },
    },
  });
  const count = (text) => {
    if (!/^[1-9]\d*$/.test(text))
      throw new BenchError(`${text} is no count; --runs and --workers take whole numbers`);
    return Number(text);
  };
  const runs = count(given.runs);
  const workers = given.workers?.split(",").map(count);
  for (const [mode, names] of Object.entries(IDLE_IN)) {
    const idle = names.find((name) => given[mode] && given[name]);
    if (idle !== undefined) throw new BenchError(`--${idle} has no effect with --${mode}`);
  }
  if (given.against === undefined && !given.peers && !given.scale && !given.collections) {
    const idle = AGAINST_ONLY.find((name) => given[name] !== undefined);
    if (idle !== undefined) throw new BenchError(`--${idle} has no effect without --against`);
    return measureCases(runs, given.only, workers ?? [1, availableParallelism()]);
  }
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => interrupt.abort(new BenchError(`ended by ${signal}`)));
  const words = (text) => text?.split(/\s+/).filter(Boolean) ?? [];
  const more = { old: words(given.old), new: words(given.new) };
  const options = { runs, only: given.only, workers: workers ?? [2, 1], quick: given.quick === true, more };
  if (given.peers) return compareWithPeers(ROOT, options, interrupt.signal);
  if (given.collections) return compareForms(ROOT, { ...options, workers: workers ?? [1] }, interrupt.signal);
  if (given.scale) {
    const counts = workers ?? [1, 2, 16].filter((count) => count <= availableParallelism());
    return measureScale(ROOT, { ...options, workers: counts }, interrupt.signal);
  }
  return compareWith(ROOT, given.against, options, interrupt.signal);
}

try {
  await main();
} catch (error) {
  if (!(error instanceof BenchError) && !error.code?.startsWith("ERR_PARSE_ARGS")) throw error;
  console.error(`bench: ${error.message}`);
  process.exitCode = 1;
}

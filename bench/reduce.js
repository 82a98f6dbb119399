// @ts-check
/**
 * Measures `--reduce`: node bench/reduce.js [PATTERN]. Build first. PATTERN selects rows by their names. Each check has
 * one worker and the audit. All rows together take one to two hours.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";
import { argumentsOf, CHECKS_BY_PATHS } from "./paths/checks.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

const GUARANTEES = [
  "ElectionSafety",
  "LeaderAppendOnly",
  "LogMatching",
  "LeaderCompleteness",
  "StateMachineSafety",
];
const RAFT = "specs/raft.ts --only guarantees";
const FIVE = `${RAFT} --nodes 5`;
const PAPER = `specs/raft.ts --nodes 5 --set maxElections=4 ${GUARANTEES.map((name) => `--property ${name}`).join(" ")}`;
const ENDLESS = "--set maxElections=any --faults restart=any";
const AS_WRITTEN = "examples/paper/raft.ts --set maxTerm=any --faults restart=any";
const STAR = "specs/plain/zab-star.ts";

/** @type {(nodes: number, requests: number, epochs: number) => string} */
const star = (nodes, requests, epochs) =>
  `${STAR} --nodes ${nodes} --set requests=${requests} --set maxEpoch=${epochs}`;

/** The seeded bugs of zab-star.ts, with the options that they need. */
const STAR_BUGS = [
  "epoch-not-later",
  "promise-not-kept",
  "equal-epoch-counted --set election=free",
  "own-history",
  "history-by-epoch-alone",
  "history-by-zxid-alone",
  "longest-history",
  "commit-as-acknowledged",
  "proposals-to-synced",
  "commit-without-quorum",
  "accepted-epoch-not-persisted",
  "current-epoch-not-persisted",
  "last-transaction-not-persisted",
];

/** For the rows that show how far a larger model gets. They may end without a verdict. */
const CUT_OFF = "--max-seconds 600";

/**
 * @typedef {{ verdict: string, stored: number, cpuSeconds: number, mebibytes: number, method: string }} Measured
 * @typedef {{ text: string, isMet: (reduced: Measured, ordinary: Measured) => boolean }} Target
 * @typedef {Pick<import("./paths/checks.js").Check, "name" | "words" | "variant"> & { isCompared?: true, target?: Target }} Row
 * With `isCompared`, the ordinary search runs too.
 */

/** @type {(factor: number) => Target} */
const fewerItems = (factor) => ({
  text: `${factor} times fewer items`,
  isMet: (reduced, ordinary) =>
    reduced.verdict === ordinary.verdict && factor * reduced.stored <= ordinary.stored,
});

/** @type {(verdict: string) => Target} */
const inTime = (verdict) => ({
  text: `${verdict} in 15 minutes and 8 GiB`,
  isMet: (reduced) => reduced.verdict === verdict && reduced.cpuSeconds <= 15 * 60,
});

/** @type {(verdict: string, seconds: number, gibibytes?: number) => Target} */
const inSeconds = (verdict, seconds, gibibytes = 2) => ({
  text: `${verdict} in ${seconds} CPU seconds and ${gibibytes} GiB`,
  isMet: (reduced) =>
    reduced.verdict === verdict && reduced.cpuSeconds <= seconds && reduced.mebibytes <= 1024 * gibibytes,
});

/** @type {readonly Row[]} */
const ROWS = [
  // The lemmas of raft.ts switch the rounds off.
  { name: "raft, no rounds", words: "specs/raft.ts --nodes 5", isCompared: true, target: fewerItems(40) },
  { name: "raft, 2 elections", words: FIVE, isCompared: true },
  {
    name: "raft, 3 elections",
    words: `${FIVE} --set maxElections=3`,
    isCompared: true,
    target: {
      text: "a fifth of the time",
      isMet: (reduced, ordinary) =>
        reduced.verdict === ordinary.verdict && 5 * reduced.cpuSeconds <= ordinary.cpuSeconds,
    },
  },
  { name: "paper, 4 elections", words: PAPER, target: inTime("holds-within") },
  { name: "figure 8", words: `${PAPER} --set bug=commit-old-term`, target: inTime("violated") },
  { name: "zab", words: "specs/zab.ts --nodes 5", isCompared: true, target: fewerItems(5) },
  { name: "raft, restart", words: `${FIVE} --faults restart=1` },
  { name: "raft, 7 servers", words: `${RAFT} --nodes 7 --set requests=1` },
  { name: "paxos", words: "specs/plain/paxos.ts --nodes 5 --set ballots=3" },
  {
    name: "any restarts, raft",
    words: `${FIVE} --set maxElections=4 --faults restart=any`,
    target: inSeconds("holds-within", 360),
  },
  {
    name: "any restarts, paper",
    words: "specs/raft.ts --nodes 5 --set maxElections=3 --faults restart=any --only guarantees",
  },
  {
    name: "any restarts, 3 requests",
    words: `${FIVE} --set requests=3 --faults restart=any`,
  },
  {
    name: "any restarts, 7 servers",
    words: `${RAFT} --nodes 7 --set requests=1 --faults restart=any`,
  },
  {
    name: "any elections, raft",
    words: `${FIVE} ${ENDLESS}`,
    target: inSeconds("holds-within", 60, 0.6),
  },
  ...[2, 3, 4].map((requests) => ({
    name: `any elections, 3 servers, ${requests} requests`,
    words: `${RAFT} --set requests=${requests} ${ENDLESS} ${CUT_OFF}`,
  })),
  { name: "any elections, 7 servers", words: `${RAFT} --nodes 7 --set requests=1 ${ENDLESS}` },
  { name: "any elections, paxos", words: "specs/plain/paxos.ts --set ballots=any" },
  { name: "as written, 3 servers", words: AS_WRITTEN, target: inSeconds("holds-within", 60) },
  {
    name: "as written, 5 servers",
    words: `${AS_WRITTEN} --nodes 5 --set requests=1`,
    target: inSeconds("holds-within", 60),
  },
  { name: "as written, figure 8", words: `${AS_WRITTEN} --set bug=true`, target: inSeconds("violated", 60) },
  { name: "zab-star, 4 epochs", words: star(5, 2, 4), target: inSeconds("holds-within", 60) },
  {
    name: "zab-star, free election",
    words: `${star(5, 2, 4)} --set election=free`,
    target: inSeconds("holds-within", 100),
  },
  ...STAR_BUGS.map((bug) => ({
    name: `zab-star, bug ${bug}`,
    words: `${star(5, 2, 3)} --set bug=${bug}`,
    target: inSeconds("violated", 20),
  })),
  { name: "zab-star, 3 requests", words: `${star(5, 3, 3)} ${CUT_OFF}` },
  { name: "zab-star, 3 requests, 4 epochs", words: `${star(5, 3, 4)} ${CUT_OFF}` },
  { name: "zab-star, 7 servers", words: `${star(7, 2, 3)} ${CUT_OFF}` },
  ...CHECKS_BY_PATHS.map((check) => ({
    ...check,
    name: `paths, ${check.name}`,
    target: inTime(check.verdict),
  })),
];

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

const COMMON = "--no-deadlock --types off --workers 1 --max-memory 8GiB --format json".split(" ");

/** @type {(words: readonly string[]) => Promise<Measured>} */
async function measure(words) {
  const run = await measuredRun([process.execPath, "bin/dscheck.js", ...words, ...COMMON], {
    cwd: ROOT,
    signal: interrupt.signal,
  });
  const { verdict, error, states, reduce, memory, attempts } = JSON.parse(run.output);
  if (error !== null) throw new BenchError(`dscheck ${words.join(" ")} failed: ${error.message}`);
  return {
    verdict,
    stored: reduce?.sets?.stored ?? states.distinct,
    cpuSeconds: run.cpuSeconds,
    mebibytes: memory.peakBytes / 2 ** 20,
    method: attempts.at(-1).method,
  };
}

/** @type {(label: string, measured: Measured) => void} */
function print(label, { verdict, stored, cpuSeconds, mebibytes }) {
  const cells = [
    verdict,
    stored.toLocaleString("en-US"),
    `${cpuSeconds.toFixed(1)} s`,
    `${mebibytes.toFixed(0)} MiB`,
  ];
  console.log(`  ${label.padEnd(16)}${cells.map((cell) => cell.padStart(14)).join("")}`);
}

const directory = mkdtempSync(join(tmpdir(), "dscheck-bench-"));
try {
  const rows = ROWS.filter(({ name }) => name.includes(process.argv[2] ?? ""));
  if (rows.length === 0)
    throw new BenchError(`no row matches; the rows are: ${ROWS.map(({ name }) => name).join("; ")}`);
  for (const row of rows) {
    const { name, isCompared, target } = row;
    const words = argumentsOf(row, directory);
    console.log(name);
    const reduced = await measure([...words, "--reduce"]);
    print(reduced.method, reduced);
    const ordinary = isCompared ? await measure(words) : reduced;
    if (isCompared) print("states", ordinary);
    if (target === undefined) continue;
    const isMet = target.isMet(reduced, ordinary);
    console.log(`  target: ${target.text}: ${isMet ? "met" : "MISSED"}`);
    if (!isMet) process.exitCode = 1;
  }
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  rmSync(directory, { recursive: true, force: true });
}

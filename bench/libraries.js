// @ts-check
/**
 * Measures how soon `dscheck raft-library --simulate` finds the bugs of real libraries. Build first.
 *
 *   node bench/libraries.js [--only REGEXP] [--seeds 5] [--seconds 120] [--workers 2] [--output DIRECTORY] [--list]
 *
 * The directory keeps the report of each run, and the scenario of each violation. Times include the start of the drivers,
 * shrinking and confirmation. The exit code is 1 if a bug is found with fewer than 80 % of the seeds, or if a run reports
 * a failure that its row does not expect.
 *
 *   node bench/libraries.js --findings [--against REVISION] [the same options]
 *
 * This runs the plain `raft-library --simulate --continue` on five libraries, and counts the findings of docs/real-code/FINDINGS.md
 * that it reports. `--against` gives another revision the same drivers and time. The exit code is 1 if this tree reports
 * fewer than 18 of the 26 findings, or one of them more than twice in a run. It also runs two releases of ZooKeeper, dragonboat and two old
 * versions, which do not count towards these targets.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { FURTHER_LIBRARIES, LIBRARIES, titleOf } from "./findings/catalogue.js";
import { measureFindings } from "./findings/findings.js";
import { allRows } from "./libraries/rows.js";
import { BenchError, measuredRun } from "./measured-run.js";
import { withRevision } from "./revision.js";

/**
 * @typedef {import("./libraries/rows.js").Row} Row
 * @typedef {{ seconds: number, walkSteps: number, failure: string | null, traceSteps: number | null }} Run
 */

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const FOUND_SHARE_MIN = 0.8;

const { values: options } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    seeds: { type: "string", default: "5" },
    seconds: { type: "string", default: "120" },
    workers: { type: "string", default: "2" },
    output: { type: "string", default: join(ROOT, "node_modules/.cache/dscheck-libraries") },
    findings: { type: "boolean" },
    against: { type: "string" },
    list: { type: "boolean" },
  },
});
const interrupt = new AbortController();
process.on("SIGINT", () => interrupt.abort());

/** @type {(row: Row, driver: string, seed: number) => Promise<Run>} */
async function run({ name, words = [] }, driver, seed) {
  const stem = resolve(options.output, `${name.replace(/[^\w.]+/g, "-")}-seed-${seed}`);
  rmSync(`${stem}.yaml`, { force: true });
  const command = [
    ...[process.execPath, "bin/dscheck.js", "raft-library", "--set", `driver=${driver}`, ...words],
    ...["--simulate", "--seed", String(seed), "--workers", options.workers, "--max-seconds", options.seconds],
    ...["--format", "json", "--report", `scenario=${stem}.yaml`],
  ];
  const { output, wallSeconds } = await measuredRun(command, { cwd: ROOT, signal: interrupt.signal });
  writeFileSync(`${stem}.json`, output);
  const { violations, simulation, error } = JSON.parse(output);
  const first = violations?.[0];
  const unconfirmed = simulation?.unconfirmed && `unconfirmed ${simulation.unconfirmed}`;
  return {
    seconds: wallSeconds,
    walkSteps: simulation?.steps ?? 0,
    failure: first?.property ?? error?.message ?? unconfirmed ?? null,
    traceSteps: first?.steps ?? null,
  };
}

/** Prints the line of a row, and returns whether the runs are as expected. @type {(row: Row, runs: Run[]) => boolean} */
function report({ name, fails }, runs) {
  const failures = runs.flatMap(({ failure }) => failure ?? []);
  const foundCount = failures.filter((failure) => fails.includes(failure)).length;
  const isExpected =
    foundCount === failures.length && (fails.length === 0 || foundCount >= FOUND_SHARE_MIN * runs.length);
  /** @param {"seconds" | "walkSteps"} field */
  const total = (field) => runs.reduce((sum, one) => sum + one[field], 0);
  const cells = [
    name,
    `${failures.length}/${runs.length}${isExpected ? "" : " UNEXPECTED"}`,
    runs.map(({ failure, seconds }) => (failure === null ? "-" : seconds.toFixed(0))).join(", "),
    [...new Set(failures)].join(", ") || "-",
    runs.map(({ traceSteps }) => traceSteps ?? "-").join(", "),
    (total("walkSteps") / total("seconds")).toFixed(0),
  ];
  console.log(`| ${cells.join(" | ")} |`);
  return isExpected;
}

/** @param {Row[]} rows */
async function printTable(rows) {
  mkdirSync(options.output, { recursive: true });
  console.log("| row | failed runs | seconds to the bug | failure | steps of the trace | steps a second |");
  console.log(`|${"---|".repeat(6)}`);
  for (const row of rows) {
    const driver = await row.driver();
    const runs = [];
    for (let seed = 1; seed <= Number(options.seeds); seed++) runs.push(await run(row, driver, seed));
    if (!report(row, runs)) process.exitCode = 1;
  }
  console.log(`\nReports and scenarios are in ${options.output}`);
}

/** @template One @param {One[]} all @param {(one: One) => string} nameOf */
function selected(all, nameOf) {
  const some = all.filter((one) => new RegExp(options.only).test(nameOf(one)));
  if (some.length === 0) throw new BenchError(`--only: no row matches "${options.only}"; see --list`);
  return some;
}

async function countFindings() {
  const libraries = selected([...LIBRARIES, ...FURTHER_LIBRARIES], titleOf);
  if (options.list) return console.log(libraries.map(titleOf).join("\n"));
  const { against, seconds, workers, output } = options;
  const settings = { seeds: Number(options.seeds), seconds, workers, output, signal: interrupt.signal };
  /** @param {import("./findings/findings.js").Tree[]} others */
  const measure = (...others) =>
    measureFindings([{ label: "this tree", directory: ROOT }, ...others], libraries, settings);
  const isMet = await (against === undefined
    ? measure()
    : withRevision(ROOT, against, interrupt.signal, (directory) => measure({ label: against, directory })));
  if (!isMet) process.exitCode = 1;
}

async function timeBugs() {
  if (options.against !== undefined) throw new BenchError("--against needs --findings");
  const rows = selected(await allRows(), ({ name }) => name);
  if (options.list) for (const { name, words = [] } of rows) console.log([name, ...words].join(" "));
  else await printTable(rows);
}

try {
  if (!/^[1-9]\d*$/.test(options.seeds))
    throw new BenchError(`--seeds: ${options.seeds} is not a positive integer`);
  await (options.findings ? countFindings() : timeBugs());
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

// @ts-check
/** The mode `--findings` of bench/libraries.js: how many of the listed findings the plain command reports. */
import { mkdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { buildDriver } from "../../dist/cli/bugs/driver-build.js";
import { measuredRun } from "../measured-run.js";
import { idOf, idsOf, LIBRARIES, titleOf } from "./catalogue.js";

/**
 * @typedef {import("./catalogue.js").Library} Library
 * @typedef {import("./catalogue.js").Report} Report
 * @typedef {{ label: string, directory: string }} Tree
 * @typedef {{ seeds: number, seconds: string, workers: string, output: string, signal: AbortSignal }} Settings
 * @typedef {{ ids: (string | null)[], reports: Report[], stepsPerCpuSecond: number, wallSeconds: number }} Run one id for each report
 */

/** The targets: the sum of the libraries' medians of distinct findings, and the reports for one finding in any run. */
const DISTINCT_MIN = 18;
const REPORTS_MAX = 2;

/** @param {number[]} values */
function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

/**
 * @typedef {{ property: string, message: string, trace: { action: string | null }[] }} Violation
 * @typedef {{ name: string, violation: Violation, status?: string, seconds?: number }} Finding
 * @param {{ findings?: Finding[], violations?: Violation[] }} report
 * @returns {Report[]}
 */
function reportsIn({ findings, violations = [] }) {
  /** @type {Finding[]} */
  const all = findings ?? violations.map((violation) => ({ name: violation.property, violation }));
  return all.map(({ name, status, seconds = null, violation: { property, message, trace } }) => {
    const actions = trace.slice(1).map(({ action }) => String(action).split("(")[0]);
    return { name, property, message, actions, harmSeconds: status === "warning" ? null : seconds };
  });
}

/** @type {(tree: Tree, library: Library, seed: number, settings: Settings) => Promise<Run>} */
async function run({ label, directory }, library, seed, { seconds, workers, output, signal }) {
  const driver = buildDriver(library.name, library.version).command;
  const command = [
    ...[process.execPath, "bin/dscheck.js", ...(library.words ?? ["raft-library"])],
    ...["--set", `driver=${driver}`, "--simulate", "--continue"],
    ...["--seed", String(seed), "--workers", workers, "--max-seconds", seconds, "--format", "json"],
  ];
  const measured = await measuredRun(command, { cwd: directory, signal });
  const title = `${label} ${titleOf(library)} seed ${seed}`;
  writeFileSync(resolve(output, `${title.replace(/[^\w.]+/g, "-")}.json`), measured.output);
  const report = JSON.parse(measured.output);
  const reports = reportsIn(report);
  const ids = reports.map((one) => idOf(library, one));
  console.error(`${title}${report.error ? `, which ended with an error: ${report.error.message}` : ""}`);
  for (const [at, { name, actions }] of reports.entries())
    console.error(`  ${ids[at] ?? "unlisted"}: ${name}, ${actions.length} steps`);
  const stepsPerCpuSecond = (report.simulation?.steps ?? 0) / measured.cpuSeconds;
  return { ids, reports, stepsPerCpuSecond, wallSeconds: measured.wallSeconds };
}

/** Returns the number of runs that report a finding, and the time to its first harm in each. @type {(id: string, runs: Run[]) => string} */
function findingText(id, runs) {
  const times = runs.map(({ ids, reports }) => {
    const seconds = reports.flatMap(({ harmSeconds }, at) => (ids[at] === id ? (harmSeconds ?? []) : []));
    return seconds.length === 0 ? "-" : Math.min(...seconds).toFixed(0);
  });
  return `${id}: ${runs.filter(({ ids }) => ids.includes(id)).length} (${times.join(" ")})`;
}

/** Prints the line of a library. @type {(tree: Tree, library: Library, runs: Run[]) => { distinct: number, reports: number }} */
function printRow({ label }, library, runs) {
  const all = idsOf(library).sort();
  const counts = runs.map(({ ids }) => all.map((id) => ids.filter((one) => one === id).length));
  const distinct = counts.map((ofRun) => ofRun.filter((count) => count > 0).length);
  const reports = Math.max(...counts.flat());
  const cells = [
    label,
    titleOf(library),
    `${median(distinct)} of ${all.length} (${distinct.join(", ")})`,
    all.map((id) => findingText(id, runs)).join(", "),
    reports,
    runs.map(({ ids }) => ids.filter((id) => id === null).length).join(", "),
    median(runs.map(({ stepsPerCpuSecond }) => stepsPerCpuSecond)).toFixed(0),
    median(runs.map(({ wallSeconds }) => wallSeconds)).toFixed(0),
  ];
  console.log(`| ${cells.join(" | ")} |`);
  return { distinct: median(distinct), reports };
}

/**
 * The trees take turns for each seed. Returns whether the first tree meets the targets; that on distinct findings
 * applies only to all of LIBRARIES.
 * @type {(trees: Tree[], libraries: Library[], settings: Settings) => Promise<boolean>}
 */
export async function measureFindings(trees, libraries, settings) {
  mkdirSync(settings.output, { recursive: true });
  const titles = [
    "tree",
    "library",
    "distinct findings: median (each seed)",
    "seeds that show each (seconds to its harm)",
  ];
  const further = ["most reports for one", "unlisted reports", "steps per CPU second", "wall seconds"];
  console.log(`| ${[...titles, ...further].join(" | ")} |\n|${"---|".repeat(8)}`);
  const totals = trees.map(() => ({ distinct: 0, reports: 0 }));
  for (const library of libraries) {
    /** @type {Run[][]} */
    const runs = trees.map(() => []);
    for (let seed = 1; seed <= settings.seeds; seed++)
      for (const [at, tree] of trees.entries()) runs[at].push(await run(tree, library, seed, settings));
    for (const [at, tree] of trees.entries()) {
      const { distinct, reports } = printRow(tree, library, runs[at]);
      if (!LIBRARIES.includes(library)) continue;
      totals[at] = {
        distinct: totals[at].distinct + distinct,
        reports: Math.max(totals[at].reports, reports),
      };
    }
  }
  const counted = libraries.filter((library) => LIBRARIES.includes(library));
  if (counted.length === 0) return true;
  const count = counted.flatMap(idsOf).length;
  console.log();
  for (const [at, { distinct, reports }] of totals.entries())
    console.log(
      `${trees[at].label}: ${distinct} of ${count} findings, and at most ${reports} reports for one`,
    );
  return (
    totals[0].reports <= REPORTS_MAX &&
    (counted.length < LIBRARIES.length || totals[0].distinct >= DISTINCT_MIN)
  );
}

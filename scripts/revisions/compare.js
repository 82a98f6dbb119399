// @ts-check
/** Runs a check with the last release and with this tree. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { reportOf } from "../../bench/recorded-reports.js";
import { differencesIn } from "../../bench/report-differences.js";
import { install } from "../../test/support/install.mjs";

/** @typedef {{ released: string, present: string }} Trees the directories of two built trees */

/** The fields of a report that a stored search must get right. The others have wording, notes and measurements. */
const RESULTS = [
  "verdict",
  "model",
  "symmetry",
  "states",
  "levels",
  "bounds",
  "properties",
  "reached",
  "coverage",
];

/**
 * Returns a line for each result that differs.
 * @param {readonly string[]} words
 * @param {Trees} trees
 * @param {AbortSignal} signal
 */
export async function differencesOf(words, { released, present }, signal) {
  // The audit and the type check take much of the time, and `dscheck suite` and `npm run types` have them.
  // A doubt that fails the check would replace the verdict of its search.
  const quick = [
    ...words,
    "--types",
    "off",
    "--no-strict",
    ...(words.includes("--audit") ? [] : ["--no-audit"]),
  ];
  const reports = [released, present].map((tree) => reportOf(tree, quick, signal));
  const [old, now] = /** @type {Record<string, unknown>[]} */ (await Promise.all(reports));
  return resultDifferences(old, now);
}

/**
 * @param {Record<string, unknown>} old
 * @param {Record<string, unknown>} now
 */
export function resultDifferences(old, now) {
  const failed = [old, now].find((report) => !report.states || (report.error && !isInDoubt(report)));
  if (failed !== undefined) return [`the check failed: ${JSON.stringify(failed.error ?? failed.output)}`];
  return [
    ...RESULTS.flatMap((name) => differencesIn(storedIn(old, now)[name], storedIn(now, now)[name], name)),
    ...differencesIn(tracedSteps(old), tracedSteps(now), "traces"),
  ];
}

/**
 * A doubt sets the report's `error`, but changes no result of the search.
 * @param {Record<string, unknown>} report
 */
function isInDoubt({ conclusion }) {
  return /** @type {{ kind: string } | undefined} */ (conclusion)?.kind === "in-doubt";
}

/**
 * Returns a report without the limits of `m.limit` in `now`, and with the verdict that it has without them. A stored search does
 * not have these limits: the report adds them.
 * @param {Record<string, unknown>} report
 * @param {Record<string, unknown>} now
 * @returns {Record<string, unknown>}
 */
function storedIn(report, now) {
  const boundsOf = (/** @type {Record<string, unknown>} */ { bounds = [] }) =>
    /** @type {{ name: string, hit: boolean, isDeclared?: true }[]} */ (bounds);
  const declared = boundsOf(now).flatMap(({ name, isDeclared }) => (isDeclared ? name : []));
  if (declared.length === 0) return report;
  const bounds = boundsOf(report).filter(({ name }) => !declared.includes(name));
  const isUnbounded = report.verdict === "holds-within" && !bounds.some(({ hit }) => hit);
  return { ...report, bounds, verdict: isUnbounded ? "holds" : report.verdict };
}

/**
 * The steps of a trace reveal a renamed field or value, which changes no count.
 * @param {Record<string, unknown>} report
 */
function tracedSteps(report) {
  const violations = /** @type {{ trace: Record<string, unknown>[] }[]} */ (report.violations);
  return violations.map(({ trace }) => trace.map(({ action, changed }) => ({ action, changed })));
}

/**
 * Stores the start of a search in a project with the release, upgrades the project, and returns whether a correction
 * restarts the search. Its results may then differ.
 * @param {readonly string[]} words
 * @param {Trees} trees
 */
export function isCorrected([spec, ...options], trees) {
  const project = realpathSync(mkdtempSync(join(tmpdir(), "dscheck-revisions-")));
  const [checkpoint, packages] = [join(project, "stored"), join(project, "node_modules")];
  const runWith = (/** @type {string} */ tree, /** @type {string[]} */ words) => {
    rmSync(packages, { recursive: true, force: true });
    const command = [install(tree, project), ...words, "--max-states", "1"];
    const env = { ...process.env, DSCHECK_TYPES: "off" };
    return spawnSync(process.execPath, command, { cwd: tree, env, encoding: "utf8" }).stderr;
  };
  try {
    runWith(trees.released, [join(packages, "dscheck", spec), ...options, "--checkpoint", checkpoint]);
    return runWith(trees.present, ["resume", checkpoint]).includes("may be affected by later corrections");
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}

// @ts-check
/**
 * Measures whether the marked steps of a counterexample include the step that was wrong. The table shows the analysis
 * that needs no repaired spec. The lines below it count the bugs for which the comparison with that spec names a step.
 *
 *   node bench/causes.js                  all bugs that have a repaired spec; needs `npm run build`
 *   node bench/causes.js --only zab       the bugs whose name matches this regular expression
 *   node bench/causes.js --cache DIR      saves each trace in DIR, and does not search for it again
 *   node bench/causes.js --verbose        also prints a line and the sentences for each bug
 *
 * A step is wrong if the repaired spec, started in the step's source state, cannot take the same step to the same next
 * state. This test does not use the analysis of causes. The traces come from the built command, and the analysis runs
 * from src, so a change to the ranking needs no new build or search.
 *
 * The ranking was tuned on the set "tuned", and on dqlite's lost truncation. The exit code is 1 if the seeded bugs miss a limit (HITS_MIN,
 * MARKED_MAX).
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { ONE_MODEL_ENVIRONMENT } from "./measured-run.js";

/** @typedef {import("./cause-subjects.ts").Subject} Subject */
/** @typedef {import("./cause-scores.ts").Score} Score */
/** @typedef {typeof import("./cause-subjects.ts") & typeof import("./cause-scores.ts")} Sources */
/** @typedef {{ name: string, step: number | undefined, wrong: readonly number[] | null }} Compared */

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const SECONDS_MAX = 10;
const HITS_MIN = 0.9;
const MARKED_MAX = 0.5;

/**
 * Bundles the TypeScript half of this program with src and specs, and imports it.
 * @param {string} directory
 * @returns {Promise<Sources>}
 */
async function loadSources(directory) {
  const outfile = join(directory, "sources.mjs");
  const contents = 'export * from "./cause-subjects.ts"; export * from "./cause-scores.ts";';
  await build({
    stdin: { contents, resolveDir: join(ROOT, "bench") },
    alias: { dscheck: join(ROOT, "bench/cause-api.ts") },
    bundle: true,
    format: "esm",
    platform: "node",
    keepNames: true,
    logLevel: "error",
    outfile,
  });
  return import(pathToFileURL(outfile).href);
}

/**
 * Returns the first violation of a subject, or null if the search finds none in time.
 * @param {Subject} subject
 * @param {string} cache
 * @returns {import("../src/report/formats/json.ts").ReportedViolation | null}
 */
function violationOf({ spec, parameters, properties }, cache) {
  const words = [
    `specs/${spec}`,
    ...Object.entries(parameters).flatMap(([name, value]) => ["--set", `${name}=${value}`]),
    ...properties.flatMap((name) => ["--property", name]),
  ];
  const file = join(cache, `${createHash("sha256").update(words.join(" ")).digest("hex").slice(0, 16)}.json`);
  if (!existsSync(file)) {
    const options =
      `--workers 1 --no-audit --max-seconds ${SECONDS_MAX} --format json --full-states --quiet`.split(" ");
    const { stdout } = spawnSync(process.execPath, ["bin/dscheck.js", ...words, ...options], {
      cwd: ROOT,
      env: ONE_MODEL_ENVIRONMENT,
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    });
    const { error, violations } = JSON.parse(stdout);
    if (violations.length === 0 && error !== null) throw new Error(`${words.join(" ")}: ${error.message}`);
    writeFileSync(file, JSON.stringify(violations[0] ?? null));
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

/**
 * Returns the share of bugs in which a wrong step is among the chosen steps, and the mean share of chosen steps.
 * @param {readonly Score[]} scores
 * @param {"before" | "marked" | "named" | "latest"} chosen
 */
function rates(scores, chosen) {
  const hits = scores.filter((score) => score.wrong.some((step) => score[chosen].includes(step))).length;
  const shares = scores.reduce((sum, score) => sum + score[chosen].length / score.steps, 0);
  return { hits: hits / scores.length, share: shares / scores.length };
}

/**
 * @param {string} title
 * @param {readonly Score[]} scores
 */
function printRow(title, scores) {
  if (scores.length === 0) return;
  const percent = (/** @type {number} */ share) => `${Math.round(100 * share)} %`.padStart(6);
  const cells = /** @type {const} */ (["before", "marked", "named", "latest"]).map((chosen) => {
    const { hits, share } = rates(scores, chosen);
    return `  ${percent(hits)}${percent(share)}`;
  });
  console.log(`${title.padEnd(30)}${String(scores.length).padStart(4)}${cells.join("")}`);
}

/** @param {readonly (Subject & Score)[]} scores */
function printTable(scores) {
  console.log(`
hit: a wrong step is among the chosen steps. steps: the mean share of a trace's steps that are chosen.
last writes: the last writers of what the property read, and the faults that mattered. marked: the main causes.
named: the steps in the sentences. latest: as many steps as are marked, taken from the end of the trace.

${" ".repeat(34)}   last writes        marked         named        latest
${" ".repeat(30)}bugs${"     hit steps".repeat(4)}`);
  for (const set of new Set(scores.map(({ set }) => set))) {
    const own = scores.filter((score) => score.set === set);
    printRow(set, own);
    for (const family of new Set(own.map(({ family }) => family)))
      printRow(
        `  ${family}`,
        own.filter((score) => score.family === family),
      );
  }
  printRow("all seeded", scores.filter(isSeeded));
  printRow("all", scores);
}

/** @param {readonly Compared[]} all */
function printCompared(all) {
  const unnamed = all.filter(({ step }) => step === undefined);
  const disputed = all.filter(({ step, wrong }) => step !== undefined && wrong?.includes(step) === false);
  const names = (/** @type {Compared[]} */ some) =>
    `(${some.length}): ${some.map(({ name }) => name).join("; ")}`;
  console.log(`
The comparison with the repaired spec names a step for ${all.length - unnamed.length} of ${all.length} bugs.
no step is named ${names(unnamed)}
the named step is not among the wrong steps ${names(disputed)}`);
}

/** @param {Subject} subject */
function isSeeded({ set }) {
  return set !== "held out: published";
}

/** @param {string} directory */
async function main(directory) {
  const { values: given } = parseArgs({
    options: {
      only: { type: "string", default: "" },
      cache: { type: "string", default: directory },
      verbose: { type: "boolean", default: false },
    },
  });
  mkdirSync(given.cache, { recursive: true });
  const { subjects, scoreOf, namedDifference } = await loadSources(directory);
  /** @type {(Subject & Score)[]} */
  const scores = [];
  /** @type {Map<string, string[]>} */
  const excluded = new Map();
  /** @type {Compared[]} */
  const compared = [];
  for (const subject of await subjects()) {
    if (!new RegExp(given.only).test(`${subject.set} ${subject.name}`)) continue;
    const violation = subject.seconds > SECONDS_MAX ? null : violationOf(subject, given.cache);
    const score = violation === null ? `takes over ${SECONDS_MAX} s` : await scoreOf(subject, violation);
    // A search for a lasso switches `m.ignore` off, so this script cannot replay its trace.
    if (violation !== null && violation.kind !== "temporal") {
      const named = await namedDifference(subject, violation);
      compared.push({
        name: subject.name,
        step: named?.step,
        wrong: typeof score === "string" ? null : score.wrong,
      });
      if (given.verbose && named !== null) console.log(`diff ${subject.name}: ${named.text}`);
    }
    if (typeof score === "string") {
      excluded.set(score, [...(excluded.get(score) ?? []), subject.name]);
      continue;
    }
    scores.push({ ...subject, ...score });
    const { steps, wrong, marked, story } = score;
    const isHit = wrong.some((step) => marked.includes(step));
    if (given.verbose || !isHit)
      console.log(
        `${isHit ? "hit " : "MISS"} ${subject.name}: ${steps} steps, wrong ${wrong}, marked ${marked}`,
      );
    if (given.verbose) console.log(`     ${story.join(" ")}`);
  }
  printTable(scores);
  printCompared(compared);
  for (const [reason, names] of excluded)
    console.log(`\nexcluded, ${reason} (${names.length}): ${names.join("; ")}`);
  const { hits, share } = rates(scores.filter(isSeeded), "marked");
  return hits < HITS_MIN || share > MARKED_MAX ? 1 : 0;
}

const directory = mkdtempSync(join(tmpdir(), "dscheck-causes-"));
try {
  process.exitCode = await main(directory);
} finally {
  rmSync(directory, { recursive: true, force: true });
}

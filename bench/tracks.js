// @ts-check
/**
 * Measures what each row of src/walks/finder/shares.ts finds among the safety bugs of bench/find.
 *
 *   node bench/tracks.js [--hard] [--only REGEXP] [--seeds 3] [--work 800000] [--without REGEXP] [--rerun REGEXP]
 *
 * The bug finder runs alone, until its first failure or for `--work` steps. If a row that `--rerun` matches has found the
 * failure, the finder runs again without that row. The default matches all searches. `--without` leaves rows out of all
 * runs. All figures are counts, so they are the same on every machine. `--hard` takes the bugs that need more work.
 *
 * A run *needs* a row if the others miss the bug with twice the work. Some rows are needed only elsewhere: `five nodes: pairs`
 * for the hard bug raft-kept-match, `fewer budgets` for the hard team-drop-log, `five nodes: cuts` to find raft-blind-3 with
 * any seed, and `exact` for the coverage in the report.
 *
 * A new or deleted row gives the walks other seeds, and they find some deep bugs only with a lucky one. So compare the rows
 * of one run, and not the totals of two versions.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { CASES, HARD } from "./find/tracks/cases.js";

/**
 * @typedef {import("./find/tracks/cases.js").Case} Case
 * @typedef {import("./find/tracks/race.ts").Win} Win
 * @typedef {{ bug: Case, rows: string[], first: Win | null, rerun?: Win | null }} Run
 */

const ROOT = fileURLToPath(new URL("..", import.meta.url));
/** The bundles import packages, so they must lie in the tree. */
const DIRECTORY = join(ROOT, `node_modules/.cache/dscheck-tracks-${process.pid}`);

const { values: options } = parseArgs({
  options: {
    hard: { type: "boolean", default: false },
    only: { type: "string", default: "" },
    seeds: { type: "string", default: "3" },
    work: { type: "string", default: "800000" },
    without: { type: "string", default: "^$" },
    rerun: { type: "string", default: "^(?!.*walks)" },
  },
});
const WORK_MAX = Number(options.work);

/** A rerun gets twice the work of the first run, but at least this much. */
const RERUN_WORK_MIN = 100_000;

/**
 * Returns a module with `Races`, and with the spec of each bug in `specs`. One bundle gives both the same classes.
 * @param {Case[]} bugs
 * @returns {Promise<typeof import("./find/tracks/race.ts") & { specs: import("dscheck").Spec[] }>}
 */
async function load(bugs) {
  mkdirSync(DIRECTORY, { recursive: true });
  const imports = bugs.map(({ spec }, at) => {
    const path = "path" in spec ? spec.path : join(DIRECTORY, `${at}.ts`);
    if ("text" in spec) writeFileSync(path, spec.text);
    return `import spec${at} from ${JSON.stringify(path)};`;
  });
  const contents = [
    ...imports,
    `export const specs = [${bugs.map((_, at) => `spec${at}`)}];`,
    'export { Races } from "./bench/find/tracks/race.ts";',
  ].join("\n");
  const outfile = join(DIRECTORY, "bundle.mjs");
  await build({
    stdin: { contents, resolveDir: ROOT },
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    alias: { dscheck: join(ROOT, "src/index.ts") },
  });
  return import(pathToFileURL(outfile).href).finally(() => rmSync(DIRECTORY, { recursive: true }));
}

/** @type {(bug: Case, races: import("./find/tracks/race.ts").Races, seed: number) => Run} */
function runOf(bug, races, seed) {
  const rows = races.rows(seed).filter((row) => !new RegExp(options.without).test(row));
  const run = { bug, rows, first: races.run(seed, rows, WORK_MAX) };
  if (run.first === null || !new RegExp(options.rerun).test(run.first.row)) return run;
  const workMax = Math.min(WORK_MAX, Math.max(RERUN_WORK_MIN, 2 * run.first.work));
  const others = rows.filter((row) => row !== run.first?.row);
  return { ...run, rerun: races.run(seed, others, workMax) };
}

/** @param {Run} run */
function cellOf({ first, rerun }) {
  /** @param {Win | null} win */
  const inWords = (win) => (win === null ? "missed" : `${win.row} ${win.work} (${win.failure})`);
  return rerun === undefined ? inWords(first) : `${inWords(first)}; else ${inWords(rerun)}`;
}

/** @param {Run[]} runs */
function printRows(runs) {
  const rows = new Set(runs.flatMap((run) => run.rows));
  console.log("\n| row | first in runs | of bugs | runs that need it |");
  console.log("|---|--:|--:|--:|");
  for (const row of rows) {
    const won = runs.filter(({ first }) => first?.row === row);
    const needing = new RegExp(options.rerun).test(row)
      ? won.filter(({ rerun }) => rerun === null).length
      : "";
    console.log(`| ${[row, won.length, new Set(won.map(({ bug }) => bug)).size, needing].join(" | ")} |`);
  }
  console.log(`\nFound in ${runs.filter(({ first }) => first !== null).length} of ${runs.length} runs.`);
}

const bugs = CASES.filter(
  ({ name }) => HARD.includes(name) === options.hard && new RegExp(options.only).test(name),
);
const seeds = Array.from({ length: Number(options.seeds) }, (_, at) => at + 1);
const { Races, specs } = await load(bugs);
console.log(`| bug (* held out) | ${seeds.map((seed) => `seed ${seed}`).join(" | ")} |`);
console.log(`|---|${"---|".repeat(seeds.length)}`);
const runs = bugs.flatMap((bug, at) => {
  const races = new Races(specs[at], bug.question);
  const ofBug = seeds.map((seed) => runOf(bug, races, seed));
  console.log(`| ${bug.name}${bug.isHeldOut ? " *" : ""} | ${ofBug.map(cellOf).join(" | ")} |`);
  return ofBug;
});
printRows(runs);

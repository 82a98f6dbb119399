// @ts-check
/**
 * Lets the stored searches of earlier releases continue after a change of the code in `specs`.
 *
 *   npm run revisions                     builds the last release in a temporary work tree
 *   npm run revisions -- --built DIR      uses a checkout in which that release is built
 *   npm run revisions -- --all            also compares the checks that only combine the settings of others
 *   npm run revisions -- --list           only prints the checks that it would compare
 *
 * Both trees run the checks that import unrecorded code. A file is recorded if all its checks agree, or restart because
 * of a correction. The exit code is 1 if a file stays unrecorded, and 2 after a bad call.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, isBadCall } from "../bench/measured-run.js";
import { withRevision } from "../bench/revision.js";
import { checksOf } from "./revisions/checks.js";
import { differencesOf, isCorrected } from "./revisions/compare.js";
import { checksToCompare, covering, objectionTo } from "./revisions/decide.js";
import { specFilesOf, writeTable } from "./revisions/table.js";

/** @typedef {import("./revisions/decide.js").Check} Check */

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const LAST_RELEASE = "3e762ee39";

/** @param {string} directory */
function builtRelease(directory) {
  const { status } = spawnSync("git", [
    "-C",
    directory,
    "diff",
    "--quiet",
    LAST_RELEASE,
    "--",
    "specs",
    "src",
  ]);
  if (status === 0 && existsSync(join(directory, "dist/index.js"))) return resolve(directory);
  throw new BenchError(
    `--built ${directory} is not an unchanged, built checkout of ${LAST_RELEASE}; omit the option to build one`,
  );
}

/**
 * @param {readonly Check[]} checks
 * @param {import("./revisions/compare.js").Trees} trees
 * @param {AbortSignal} signal
 */
async function compare(checks, trees, signal) {
  /** @type {{ agreeing: Check[], differing: Check[] }} */
  const compared = { agreeing: [], differing: [] };
  for (const [at, check] of checks.entries()) {
    console.log(`${at + 1} of ${checks.length}: ${check.words.join(" ")}`);
    const differences = await differencesOf(check.words, trees, signal);
    const isRestarted = differences.length > 0 && isCorrected(check.words, trees);
    if (isRestarted) console.log("  differs, but a correction restarts this search");
    if (differences.length === 0 || isRestarted) compared.agreeing.push(check);
    else {
      compared.differing.push(check);
      for (const line of differences) console.log(`  ${line}`);
    }
  }
  return compared;
}

/**
 * @param {readonly import("./revisions/decide.js").SpecFile[]} files
 * @param {{ agreeing: readonly Check[], differing: readonly Check[] }} compared
 */
function record(files, compared) {
  const rows = files.flatMap((specFile) => {
    const { file, present, row } = specFile;
    const objection = objectionTo(specFile, compared);
    if (objection === null) {
      if (row?.code !== present.code) console.log(`recorded specs/${file}`);
      return { file, ...present, released: row?.released ?? [] };
    }
    console.log(`did not record specs/${file}, because ${objection}`);
    process.exitCode = 1;
    return row ?? [];
  });
  writeTable(rows);
  console.log("wrote src/check/stored-searches/upgrade/revised-files.ts; the next build uses it");
}

async function main() {
  const { values: given } = parseArgs({
    options: { built: { type: "string" }, all: { type: "boolean" }, list: { type: "boolean" } },
  });
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => interrupt.abort(new BenchError(`ended by ${signal}`)));

  const revise = async (/** @type {string} */ released) => {
    const trees = { released, present: ROOT };
    const files = specFilesOf(trees);
    const affected = checksToCompare(files, await checksOf(trees));
    const checks = given.all ? affected : covering(affected);
    if (given.list) for (const { words } of checks) console.log(words.join(" "));
    else record(files, await compare(checks, trees, interrupt.signal));
  };
  if (given.built === undefined) await withRevision(ROOT, LAST_RELEASE, interrupt.signal, revise);
  else await revise(builtRelease(given.built));
}

try {
  await main();
} catch (error) {
  if (!isBadCall(error)) throw error;
  console.error(`revisions: ${error.message}`);
  process.exitCode = 2;
}

// @ts-check
/** The small recorded models of a built tree, and their reports. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { measuredRun } from "./measured-run.js";
import { comparable } from "./report-differences.js";

/**
 * The words of the command for each small recorded model.
 * @param {string} tree
 * @param {string} only
 */
export async function commandsOf(tree, only) {
  const checks = (await recordedChecksOf(tree)).filter(
    ({ spec, small = true }) => small && spec.includes(only),
  );
  // Runs of several bugs can be the same.
  return [...new Map(checks.map(({ words }) => [words.join(" "), words])).values()];
}

/**
 * The recorded checks of the manifest and of the published bugs, each with the words of its command.
 * @param {string} tree
 */
export async function recordedChecksOf(tree) {
  // By their addresses and with the types of src, so that the types can be checked where nothing is built.
  const built = (/** @type {string} */ file) => import(pathToFileURL(join(tree, "dist", file)).href);
  const { readManifest } = /** @type {typeof import("../src/cli/suite/suite.ts")} */ (
    await built("cli/suite/suite.js")
  );
  const { readBugs, recordedCheck } = /** @type {typeof import("../src/cli/bugs/registry.ts")} */ (
    await built("cli/bugs/registry.js")
  );
  // The tree can be a release that has this module in another folder.
  const gate =
    ["changes/gate", "ci-gate", "gate"].find((folder) => existsSync(join(tree, "dist", folder))) ?? "cli";
  const { wordsOf } = /** @type {typeof import("../src/changes/gate/recorded-check.ts")} */ (
    await built(`${gate}/recorded-check.js`)
  );
  const published = (await readBugs()).flatMap((bug) => bug.runs.map((run) => recordedCheck(bug, run)));
  return [...(await readManifest()), ...published].map((check) => ({
    ...check,
    words: wordsOf(`specs/${check.spec}`, check, { workers: "1" }),
  }));
}

/**
 * @param {string} tree
 * @param {readonly string[]} words
 * @param {AbortSignal} signal
 */
export async function reportOf(tree, words, signal) {
  const command = [process.execPath, "bin/dscheck.js", ...words, "--format", "json", "--quiet"];
  const { code, output } = await measuredRun(command, { cwd: tree, signal });
  return comparable(output, code);
}

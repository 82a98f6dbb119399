// @ts-check
/** Finds the packaged specs that have shortcuts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { recordedChecksOf } from "../../bench/recorded-reports.js";
import { importsOfSpecs } from "../revisions/checks.js";

const DECLARES_SHORTCUTS = /\bm\.(reduces|simplifies)\(/;

/**
 * Returns each such spec with its files, and with the plainest of its recorded checks that hold. A spec without
 * such a check is left out, so its shortcuts are tested whenever it passes.
 * @param {string} tree a built tree
 */
export async function specsWithShortcuts(tree) {
  const passing = (await recordedChecksOf(tree)).filter(({ expect = "holds" }) => expect.startsWith("holds"));
  passing.sort((a, b) => a.words.length - b.words.length);
  const specs = [...new Set(passing.map(({ spec }) => spec))].filter((spec) => spec.endsWith(".ts")).sort();
  const importsOf = await importsOfSpecs(tree, specs);
  return specs
    .map((spec) => ({
      spec,
      files: importsOf(spec).map((file) => join(tree, "specs", file)),
      check: passing.filter((check) => check.spec === spec)[0],
    }))
    .filter(({ files }) => files.some((file) => DECLARES_SHORTCUTS.test(readFileSync(file, "utf8"))));
}

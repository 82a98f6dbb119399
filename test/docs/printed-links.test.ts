/**
 * Messages name pages and headings of the manual. Logs, copied specs and the files of `init` keep these names after an
 * upgrade, so the lists only grow.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { ROOT } from "../cli/binary.ts";

/** Every path below docs/ that a release has printed, from 0.5.0 on. */
const PATHS = [
  "commands/REPORTS.md",
  "commands/SPARK.md",
  "guides/CI.md",
  "guides/RECIPES.md",
  "language/REFERENCE.md",
  "language/REFINEMENT.md",
  "language/TLA.md",
  "protocols/RAFT.md",
  "real-code/CONFORM.md",
  "real-code/DRIVERS.md",
  "real-code/FINDINGS.md",
  "real-code/REAL-CODE.md",
  "tutorial/INVARIANT.md",
];

const HEADINGS = [
  ["Specs that are fast", "guides/RECIPES.md"],
  ["Shortcuts", "protocols/RAFT.md"],
  ["Reductions", "protocols/RAFT.md"],
];

/** Every page that a release up to 0.4.0 has printed. The manual had no folders then. */
const NAMES = [
  "CI",
  "CONFORM",
  "DIFF",
  "DRIVERS",
  "FINDINGS",
  "LARGE-MODELS",
  "REAL-CODE",
  "RECIPES",
  "REFERENCE",
  "REFINEMENT",
  "REPORTS",
  "SPARK",
  "TLA",
];

function pathsPrintedIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name))
    .flatMap((name) => readText(ROOT, join(folder, name)).split("\n"))
    .filter((line) => line.includes(".md") && !/^\s*[/*]/.test(line))
    .flatMap((line) => line.match(/(?<=\bdocs\/|documentPath\(")(?:[a-z-]+\/)?[A-Z-]+\.md/g) ?? []);
}

test("every page that a release has printed is still at its path", () => {
  expect(PATHS.filter((path) => !existsSync(join(ROOT, "docs", path)))).toEqual([]);
});

test.each(HEADINGS)("the printed heading %j is still in %s", (heading, path) => {
  expect(readText(ROOT, `docs/${path}`)).toMatch(new RegExp(`^#+ .*${heading}`, "im"));
});

test("the index has every page that a release has printed without a folder", () => {
  const index = readText(ROOT, "docs/README.md");
  expect(NAMES.filter((name) => !index.includes(`/${name}.md)`))).toEqual([]);
});

test("the list of paths has every page that this version prints", () => {
  const printed = ["src", "specs"].flatMap(pathsPrintedIn);
  expect(printed.length).toBeGreaterThan(PATHS.length);
  expect(printed.filter((path) => !PATHS.includes(path))).toEqual([]);
});

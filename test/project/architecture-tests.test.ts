/** The folders of `test` mirror those of `src`, so that `npm run test:all -- test/AREA/` runs the tests of `src/AREA`. */
import { readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";

/** The folders of `test` whose subject is no folder of `src`. Their subfolders may have any name. */
const OTHER_SUBJECTS = {
  bench: "the benchmarks in bench",
  browser: "the pages of the viewer and the explorer, in Chromium",
  compat: "the programs and stored data of earlier releases",
  docs: "the manual, its examples and its site",
  nightly: "the checks that take hours",
  project: "the architecture, the package, the workflows and the scripts in .ci",
  schemas: "the JSON schemas in docs/schemas",
  scripts: "the build and the other commands in scripts",
  specs: "the packaged specs",
  support: "the helpers that all tests share",
  systems: "the drivers in examples, on their real libraries",
  windows: "the whole product on Windows",
};

/** Returns the paths of the files below a folder of the project, relative to that folder. */
function filesUnder(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => name !== "node_modules")
    .flatMap((entry) =>
      entry.isDirectory()
        ? filesUnder(`${folder}/${entry.name}`).map((file) => `${entry.name}/${file}`)
        : [entry.name],
    );
}

const isTest = (file: string): boolean => file.endsWith(".test.ts");

/** Returns the folders that contain the files, at any depth. */
function foldersAround(files: readonly string[]): Set<string> {
  const folders = new Set(files.map((file) => posix.dirname(file)));
  for (const folder of folders) folders.add(posix.dirname(folder));
  folders.delete(".");
  return folders;
}

/**
 * Returns the test files that are in a wrong folder. A folder that `src` lacks may be a *group*: tests of one subject that
 * have helpers of their own. A group lies directly in a folder that `src` has, and is not named after an area of `src`.
 */
function misplaced(tests: readonly string[], sources: readonly string[]): string[] {
  const mirrored = foldersAround(sources);
  const withHelpers = new Set(tests.filter((file) => !isTest(file)).map((file) => posix.dirname(file)));
  const isGroup = (folder: string): boolean =>
    withHelpers.has(folder) && mirrored.has(posix.dirname(folder)) && !mirrored.has(posix.basename(folder));
  const isAllowed = (folder: string): boolean =>
    mirrored.has(folder) || isGroup(folder) || Object.hasOwn(OTHER_SUBJECTS, folder.split("/")[0]);
  return tests.filter((file) => isTest(file) && !isAllowed(posix.dirname(file)));
}

const TESTS = filesUnder("test");
const SOURCES = filesUnder("src");

test("a test file is in a folder that src has, in a group, or in the folder of another subject", () => {
  expect(misplaced(TESTS, SOURCES)).toEqual([]);
});

test("every area of src has tests in the folder of its name, and so has every other subject", () => {
  const topLevel = (files: readonly string[]): string[] =>
    [...foldersAround(files)].filter((folder) => !folder.includes("/"));
  const subjects = [...topLevel(SOURCES), ...Object.keys(OTHER_SUBJECTS)];
  expect(topLevel(TESTS.filter(isTest)).sort()).toEqual(subjects.sort());
});

test("each kind of wrong folder is reported", () => {
  const sources = ["index.ts", "search/disk/storage.ts", "walks/walk.ts"];
  const helpers = [
    "finder/lock.ts",
    "search/random/spec.ts",
    "search/random/deep/spec.ts",
    "search/walks/spec.ts",
  ];
  const right = [
    "search/a.test.ts",
    "search/disk/a.test.ts",
    "search/random/a.test.ts",
    "specs/paper/a.test.ts",
  ];
  const wrong = [
    "loose.test.ts",
    "finder/unknown-area.test.ts",
    "search/temporal/no-helpers.test.ts",
    "search/random/deep/group-in-group.test.ts",
    "search/walks/other-area.test.ts",
  ];
  expect(misplaced([...helpers, ...right, ...wrong], sources)).toEqual(wrong);
});

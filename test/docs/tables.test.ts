/** The manual's tables of faults, report formats and doubts are written by hand, and must agree with the code. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { doubtError } from "../../src/check/notes/conclude.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";
import { STANDARD_FAULT_NAMES } from "../../src/spec/faults/index.ts";
import { ROOT } from "../cli/binary.ts";

interface Row {
  readonly name: string;
  readonly secondCell: string;
}

function captured(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, group]) => group);
}

/** Returns a row for each name in the first column of a section's tables. */
function rowsOf(page: string, heading: string): Row[] {
  const section = readText(ROOT, page).split(`\n## ${heading}\n`)[1].split("\n#")[0];
  return [...section.matchAll(/^\| (`.*?) \| (.*?) \|/gm)].flatMap(([, names, secondCell]) =>
    captured(names, /`(.*?)`/g).map((name) => ({ name, secondCell })),
  );
}

function namesOf(rows: readonly Row[]): string[] {
  return rows.map(({ name }) => name).sort();
}

const DOUBTS = rowsOf("docs/commands/CLI.md", "Doubts");

test("the manual lists every built-in fault", () => {
  const rows = rowsOf("docs/language/FAULTS.md", "Built-in faults");
  expect(namesOf(rows)).toEqual(STANDARD_FAULT_NAMES.toSorted());
});

test("the manual lists every report format", () => {
  const rows = rowsOf("docs/commands/REPORTS.md", "Write a report to a file");
  expect(namesOf(rows)).toEqual(Object.keys(REPORT_KINDS).sort());
});

test("the manual lists every kind of doubt that note() or a search's result raises", () => {
  const sources = readdirSync(join(ROOT, "src"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .map((file) => readText(ROOT, join("src", file)));
  const kinds = [
    ...captured(sources.join(""), /(?<![.\w])note\(\s*"([\w-]+)"/g),
    ...captured(readText(ROOT, "src/report/doubts.ts"), /\bkind: "([\w-]+)"/g),
  ];
  const listed = namesOf(DOUBTS);
  expect(kinds).toEqual(expect.arrayContaining(["mailbox", "vacuous"]));
  expect(kinds.filter((kind) => kind !== "depth-first" && !listed.includes(kind))).toEqual([]);
});

test.each(DOUBTS)("the doubt $name has the exit code that the manual gives", ({ name: kind, secondCell }) => {
  // The second table has no column for the code, because all its kinds give 150.
  const code = /^\d+$/.test(secondCell) ? Number(secondCell) : 150;
  const note = { id: `${kind}:a`, kind, name: "a", message: "A", location: null, fails: true };
  expect(doubtError({ notes: [note] })?.code).toBe(code);
});

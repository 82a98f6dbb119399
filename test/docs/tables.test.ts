/** The manual's tables of faults, report formats and doubts are written by hand, and must agree with the code. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { doubtError } from "../../src/check/doubts/conclude.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";
import { STANDARD_FAULT_NAMES } from "../../src/spec/faults/index.ts";
import { ROOT } from "../cli/binary.ts";

function captured(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, group]) => group);
}

function sectionOf(page: string, heading: string): string {
  return readText(ROOT, page).split(`\n## ${heading}\n`)[1].split("\n#")[0];
}

/** Returns the names in the first column of the tables in `text`, sorted. */
function namesIn(text: string): string[] {
  return captured(text, /^\| (`.*?) \|/gm)
    .flatMap((cell) => captured(cell, /`(.*?)`/g))
    .sort();
}

const DOUBTS = readText(ROOT, "docs/reference/DOUBTS.md");

test("the manual lists every built-in fault", () => {
  const section = sectionOf("docs/language/FAULTS.md", "Built-in faults");
  expect(namesIn(section)).toEqual(STANDARD_FAULT_NAMES.toSorted());
});

test("the manual lists every report format", () => {
  const section = sectionOf("docs/commands/REPORTS.md", "Write a report to a file");
  expect(namesIn(section)).toEqual(Object.keys(REPORT_KINDS).sort());
});

test("the manual lists every kind of doubt that raiseDoubt() or a search's result raises", () => {
  const sources = readdirSync(join(ROOT, "src"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .map((file) => readText(ROOT, join("src", file)));
  const kinds = [
    ...captured(sources.join(""), /(?<![.\w])raiseDoubt\(\s*"([\w-]+)"/g),
    ...captured(readText(ROOT, "src/report/doubts-of-check.ts"), /\bkind: "([\w-]+)"/g),
  ];
  const listed = namesIn(DOUBTS);
  expect(kinds).toEqual(expect.arrayContaining(["mailbox", "vacuous"]));
  expect(kinds.filter((kind) => kind !== "depth-first" && !listed.includes(kind))).toEqual([]);
});

test.each(namesIn(DOUBTS))("the doubt %s has the exit code that the manual gives", (kind) => {
  const untested = namesIn(DOUBTS.split("The other kinds")[0]);
  const code = kind === "not-checked" ? 152 : untested.includes(kind) ? 15 : 150;
  const note = { id: `${kind}:a`, kind, name: "a", message: "A", location: null, fails: true };
  expect(doubtError({ notes: [note] })?.code).toBe(code);
});

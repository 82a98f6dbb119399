/** `npm run same-results`: what counts as a difference between the reports of two builds. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { comparable, differencesIn } from "../../bench/report-differences.js";
import { ROOT } from "../cli/binary.ts";

const differences = (old: object, now: object): string[] =>
  differencesIn(comparable(JSON.stringify(old), 0), comparable(JSON.stringify(now), 0));

test("times, memory, versions and places in source files are no difference", () => {
  const report = (version: string, line: number) => ({
    dscheck: version,
    violations: [
      { title: `violated (specs/raft.ts:${line})`, location: { file: "specs/raft.ts", line, column: 7 } },
    ],
    time: { wallSeconds: line },
    memory: { peakBytes: line },
  });
  expect(differences(report("1.0.0", 81), report("1.1.0", 90))).toEqual([]);
});

test("every other field that differs has a line with both values", () => {
  const old = {
    verdict: "holds",
    states: { distinct: 4, depth: 2 },
    levels: [1, 3],
    warnings: [],
    error: null,
  };
  const now = { verdict: "holds", states: { distinct: 5, depth: 2 }, levels: [1, 3, 1], warnings: [] };
  expect(differences(old, now)).toEqual([
    "states.distinct: 4 -> 5",
    "levels.2: nothing -> 1",
    "error: null -> nothing",
  ]);
});

test("a violation that lost its place is a difference, and so is another order of fields", () => {
  const place = { file: "specs/raft.ts", line: 1, column: 1 };
  expect(differences({ location: place }, { location: null })).toEqual(['location: "PLACE" -> null']);
  expect(differences({ states: { a: 1, b: 2 } }, { states: { b: 2, a: 1 } })).toEqual([
    "states: the same fields in another order",
  ]);
});

test("long values are shown from their first difference, and other output is shown unchanged", () => {
  const [line] = differences({ message: `${"a".repeat(500)}b` }, { message: `${"a".repeat(500)}c` });
  expect(line).toBe(`message: ...${"a".repeat(20)}b" -> ...${"a".repeat(20)}c"`);
  expect(differencesIn(comparable("{}", 0), comparable("Segmentation fault", 139))).toEqual([
    "code: 0 -> 139",
    'output: nothing -> "Segmentation fault"',
  ]);
});

test.each([
  [["--against", "no-such-revision"], "this repository has no such revision"],
  [[], "--against REVISION says what to compare with"],
  [
    ["--against", "HEAD", "--only", "no-such-spec"],
    "no small recorded model is of a spec named no-such-spec",
  ],
  [["--againts", "HEAD"], "Unknown option '--againts'"],
])("%j is a bad call", (words, message) => {
  const script = join(ROOT, "bench/same-results.js");
  const { status, stderr } = spawnSync(process.execPath, [script, ...words], { encoding: "utf8" });
  expect(stderr).toContain(message);
  expect(status).toBe(2);
});

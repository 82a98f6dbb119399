/** `npm run revisions`: which checks it compares, and which files it records. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { frozen } from "../../scripts/frozen/releases.js";
import { resultDifferences } from "../../scripts/revisions/compare.js";
import { checksToCompare, covering, objectionTo, withRelease } from "../../scripts/revisions/decide.js";

const hashes = (code: string) => ({ text: `text of ${code}`, code });
const RAFT = { words: ["raft.ts"], imports: ["raft.ts", "log.ts"] };
const ZAB = { words: ["zab.ts"], imports: ["zab.ts"] };
const EARLIER = { text: "earlier", engine: 14 };

/** The last release has the code `a` in log.ts. */
function log(present: string, recorded = "a") {
  const row = { file: "log.ts", ...hashes(recorded), released: [EARLIER] };
  return { file: "log.ts", present: hashes(present), released: hashes("a"), row };
}

test("only the checks that import changed and unrecorded code are compared", () => {
  expect(checksToCompare([log("b")], [RAFT, ZAB])).toEqual([RAFT]);
  expect(checksToCompare([log("c", "b")], [RAFT, ZAB])).toEqual([RAFT]);
  for (const file of [log("a"), log("b", "b"), log("a", "b")])
    expect(checksToCompare([file], [RAFT, ZAB])).toEqual([]);
});

test("a check is omitted only if others of its spec and outcome have all its settings", () => {
  const lines = ["raft a=1", "raft a=1 b=1", "raft a=2", "zab a=1", "raft a=1 --expect holds"];
  const checks = lines.map((line) => ({ words: line.split(" "), imports: [] }));
  expect(covering(checks)).toEqual(checks.slice(1));
});

test("changed code is recorded only if it has checks, and all of them agree", () => {
  expect(objectionTo(log("b"), { agreeing: [RAFT], differing: [ZAB] })).toBeNull();
  expect(objectionTo(log("b"), { agreeing: [RAFT], differing: [{ ...RAFT }] })).toContain("other results");
  expect(objectionTo(log("b"), { agreeing: [ZAB], differing: [] })).toContain("no check imports it");
});

test("a new release keeps the earlier texts only if its code was recorded", () => {
  const last = { text: "text of a", engine: 15 };
  expect(withRelease(log("a"), 15)?.released).toEqual([EARLIER, last]);
  expect(withRelease(log("a", "b"), 15)?.released).toEqual([last]);
});

test("counts, traces and failures are differences, but wording is not", () => {
  const text = readFileSync(frozen("0.5.0/stored/violated.json"), "utf8");
  const after = (from: string, to: string) =>
    resultDifferences(JSON.parse(text), JSON.parse(text.replaceAll(from, to)));
  expect(after("is violated", "fails")).toEqual([]);
  expect(after("1102", "1103")).toEqual(["states.distinct: 1102 -> 1103"]);
  expect(after('"leader"', '"primary"')[0]).toMatch(/^traces\./);
  expect(resultDifferences({ error: "broken" }, { error: "broken" })).toEqual(['the check failed: "broken"']);
});

test("a limit of m.limit is no difference, but another new bound is one", () => {
  const old = { verdict: "holds", states: {}, violations: [], bounds: [] };
  const bound = { name: "batchMax", hit: true };
  const withBound = (one: object) =>
    resultDifferences(old, { ...old, verdict: "holds-within", bounds: [one] });
  expect(withBound({ ...bound, isDeclared: true })).toEqual([]);
  expect(withBound(bound)).not.toEqual([]);
});

test("a doubt is no difference, although it sets the report's error", () => {
  const old = { verdict: "holds", states: { distinct: 2 }, violations: [] };
  const doubted = { ...old, error: { code: 15 }, conclusion: { kind: "in-doubt" } };
  expect(resultDifferences(old, doubted)).toEqual([]);
  expect(resultDifferences(old, { ...doubted, states: { distinct: 3 } })).toEqual([
    "states.distinct: 2 -> 3",
  ]);
});

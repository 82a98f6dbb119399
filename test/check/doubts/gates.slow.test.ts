/** Every command and function that can serve as a gate reports notes, and fails on them unless it is lenient. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { check, replay } from "../../../dist/index.js";
import type { DoubtFields } from "../../../src/report/doubts.ts";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** An action and an invariant share one comparison that is never true. */
const TEXT = `import { defineSpec, same } from "dscheck";
import { List, Set } from "immutable";
const isDone = (votes: unknown) => same(votes, List([1]));
export default defineSpec({ name: "votes", model(m) {
  const nodes = m.scalarset("node", 1);
  const votes = m.cell("votes", Set([1]));
  m.note("tiny", "The model is tiny");
  m.perNode("term", nodes, () => 0);
  m.action("Vote", { i: nodes }, (s) => !isDone(s.get(votes)) && s.set(votes, Set([2])));
  m.invariant("Open", (s) => !isDone(s.get(votes)));
  m.final("Voted", (s) => s.get(votes).has(2));
} });`;
const SPEC = scratch.write("votes.ts", TEXT);
const IDS = ["comparison:List-Set@Open", "comparison:List-Set@Vote", "spec:tiny"];

scratch.write("old.ts", TEXT);
// `drive` needs a counterexample.
scratch.write("bug/votes.ts", TEXT.replace("(votes)));", "(votes)) && s.get(votes).has(1));"));
for (const name of ["vote.yaml", "bug/vote.yaml"])
  scratch.write(name, "spec: votes.ts\nsteps:\n  - Vote(n1)\n");
for (const name of ["a.jsonl", "b.jsonl"]) scratch.write(name, '{"event":"vote"}\n');
scratch.write(
  "log-map.ts",
  `import { defineMap } from "dscheck";
export default defineMap({ kind: (e) => e.event, events: { vote: { action: "Vote" } } });`,
);
scratch.write(
  "drive-map.ts",
  `import { defineDriveMap } from "dscheck";
export default defineDriveMap({ actions: { Vote: null }, properties: { Open: () => null } });`,
);

const DRIVER = `node "${join(ROOT, "test/real-code/driver/fixtures/driver.mjs")}" none`;
const CONFORM = ["conform", "a.jsonl", "b.jsonl", "--map", "log-map.ts", "votes.ts", "--workers", "2"];

const run = (...words: string[]) => dscheck(words, scratch.directory);
const read = (name: string) => readFileSync(join(scratch.directory, name), "utf8");
const idsOf = ({ notes = [] }: DoubtFields) => notes.map(({ id }) => id);
const unwrapped = (text: string) => text.replaceAll(/\s+/g, " ");

test.each([
  CONFORM,
  ["replay", "vote.yaml"],
  ["diff", "old.ts", "votes.ts", "--workers", "1"],
  ["drive", "bug/vote.yaml", "--driver", DRIVER, "--map", "drive-map.ts"],
  ["mutate", "votes.ts", "--workers", "1"],
])("%s fails on a note, but not with --no-strict", (...words) => {
  const lenient = run(...words, "--no-strict", "--allow-note", "comparison:List-Set");
  expect(lenient.code, lenient.stderr).toBe(0);
  expect(unwrapped(lenient.stdout)).toContain(
    "Accepted comparison:List-Set (2 doubts, in Open and Vote) Warning ",
  );
  expect(unwrapped(lenient.stdout)).toContain("votes.ts:7: The model is tiny. [spec:tiny]");
  expect(lenient.stderr).not.toContain("comparison");

  const strict = run(...words, "--allow-note", IDS[1], "--format", "json");
  expect(strict.code).toBe(150);
  expect(JSON.parse(strict.stdout)).toMatchObject({
    notes: [
      {
        id: IDS[0],
        kind: "comparison",
        name: "List-Set",
        location: { file: expect.stringContaining("votes.ts"), line: 3 },
      },
      { id: IDS[2] },
    ],
    hiddenNotes: [{ by: IDS[1], count: 1 }],
    error: { code: 150 },
    exitCode: 150,
  });
});

test("diff accepts the change that removes a note", () => {
  scratch.write("repaired.ts", TEXT.replace("List([1])", "Set([3])"));
  expect(run("diff", "old.ts", "repaired.ts", "--allow-note", "spec", "--workers", "1").code).toBe(0);
});

test("the reports of conform have the notes", () => {
  const reports = ["sarif", "github", "html"].flatMap((kind) => ["--report", `${kind}=conform.${kind}`]);
  expect(run(...CONFORM, ...reports).stderr).toContain("dscheck: doubt: votes.ts:3: ");
  expect(JSON.parse(read("conform.sarif")).runs[0].results).toMatchObject(
    IDS.map(() => ({ ruleId: "dscheck/note", level: "error" })),
  );
  expect(read("conform.github")).toMatch(/^::error file=\S*votes\.ts,line=3/);
  const [, packed] = /id="data">"([^"]*)"/.exec(read("conform.html"))!;
  expect(inflateRawSync(Buffer.from(packed, "base64url")).toString()).toContain(IDS[0]);
});

test("each call of replay() returns its notes", async () => {
  const options = { steps: ["Vote(n1)"] };
  const allowed = await replay(SPEC, { ...options, allowNotes: IDS });
  expect([allowed.exitCode, idsOf(allowed)]).toEqual([0, []]);
  const failed = await replay(SPEC, options);
  expect([failed.exitCode, failed.failed, idsOf(failed)]).toEqual([150, [], IDS]);
});

test("a note that is allowed in an action still fails a check in an invariant", {
  tags: "costly",
}, async () => {
  const report = await check(SPEC, { workers: 2, types: "off", allowNotes: IDS.slice(1) });
  expect([report.exitCode, idsOf(report)]).toEqual([150, [IDS[0]]]);
});

/** `dscheck diff --reductions`, and the other advice on reductions, through the real command. */
import { afterAll, expect, test } from "vitest";
import type { ReductionsReport } from "../../../../src/changes/diff/reductions/reductions-report.ts";
import { withAdvice } from "../../../../src/check/advice/advising.ts";
import { progressLine } from "../../../../src/report/progress/progress.ts";
import { dscheck, Scratch, specText } from "../../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A counter whose reduction skips the odd values. With `unit=2`, it claims to preserve only the pairs. */
const COUNTER = scratch.write(
  "counter.ts",
  `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: { unit: integer({ default: 2, meaning: "unit" }), merged: flag({ default: true, meaning: "merged" }) },
  model(m, p) {
    const count = m.cell("count", 0);
    const step = m.reduces("pairs", p.merged, undefined, "set merged=false") ? 2 : 1;
    m.action("Add", (s) => s.set(count, (s.get(count) + step) % 20));
    m.invariant("Small", (s) => s.get(count) < 20);
    m.preserves("the count", {}, (s) => [Math.floor(s.get(count) / p.unit)]);
  },
});`,
);

const variant = (change: string): string =>
  scratch.write(
    "variant.ts",
    `import { defineRaft } from "dscheck/specs/raft/define.ts";
import { allReductions } from "dscheck/specs/raft/feature.ts";
export default defineRaft({
  name: "mine",
  defaults: { nodes: 2, requests: 0, lemmas: false },
  change: { ${change}, keeps: allReductions() },
});`,
  );

function run(...words: string[]): { code: number | null; text: string } {
  const { code, stdout, stderr } = dscheck(words);
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
}

test("a sound reduction loses nothing", () => {
  const report = JSON.parse(
    run("diff", COUNTER, "--reductions", "--format", "json").text,
  ) as ReductionsReport;
  expect(report).toMatchObject({ same: true, exitCode: 0, states: { distinct: 10 } });
  expect(report.searches).toEqual([{ off: ["pairs"], states: 20, isComplete: true, losses: [] }]);
});

test("a lost value is shown with its trace and the remedy", () => {
  const { code, text } = run("diff", COUNTER, "--reductions", "--set", "unit=1");
  expect(code).toBe(1);
  expect(text).toContain(
    'count 0 -> 1 With all shortcuts, no behaviour reaches this value of "the count": 1 ',
  );
  expect(text).toContain('To switch "pairs" off, set merged=false.');
});

test.each([
  ["--max-states 15", 152, "UNDECIDED: no loss was found"],
  ["--max-states 5", 152, "is too large even with its shortcuts"],
  ["--set merged=false", 151, "--reductions has nothing to compare"],
  ["--set new:unit=1", 151, 'has only one version; remove "new:"'],
  ["--observe ends", 151, "--observe has no effect with --reductions"],
])("%s exits with %i", (words, code, message) => {
  expect(run("diff", COUNTER, "--reductions", ...words.split(" "))).toEqual({
    code,
    text: expect.stringContaining(message),
  });
});

test("a violation that `keeps` hides is shown with the edit that reveals it", { tags: "costly" }, () => {
  const countsRefusals = `settles: (me, { cause }) =>
    cause?.type === "RequestVoteResponse" && me.role === "candidate" ? me.set("votesGranted", me.votesGranted.add(cause.from)) : me`;
  const { code, text } = run("diff", variant(countsRefusals), "--reductions");
  expect(code).toBe(1);
  expect(text).toMatch(/only without the shortcut "vote refusals": Invariant ElectionSafety/);
  expect(text).toContain("write `refusals: false` in `keeps` of the feature mine.");
});

test("the error of a wrongly kept `ignored` names `keeps` and the rule", { tags: "costly" }, () => {
  const votesLate = `rules: (old) => ({ mayVoteFor: (me, to) => me.votedFor === me.id ? me.role === "follower" : old.mayVoteFor(me, to) })`;
  const { code, text } = run(variant(votesLate), "--faults", "stepDown=1", "--property", "LogMatching");
  expect(code).toBe(78);
  expect(text).toContain(
    'the replaced rule "mayVoteFor". To switch the shortcut off, write `ignored: false` in `keeps`',
  );
  expect(text).not.toContain("m.ignore");
});

test("--only guarantees is refused for a spec that names none", () => {
  expect(run(COUNTER, "--only", "guarantees")).toEqual({
    code: 151,
    text: expect.stringContaining("does not call m.guarantees()"),
  });
});

test("a search prints the advice on shortcuts once, when it has become large", () => {
  const written: string[] = [];
  const hooks = withAdvice(
    { onProgress: progressLine({ write: (text) => written.push(text) }).show },
    {},
    Promise.resolve({ rewrite: String }),
  );
  hooks.onLoaded!({ shortcutsOff: ["pairs"], shortcutRemedies: { pairs: "ask" } });
  const counts = [1000, 400_000, 500_000].map((distinct) => {
    hooks.onProgress!({
      distinct,
      generated: distinct,
      queued: 1,
      depth: 1,
      levels: [],
      seconds: 1,
      memoryBytes: 0,
      growing: "",
    });
    return written.length;
  });
  expect(counts).toEqual([0, 1, 1]);
  expect(written[0]).toContain('The shortcut "pairs" is off, which adds states. To switch it on, ask.');
});

test.each([
  [
    'm.fair("weak", ["Finish", "Retry"]); m.eventually("Done", (s) => s.get(at) === "done");',
    "Done from holds to undecided",
  ],
  ['m.reachable("Lost", (s) => s.get(at) === "lost");', "Lost from unreached to reached"],
])("a changed verdict is a difference: %s", (property, change) => {
  const model = `const at = m.cell("at", "start");
    const retries = m.budget("retries", 2);
    m.action("Finish", (s) => s.get(at) === "start" && s.set(at, "done"));
    if (!m.reduces("no detour", true)) m.action("Detour", (s) => s.get(at) === "start" && s.set(at, "lost"));
    m.action("Retry", (s) => s.get(at) === "lost" && s.spend(retries));
    ${property}`;
  const { code, text } = run("diff", scratch.write("detour.ts", specText({ model })), "--reductions");
  expect(text).toContain(`CHANGED: ${change}`);
  expect(code).toBe(1);
});

test("the code that runs only without a shortcut is audited", () => {
  const spec = scratch.write(
    "second.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "second",
  model(m) {
    const nodes = m.scalarset("node", 2);
    const [, second] = nodes;
    const up = m.perNode("up", nodes, false);
    const done = m.cell("done", false);
    m.action("Start", { i: nodes }, (s, { i }) => !nodes.some((n) => s.get(up, n)) && s.set(up, i, true));
    if (!m.reduces("late", true)) m.action("Late", (s) => s.get(up, second) && s.set(done, true));
    m.invariant("NotDone", (s) => !s.get(done));
    m.final("Any", () => true);
  },
});`,
  );
  const { code, stderr } = dscheck(["diff", spec, "--reductions"]);
  expect([code, stderr]).toEqual([78, expect.stringContaining("action Late is not symmetric")]);
});

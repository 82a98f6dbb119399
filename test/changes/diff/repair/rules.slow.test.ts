/** The rules by which `--max-nodes` counts a pass or a failure of a repair, tested on edits of one small spec. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The second write loses data. */
const BUG = `import { assert, defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "writes",
  parameters: { nodes: integer({ default: 1, max: 1, meaning: "nodes" }), fixed: flag({ default: false, meaning: "repair" }) },
  model(m, p) {
    m.scalarset("node", p.nodes);
    const [count, lost] = [m.cell("count", 0), m.cell("lost", false)];
    const [writes, top] = [m.budget("writes", 3), m.bound("top", 3)];
    m.action("Write", (s) => s.within(top, s.get(count) + 1) && s.spend(writes).set(count, s.get(count) + 1).set(lost, s.get(count) === 1));
    m.invariant("Kept", (s) => !s.get(lost));
    m.reachable("Written", (s) => s.get(count) > 0);
    m.final("Done", (s) => s.get(count) === 3);
    // More
  },
});`;
const REPAIR = BUG.replace("s.get(count) === 1", "false");

function diff(bug: string, repair: string, ...words: string[]): [number | null, string] {
  const files = [scratch.write("bug.ts", bug), scratch.write("repair.ts", repair)];
  const { code, stdout } = dscheck(["diff", ...files, "--max-nodes", "1", "--workers", "1", ...words]);
  return [code, stdout.replaceAll(/\s+/g, " ")];
}

const saying = (code: number, text: string) => [code, expect.stringContaining(text)];
const withMore = (more: string, bug = BUG, repair = REPAIR) =>
  [bug, repair].map((text) => text.replace("// More", more)) as [string, string];

test("a correct repair gets no caveat", () => {
  expect(diff(BUG, REPAIR)).toEqual([0, expect.stringMatching(/REPAIRED: [^.]*\. $/)]);
});

test.each([
  ["removed property Written", /m\.reachable.*/, ""],
  ["changed property Written", "s.get(count) > 0", "s.get(count) >= 0"],
  ["changed final state Done", "=== 3", ">= 0"],
])("a repair is undecided after this edit: %s", (named, from, to) => {
  expect(diff(BUG, REPAIR.replace(from, to))).toEqual(saying(152, named));
});

test.each([
  ["a budget", "spend(writes)", "spend(writes, 2)"],
  ["the budget of a renamed action", /"Write"(.*)spend\(writes\)/, '"Store"$1spend(writes, 2)'],
  [
    "the budget of an action with a new argument",
    /"Write",(.*)spend\(writes\)/,
    '"Write", { n: [1, 2] },$1spend(writes, 2)',
  ],
  ["a bound", "top, s.get(count) + 1", "top, s.get(count) + 3"],
])("a repair is undecided if only %s blocks the trace of the bug", (_, from, to) => {
  expect(diff(BUG, BUG.replace(from, to))).toEqual(saying(152, "blocks step 2 of the bug's trace, Write"));
});

test("an edit of a check that the user has left out is no doubt, and the verdict names that check", () => {
  const edited = REPAIR.replace(/m\.reachable.*/, "").replace("=== 3", ">= 0");
  expect(diff(BUG, edited, "--property", "Kept", "--no-deadlock")).toEqual(
    saying(0, "NOT CHECKED by a full search with nodes=1: Written and deadlocks."),
  );
});

test.each([
  ["itself", "p.fixed"],
  ["through a helper", "isLenient"],
])("the verdict names a property that reads the switch of the repair %s", (_, condition) => {
  const switched = BUG.replace("!s.get(lost)", `${condition} || !s.get(lost)`).replace(
    "m.scalarset",
    "const isLenient = p.fixed; $&",
  );
  expect(diff(switched, switched, "--set", "new:fixed=true")).toEqual(saying(0, "is read by Kept."));
});

test.each([
  ["a goal", 'm.reachable("Far", (s) => s.get(count) > 3);', "did not reach Far"],
  ["an invariant", 'm.invariant("Few", (s) => s.get(count) < 3);', "Few fails in 3 steps; both versions"],
])("%s that the bug fails too is no evidence against the repair", (_, more, text) => {
  expect(diff(...withMore(more))).toEqual(saying(152, text));
});

test("a goal that the bug misses is no evidence if the bug is a failed assertion", () => {
  const more = (condition: string) =>
    `m.reachable("Far", (s) => s.get(count) > 3); m.action("Look", (s) => { assert(${condition}, "kept"); return s; });`;
  const [bug, repair] = withMore(more("!s.get(lost)")).map((text) => text.replace(/m\.invariant.*/, ""));
  expect(diff(bug, repair)).toEqual(saying(152, "did not reach Far"));
});

test("a shared failure does not hide that the repair only delays the bug", () => {
  const [bug, repair] = ["0", "2"].map((count) => BUG.replace("=== 1", `=== ${count}`));
  expect(diff(...withMore('m.invariant("Few", (s) => s.get(count) < 2);', bug, repair))).toEqual(
    saying(1, "repair Kept fails in 3 steps"),
  );
});

test("a helper is not edited if only one version runs the declarations in it", () => {
  const more = `function extend(isOn) { if (isOn) m.action("Idle", (s) => s); return false; }
    m.invariant("Sane", (s) => s.get(count) >= 0 || extend(false));`;
  const [bug, repair] = withMore(`${more} extend(ON);`);
  expect(diff(bug.replace("ON", "true"), repair.replace("ON", "false"))).toEqual(saying(0, "REPAIRED"));
});

test("a deadlock that only walks find in both versions is no evidence against the repair", () => {
  const long = 'const n = m.cell("n", 0); m.action("Tick", (s) => s.get(n) < 40 && s.set(n, s.get(n) + 1));';
  const [bug, repair] = withMore(`${long} m.perNode("idle", nodes, 0);`).map((text) =>
    text
      .replace(/m\.final.*/, "")
      .replace("m.scalarset", "const nodes = $&")
      .replace("s.within(top, s.get(count) + 1)", "s.get(count) < 2"),
  );
  expect(diff(bug, repair, "--reduce", "--max-states", "20")).toEqual(
    saying(152, "both versions have this failure"),
  );
});

test.each([
  [
    "calls a method named like a declaration",
    "const log = { final: (n) => n }; const limits = () => ({ allow: (n) => log.final(n + 0) < 9 });",
  ],
  [
    "has a declaration that does not run",
    'function limits(isLive) { if (isLive) m.fair("weak", "Write"); return { allow: (n) => n + 0 < 9 }; }',
  ],
])("an edit of a property's helper is seen if the helper %s", (_, helper) => {
  const [bug, repair] = withMore(
    `${helper} const rule = limits(); m.invariant("Few", (s) => rule.allow(s.get(count)));`,
  );
  expect(diff(bug, repair.replace("n + 0", "n - 9"))).toEqual(
    saying(152, "changed property Few (through limits)"),
  );
});

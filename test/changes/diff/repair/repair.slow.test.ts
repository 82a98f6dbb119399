/** `--max-nodes` of `diff` and `reproduce`. */
import { afterAll, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The bug shows when one node is left, so n nodes need n - 1 failures. */
const SURVIVOR = `import { defineSpec, faultBudget, flag, integer } from "dscheck";
export default defineSpec({
  name: "survivor",
  parameters: {
    nodes: integer({ default: 2, max: 4, meaning: "nodes" }),
    failures: faultBudget({ default: 1, max: 2, meaning: "failures" }),
    fixed: flag({ default: false, meaning: "repair" }),
  },
  model(m, p) {
    const [alive, lost, turn] = [m.cell("alive", p.nodes), m.cell("lost", false), m.cell("turn", 0)];
    const failures = m.budget("failures", p.failures);
    m.action("Fail", (s) => (s.get(alive) > 0 ? s.spend(failures).set(alive, s.get(alive) - 1) : undefined));
    m.action("Serve", (s) => s.set(lost, s.get(alive) === 1 && !p.fixed).set(turn, 1 - s.get(turn)));
    m.invariant("Kept", (s) => !s.get(lost));
  },
});`;
const BUG = scratch.write("bug.ts", SURVIVOR);
const WEAKER = "the repair may be a weaker check: ";
const FIXED = ["--set", "new:fixed=true"];

function reportOf(...words: string[]): RepairReport {
  const { code, stdout } = dscheck([...words, "--workers", "1", "--format", "json"]);
  const report = JSON.parse(stdout);
  expect([report.error, report.exitCode]).toEqual([null, code]);
  return report;
}

const rowsOf = ({ rows }: RepairReport) =>
  rows.map(({ size, raised, bug, repair }) => [size, raised, bug.failure?.steps, repair?.verdict]);

test("budgets rise until the bug fails again, and a size without a failure is not counted", {
  tags: "costly",
}, () => {
  const report = reportOf("diff", BUG, ...FIXED, "--max-nodes", "5");
  expect(rowsOf(report)).toEqual([
    [2, {}, 2, "holds-within"],
    [3, {}, undefined, undefined],
    [3, { failures: 2 }, 3, "holds-within"],
    [4, { failures: 2 }, undefined, undefined],
  ]);
  expect(report).toMatchObject({
    exitCode: 152,
    countedSizes: [2, 3],
    uncountedSizes: [4],
    refusedSizes: [5],
  });
  const { bug, repair } = report.rows[2];
  expect([bug, repair!].map(({ command }) => dscheck(command!.split(" ").slice(2)).code)).toEqual([12, 0]);
});

test("a second file that repairs only the smallest model is refuted", () => {
  const repair = scratch.write("partial.ts", SURVIVOR.replace("!p.fixed", "p.nodes > 2"));
  const { code, stdout } = dscheck(["diff", BUG, repair, "--max-nodes", "4"]);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^nodes=3, raised to failures=2\n +bug +(Kept fails in 3 steps \(ordinary search\))\n +repair +\1$/m,
  );
  expect(stdout).toContain("NOT REPAIRED: the repair fails too, with nodes=3.");
});

test.each([
  ["removed property Kept", '"Kept", (s) => !s.get(lost)', '"Other", (s) => s.get(alive) >= 0'],
  ["changed property Kept", "!s.get(lost)", "s.get(alive) >= 0"],
  ["changed bound failures (1 -> 0)", "p.failures)", "p.failures - 1)"],
  ["added constraint Many", "m.invariant(", 'm.constraint("Many", (s) => s.get(alive) > 1); m.invariant('],
  ["added final state Done", /!p\.fixed(\).*;)/, 'false$1 m.final("Done", () => true);'],
])("a pass is not counted after this change: %s", (change, from, to) => {
  const doubt = WEAKER + change;
  const repair = scratch.write("weaker.ts", SURVIVOR.replace(from, to));
  const report = reportOf("diff", BUG, repair, "--max-nodes", "2");
  expect(report).toMatchObject({ exitCode: 152, countedSizes: [], rows: [{ doubt }] });
});

test.each([
  ["changed constraint Many", 'm.constraint("Many", (s) => s.get(alive) > 0);', "> 0)", "> 1)"],
  [
    "changed constraint Many (through few)",
    'const few = 0; m.constraint("Many", (s) => s.get(alive) > few);',
    "= 0",
    "= 1",
  ],
  [
    "changed action Look (fewer assertions)",
    'm.action("Look", (s) => { assert(s.get(alive) > 1, "many"); return s; });',
    /assert.*?;/,
    "",
  ],
  [
    "removed action Look (fewer assertions)",
    'm.action("Look", (s) => { assert(s.get(alive) > 1, "many"); return s; });',
    /.*/,
    "",
  ],
])("a pass is not counted after this edit: %s", (change, code, from, to) => {
  const doubt = WEAKER + change;
  const base = code.includes("assert")
    ? SURVIVOR.replace("{ defineSpec", "{ assert, defineSpec").replace("!p.fixed", "false")
    : SURVIVOR;
  const [bug, repair] = [code, code.replace(from, to)].map((added, at) =>
    scratch.write(`edited-${at}.ts`, base.replace("m.invariant(", `${added} $&`)),
  );
  expect(reportOf("diff", bug, repair, "--max-nodes", "2")).toMatchObject({
    exitCode: 152,
    rows: [{ doubt }],
  });
});

test("a repair that never enables an action is undecided, unless that doubt is accepted", () => {
  const repair = scratch.write("blocked.ts", SURVIVOR.replace("s.get(alive) > 0", "s.get(alive) > 9"));
  const textOf = (...words: string[]): string =>
    dscheck(["diff", BUG, repair, "--max-nodes", "2", ...words]).stdout.replaceAll(/\s+/g, " ");
  expect(textOf()).toMatch(/its command fails because of the doubt never-enabled:Fail.* Verdict UNDECIDED/);
  expect(textOf("--allow-note", "never-enabled")).toMatch(
    /--allow-note never-enabled Verdict REPAIRED: .* NEVER ENABLED in the repair: Fail\./,
  );
});

test("a repair may be the new default of a switch", () => {
  const repair = scratch.write("default.ts", SURVIVOR.replace("default: false", "default: true"));
  expect(reportOf("diff", BUG, repair, "--max-nodes", "2").repaired).toBe(true);
});

test("a repair whose search stops is not counted", () => {
  const endless = 'const n = m.cell("n", 0); m.action("Count", (s) => s.set(n, s.get(n) + 1)); m.invariant(';
  const spec = scratch.write("endless.ts", SURVIVOR.replace("m.invariant(", endless));
  const report = reportOf("diff", spec, ...FIXED, "--max-nodes", "2", "--max-states", "50");
  expect([report.repaired, rowsOf(report)]).toEqual([null, [[2, {}, 2, "stopped"]]]);
});

test("a small model gets the ordinary search with four nodes too, and the verdict names what was left out", () => {
  const words = [
    "--set",
    "new:fencing=true",
    "--set",
    "clients=4",
    "--property",
    "NoStaleWrite",
    "--no-deadlock",
  ];
  const { repaired, rows } = reportOf("diff", "specs/first/lock-service.ts", ...words, "--max-nodes", "4");
  expect([repaired, rows[0].repair!.search]).toEqual([true, "ordinary"]);
  expect(rows[0].repair!.command).toContain("--property NoStaleWrite");
  expect(rows[0].notChecked).toEqual({ properties: ["AllWritten"], deadlocks: true });
});

test("reproduce grows the model of a published bug", { tags: "costly" }, () => {
  expect(reportOf("reproduce", "kafka-14617", "--max-nodes", "3")).toMatchObject({
    exitCode: 0,
    countedSizes: [2, 3],
  });
});

test.each([
  ["needs a repair", ["diff", BUG, "--max-nodes", "3"]],
  ["is below the first model", ["diff", BUG, ...FIXED, "--max-nodes", "1"]],
  ["expected a whole number", ["diff", BUG, ...FIXED, "--max-nodes", "many"]],
  ["needs nodes=2 in both versions", ["diff", BUG, "--set", "new:nodes=3", "--max-nodes", "3"]],
  ["--observe has no effect", ["diff", BUG, "--observe", "ends", "--max-nodes", "3"]],
  ["without --max-nodes", ["diff", BUG, BUG, "--property", "Kept"]],
  ["--reduce has no effect on diff without", ["diff", BUG, BUG, "--reduce"]],
  ["--simulate has no effect on reproduce without", ["reproduce", "hr-697", "--simulate"]],
  ["has no recorded switch", ["reproduce", "mallory-11", "--max-nodes", "4"]],
])("a wrong command gets the message: %s", (message, words) => {
  expect(dscheck(words)).toMatchObject({ code: 151, stderr: expect.stringContaining(message) });
});

test("a spec with a fixed number of nodes is checked at that size only", { tags: "costly" }, () => {
  const report = reportOf("reproduce", "epaxos-20", "--max-nodes", "4");
  expect(report).toMatchObject({ exitCode: 0, countedSizes: [3], refusedSizes: [4] });
});

/** Both versions deadlock when no node is left. `loses` is the condition of the bug. */
function stopping(loses: string, serves = "s.get(alive) > 0"): string {
  const serve = `${serves} && s.set(lost, ${loses})`;
  return scratch.write("stopping.ts", SURVIVOR.replace("s.set(lost, s.get(alive) === 1 && !p.fixed)", serve));
}

test("a deadlock that a raised budget causes in both versions is no evidence, and the next size drops that budget", {
  tags: "costly",
}, () => {
  const report = reportOf("diff", stopping("p.nodes > 2 && !p.fixed"), ...FIXED, "--max-nodes", "3");
  expect(rowsOf(report)).toEqual([
    [2, {}, undefined, undefined],
    [2, { failures: 2 }, 2, "deadlock"],
    [3, {}, 1, "holds-within"],
  ]);
  expect(report).toMatchObject({ exitCode: 152, countedSizes: [3], uncountedSizes: [2] });
  expect(report.rows[1].unrelated).toContain("raised budgets");
});

test.each([
  [152, "a shared deadlock that the bug hides", "p.failures > 1 && !p.fixed", undefined],
  [1, "a deadlock of its own", "p.failures > 1 && !p.fixed", "(s.get(alive) > 0 || !p.fixed)"],
  [152, "the bug, which needs a raised budget", "p.failures > 1", undefined],
  [1, "the bug, with the given budgets", "true", undefined],
])("a repair gets %i if it has %s", (code, _, loses, serves) => {
  expect(reportOf("diff", stopping(loses, serves), ...FIXED, "--max-nodes", "2").exitCode).toBe(code);
});

test("a failure of the packaged spec does not refute the repair of a variant", { tags: "costly" }, () => {
  const report = reportOf("diff", "test/fixtures/inherited-failure.ts", ...FIXED, "--max-nodes", "3");
  expect(report).toMatchObject({
    exitCode: 152,
    rows: [{ unrelated: expect.stringContaining("changed=false") }],
  });
});

test.each([
  [1, "p.changed", 'm.invariant("Kept", (s) => !s.get(lost))'],
  [1, "!p.changed", 'm.eventually("Lost", (s) => s.get(lost)); m.fair("weak", "Serve")'],
  [152, "false", 'm.eventually("Lost", (s) => s.get(lost)); m.fair("weak", "Serve")'],
])("a variant's useless repair gets %i if Serve writes %s: %s", (code, written, property) => {
  const text = SURVIVOR.replace("s.get(alive) === 1 && !p.fixed", written)
    .replace("fixed:", 'changed: flag({ default: true, meaning: "variant" }), $&')
    .replace(/m\.invariant.*/, property);
  expect(reportOf("diff", scratch.write("variant.ts", text), ...FIXED, "--max-nodes", "2").exitCode).toBe(
    code,
  );
});

test.each([
  [152, "false"],
  [1, "!p.fixed"],
])("a repair gets %i if a raised budget makes it expect the goal %s", { tags: "costly" }, (code, goal) => {
  const text = SURVIVOR.replace(
    "m.invariant(",
    `m.reachable("Goal", () => ${goal}, { expected: p.failures > 1 }); $&`,
  );
  expect(reportOf("diff", scratch.write("goal.ts", text), ...FIXED, "--max-nodes", "3").exitCode).toBe(code);
});

test("a repair that blocks the last node is refused for its deadlock", () => {
  const blocking = scratch.write(
    "blocking.ts",
    SURVIVOR.replace("m.budget", "m.faultBudget")
      .replace(": undefined))", ": undefined), { fault: true })")
      .replace("=> s.set(lost,", "=> (s.get(alive) > 1 || !p.fixed) && s.set(lost,"),
  );
  const { code, stdout } = dscheck(["diff", blocking, ...FIXED, "--max-nodes", "2"]);
  expect([code, stdout]).toEqual([1, expect.stringMatching(/deadlock/i)]);
});

/** A pass is followed by the faults that the spec implies, and by a look at larger sizes. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { check } from "../../../dist/index.js";
import { dscheck } from "../../cli/binary.ts";
import { plain, prose, rowsOf, scratch, writeSpec } from "./sized-spec.ts";

const RESTARTS = `m.stepProperty("Stays", (s, t) => nodes.every((i) => !s.get(done, i) || t.get(done, i)));`;

test("bounds rise before ids, each row has its own count, and the report describes the main size", () => {
  writeSpec();
  const { report, rows, code } = rowsOf();
  expect(rows).toEqual(["holds nodes=3", "nothing-found nodes=3, steps=3", "nothing-found nodes=4"]);
  expect(report.sizes!.map(({ size }) => size!.count)).toEqual([12, 16, 15]);
  expect([code, report.states.distinct, report.parameters.steps]).toEqual([0, 12, 2]);
});

test("the command of a pass searches all its rows again, and each row has the command for its own size", () => {
  writeSpec();
  const { report, rows } = rowsOf("--set", "bug=true");
  expect(report.command).toBe("npx dscheck sized.ts --set bug=true");
  expect(rows).toHaveLength(3);
  expect(report.sizes![0].command).toBe("npx dscheck sized.ts --set bug=true --one-model");
});

test("a violation in a larger size fails the command, and its command and its entry for checks repeat it", () => {
  writeSpec({ safe: "sum < 3" });
  const { code, stdout } = plain("--verbose");
  expect(code).toBe(12);
  expect(stdout).toMatch(/^ {2}2 +12 {2}everything \(main\)\n {2}3 +10 {2}VIOLATED$/m);
  expect(prose(stdout)).toContain("This result is for a larger size than the main one: nodes=3, steps=3.");
  const command = /^Command {3}npx dscheck (.*)$/m.exec(stdout)![1];
  expect(command).toBe("sized.ts --set steps=3 --one-model --no-deadlock");
  expect(plain(...command.split(" ")).code).toBe(12);
  writeSpec({
    safe: "sum < 3",
    fields: `checks: [${/add (\{ .* \}) to the field/.exec(prose(stdout))![1]}],`,
  });
  expect(rowsOf().report.sizes).toMatchObject([{ role: "declared", outcome: "violated" }]);
});

test("a value that the command names stays fixed", () => {
  writeSpec({ safe: "sum < 3" });
  expect(rowsOf("--set", "steps=2")).toMatchObject({
    code: 0,
    rows: ["holds nodes=3", "nothing-found nodes=4"],
  });
});

test("a bound that was never hit does not rise, and neither does an integer of unknown meaning", () => {
  const parameters =
    'spare: integer({ default: 9, meaning: "unused" }), level: integer({ default: 7, meaning: "other" }),';
  writeSpec({ parameters, safe: "p.level === 7", model: 'm.bound("spare", p.spare);' });
  expect(rowsOf("--nodes", "3")).toMatchObject({
    code: 0,
    rows: ["holds nodes=3", "nothing-found nodes=3, steps=3"],
  });
});

test("the option persistent switches restarts on, unless the spec does not tolerate them", () => {
  const fixed = ["--nodes", "3", "--set", "steps=2"];
  writeSpec({ persistent: true, model: RESTARTS });
  expect(rowsOf(...fixed)).toMatchObject({
    code: 13,
    rows: ["holds nodes=3", "violated nodes=3, restart=1"],
  });
  expect(plain(...fixed).stdout).toContain('notTolerated: ["restart"] in defineSpec');
  writeSpec({ persistent: true, model: RESTARTS, fields: 'notTolerated: ["restart"],' });
  expect(rowsOf(...fixed)).toMatchObject({ code: 0, rows: ["holds nodes=3"] });
  expect(plain(...fixed, "--faults", "restart=1").code).toBe(13);
});

test("a spec that reads isDown gets crashes, in which an action may run for the first time", () => {
  const model = `const environment = m.faults(nodes, {});
    m.action("Notice", (s) => nodes.some((i) => environment.isDown(s, i)) && s.get(count) === 0 && s.set(count, 1));`;
  writeSpec({ model });
  expect(plain("--one-model").code).toBe(15);
  const { code, rows } = rowsOf("--nodes", "3", "--set", "steps=2");
  expect([code, rows[1]]).toEqual([0, "holds nodes=3, crash=1"]);
});

test("an action that runs only with an implied fault gets a check for deadlocks with that fault", () => {
  const model = `const environment = m.faults(nodes, {});
    m.action("Notice", (s) => nodes.some((i) => environment.isDown(s, i)) && s.get(count) === 0 && s.set(count, 9));`;
  writeSpec({ model, final: "s.get(count) < 9" });
  expect(rowsOf("--nodes", "3", "--set", "steps=2")).toMatchObject({
    code: 11,
    rows: { 2: "deadlock nodes=3, crash=1" },
  });
});

test.each([
  ["duplication", 'm.network("net", nodes, { kind: "bag" });'],
  ["powerLoss", 'm.perNode("log", nodes, 0, { persistent: true, synced: true });'],
  ["pause", "m.clock(nodes, { ticks: 1, busy: () => false });"],
])("%s is implied by %s", (fault, model) => {
  writeSpec({ model });
  expect(rowsOf("--nodes", "3").report.sizes).toContainEqual(
    expect.objectContaining({ role: "fault", name: fault }),
  );
});

test("an error of model() with an implied fault fails the command, and names that fault", () => {
  const parameters = 'restart: faultBudget({ default: 0, meaning: "restarts" }),';
  const model = 'm.faults(nodes, { restart: p.restart }); if (p.restart > 0) m.action("Work", (s) => s);';
  writeSpec({ persistent: true, parameters, model });
  const { code, stderr } = plain();
  expect([code, prose(stderr)]).toEqual([150, expect.stringContaining("with restart=1: ")]);
});

test("a limit on time that ends a larger size leaves no pass, and the report says what holds", () => {
  const model = `m.action("Wait", (s) => { while (p.steps > 2 && s.get(count) >= 0); }, { expected: false });`;
  writeSpec({ model });
  const { code, report } = rowsOf("--nodes", "3", "--max-seconds", "10");
  expect([code, report.sizes![0].outcome]).toEqual([152, "holds"]);
  expect(report.summary!.at(-1)!.text.join(" ")).toContain("The main size holds (nodes=3).");
});

test("the spec's own fault stays off", () => {
  const model = `const rot = m.faultBudget("rot", p.rot);
    m.action("Rot", {}, (s) => s.spend(rot).set(count, 9), { fault: true });`;
  writeSpec({ safe: "sum < 9", parameters: 'rot: faultBudget({ default: 0, meaning: "rot" }),', model });
  expect(plain().code).toBe(0);
});

test("the nodes do not rise beside an integer that may be a quorum, and the row says so", () => {
  writeSpec({
    safe: "2 * p.quorum > p.nodes",
    parameters: 'quorum: integer({ default: 2, meaning: "votes" }),',
  });
  const { code, report } = rowsOf("--set", "steps=2");
  expect(code).toBe(0);
  expect(report.sizes![1]).toMatchObject({
    outcome: "skipped",
    because: "quorum may have to rise with nodes",
  });
});

test("neither does a second set of ids that may form the quorum", () => {
  writeSpec({
    safe: "2 * p.quorum > p.acceptors",
    parameters:
      'quorum: integer({ default: 2, meaning: "votes" }), acceptors: integer({ default: 3, meaning: "acceptors" }),',
    model: 'm.scalarset("acceptor", p.acceptors);',
  });
  expect(rowsOf("--set", "steps=2").code).toBe(0);
});

test("a size that the spec's assumptions exclude has no row", () => {
  writeSpec({ fields: 'assumptions: [{ holds: (p) => p.nodes + p.steps < 7, meaning: "small" }],' });
  expect(rowsOf().rows).toEqual(["holds nodes=3", "nothing-found nodes=3, steps=3", "nothing-found nodes=4"]);
});

test("an endless larger size ends at the same count with any number of workers", () => {
  const model = `const wide = m.cell("wide", 0);
    m.action("Grow", {}, (s) => p.steps > 2 && [s.set(wide, 2 * s.get(wide) + 1), s.set(wide, 2 * s.get(wide) + 2)], { expected: false });`;
  writeSpec({ model });
  const [one, two] = ["1", "2"].map((workers) => rowsOf("--nodes", "3", "--workers", workers));
  expect(one).toMatchObject({ code: 0, rows: ["holds nodes=3", "nothing-found nodes=3, steps=3"] });
  expect(two.report.sizes).toEqual(one.report.sizes);
  expect(one.report.summary).toContainEqual({
    label: "Tried",
    text: ["no bug in a short search with steps=3"],
  });
});

test.each([
  ["--one-model"],
  ["--expect", "holds", "--nodes", "3"],
  ["--max-states", "1000"],
  ["--max-depth", "50"],
  ["--checkpoint", "saved"],
  ["--disk", "stored"],
])("%s searches one model", (...words) => {
  writeSpec({ safe: "sum < 3" });
  expect(rowsOf(...words)).toMatchObject({ code: 0, rows: [] });
});

test("check() searches one model, unless it is told otherwise", async () => {
  writeSpec({ safe: "sum < 3" });
  const file = join(scratch.directory, "sized.ts");
  expect((await check(file)).exitCode).toBe(0);
  expect((await check(file, { oneModel: false })).exitCode).toBe(12);
  await expect(check(file, { oneModel: false, maxStates: 9 })).rejects.toThrow(
    "maxStates applies to one model",
  );
});

test("DSCHECK_ONE_MODEL takes only 0 or 1", () => {
  writeSpec({ safe: "sum < 3" });
  const codes = ["1", "0", "yes"].map(
    (value) => dscheck(["sized.ts"], scratch.directory, { DSCHECK_ONE_MODEL: value }).code,
  );
  expect(codes).toEqual([0, 12, 151]);
});

test("a fault rises only up to a written max, whatever its description says", () => {
  const model = `const liars = m.faultBudget("liars", p.liars);
    m.action("Lie", {}, (s) => s.spend(liars).set(count, s.get(count) + 10), { fault: true });`;
  const codes = ['meaning: "glitches"', 'max: 2, meaning: "Byzantine nodes"'].map((fields) => {
    writeSpec({ safe: "sum < 20", parameters: `liars: faultBudget({ default: 1, ${fields} }),`, model });
    return plain().code;
  });
  expect(codes).toEqual([0, 12]);
});

test("the command of a pass says --one-model if only an option that it omits has implied that", () => {
  writeSpec({ safe: "sum < 3" });
  expect(rowsOf("--max-states", "99").report.command).toBe("npx dscheck sized.ts --one-model");
});

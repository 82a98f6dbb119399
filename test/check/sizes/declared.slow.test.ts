/** The plain command searches the sizes in a spec's `checks`. */
import { expect, test } from "vitest";
import { plain, prose, rowsOf, writeSpec } from "./sized-spec.ts";

const CHECKS = `checks: [
  { name: "long", parameters: { nodes: 2, steps: 3 } },
  { name: "wide", parameters: { nodes: 4, steps: 1 } },
],`;

test.each(["1", "2"])("each entry has a row, and the main size comes last (%s workers)", (workers) => {
  writeSpec({ fields: CHECKS });
  const { report, rows, code } = rowsOf("--workers", workers);
  expect(rows).toEqual(["holds nodes=2, steps=3", "holds nodes=4, steps=1", "holds nodes=3"]);
  expect(report.sizes!.map(({ size }) => size!.count)).toEqual([12, 10, 12]);
  expect([code, report.parameters.nodes, report.sizes![2].isReported]).toEqual([0, 3, true]);
});

test.each(["1", "2"])("the first failure in the declared order decides (%s workers)", (workers) => {
  writeSpec({ fields: CHECKS, safe: "!p.bug || (sum < 3 && busy < 3)" });
  const { report, rows, code } = rowsOf("--set", "bug=true", "--workers", workers);
  expect([code, rows]).toEqual([12, ["violated nodes=2, steps=3"]]);
  expect(report.command).toBe("npx dscheck sized.ts --set bug=true --set nodes=2 --set steps=3 --one-model");
  expect(report.summary!.at(-1)!.text[1]).toBe(`This result is for the size "long": nodes=2, steps=3.`);
});

test("the failure of an entry decides, although the main size is smaller", () => {
  writeSpec({ fields: "checks: [{ parameters: { nodes: 4 } }],", safe: "busy < 4" });
  expect(rowsOf("--workers", "1")).toMatchObject({ code: 12, rows: ["violated nodes=4"] });
});

test("--nodes skips the entries with more nodes, and says so", () => {
  writeSpec({ fields: CHECKS, safe: "busy < 4" });
  const { rows, code, report } = rowsOf("--nodes", "3");
  expect([code, rows[1]]).toEqual([0, "skipped nodes=4, steps=1"]);
  expect(report.summary.find(({ label }) => label === "Left out")!.text[0]).toContain(
    "(more nodes than the main size)",
  );
});

test("an entry that equals the main size is searched once, in its place", () => {
  writeSpec({ fields: "checks: [{ parameters: { nodes: 3 } }, { parameters: { steps: 3 } }]," });
  expect(rowsOf().report.sizes!.map(({ role }) => role)).toEqual(["main", "declared", "larger"]);
});

test("the command's values fill in what an entry leaves open", () => {
  writeSpec({ fields: "checks: [{ parameters: { nodes: 4 } }, { parameters: { steps: 3 } }]," });
  expect(rowsOf("--set", "steps=1").report.sizes!.map(({ parameters }) => parameters)).toMatchObject([
    { nodes: 4, steps: 1 },
    { nodes: 3, steps: 3 },
    { nodes: 3, steps: 1 },
  ]);
});

test("an entry takes away neither an implied fault nor a larger size that it lacks", () => {
  const fields = "checks: [{ parameters: { nodes: 4 } }],";
  writeSpec({ fields, safe: "sum < 3" });
  expect(rowsOf().rows.at(-1)).toBe("violated nodes=3, steps=3");
  const model = 'm.stepProperty("Stays", { i: nodes }, (s, t, { i }) => !s.get(done, i) || t.get(done, i));';
  writeSpec({ fields, model, persistent: true });
  expect(rowsOf().rows.at(-1)).toBe("violated nodes=3, restart=1");
});

test("an entry with maxStates claims nothing, and the report names it", () => {
  const fields = "checks: [{ parameters: { nodes: 4, steps: 3 }, maxStates: 5 }],";
  writeSpec({ fields, safe: "sum + busy < 7" });
  const { code, rows, report } = rowsOf();
  expect([code, rows]).toEqual([0, ["nothing-found nodes=4, steps=3", "holds nodes=3"]]);
  expect(report.summary).toContainEqual({
    label: "Tried",
    text: ["no bug in a short search with nodes=4 and steps=3"],
  });
  writeSpec({ fields: fields.replace("5", "50"), safe: "sum + busy < 7" });
  expect(rowsOf()).toMatchObject({ code: 12, rows: ["violated nodes=4, steps=3"] });
});

test("an action, a premise and a goal need only one row in which they occur", () => {
  const model = (limit: number) => `m.action("Late", (s) => s.get(count) === ${limit} && s.set(count, 0));`;
  writeSpec({ fields: CHECKS, model: `${model(3)} m.reachable("Two", (s) => s.get(count) === 2);` });
  expect(plain().code).toBe(0);
  writeSpec({ fields: CHECKS, model: model(4) });
  expect(rowsOf().report).toMatchObject({ exitCode: 15, notes: [{ id: "never-enabled:Late" }] });
});

test("an action or a goal that exists only in one entry must occur there", () => {
  writeSpec({ fields: CHECKS, model: 'if (p.nodes === 4) m.action("Dead", (s) => s.get(count) > 9 && s);' });
  const { notes, exitCode } = rowsOf().report;
  expect([exitCode, notes![0].message]).toEqual([
    15,
    expect.stringMatching(/^With nodes=4, steps=1: Action Dead/),
  ]);
  writeSpec({ fields: CHECKS, model: 'if (p.nodes === 4) m.reachable("Far", (s) => s.get(count) > 9);' });
  expect(rowsOf().report).toMatchObject({
    exitCode: 15,
    verdict: "unreached",
    sizes: { 1: { outcome: "unreached", isReported: true } },
  });
});

test("an entry without a verdict leaves the command without one", () => {
  const model = `const wide = m.cell("wide", 0);
    m.action("Grow", {}, (s) => p.steps > 2 && [s.set(wide, 2 * s.get(wide) + 1), s.set(wide, 2 * s.get(wide) + 2)]);`;
  writeSpec({ fields: CHECKS, model });
  const { report } = rowsOf("--max-seconds", "3");
  expect(report).toMatchObject({ exitCode: 152, stopped: { by: "seconds" } });
  expect(report.sizes![0]).toMatchObject({ name: "long", outcome: "unfinished" });
});

test("the command's selection of properties applies to each entry", () => {
  const model = 'm.invariant("Other", (s) => s.get(count) >= 0);';
  writeSpec({
    fields: 'checks: [{ parameters: { steps: 3 } }, { only: "safety" }],',
    safe: "sum < 3",
    model,
  });
  expect(rowsOf("--skip-property", "Safe")).toMatchObject({ code: 0, rows: { length: 4 } });
  expect(rowsOf("--property", "Other").rows).toEqual([
    "holds nodes=3, steps=3",
    "holds nodes=3",
    "holds nodes=3",
    "nothing-found nodes=4",
  ]);
});

test.each([
  ["checks: [{ parameter: {} }],", "checks[0]: unknown field parameter; did you mean parameters?"],
  ["checks: [{}, { parameters: { step: 1 } }],", "checks[1]: sized has no parameter step"],
  ["checks: [{ parameters: { nodes: 9 } }],", "checks[0]: parameter nodes"],
  ["checks: { nodes: 3 },", "checks: expected a list"],
  [
    'checks: [{ name: "typo", properties: ["Save"] }],',
    'the entry "typo" of checks: --property: sized has no property Save',
  ],
  ['notTolerated: ["restrat"],', "notTolerated: there is no fault restrat; did you mean restart?"],
])("%s is an error of the spec", (fields, message) => {
  writeSpec({ fields });
  const { code, stderr } = plain();
  expect([code, prose(stderr)]).toEqual([150, expect.stringContaining(message)]);
});

test("an entry's list of properties is cut down to the command's selection", () => {
  const model = 'm.invariant("Other", (s) => s.get(count) >= 0);';
  writeSpec({
    fields: 'checks: [{ parameters: { steps: 3 }, properties: ["Safe"] }],',
    safe: "sum < 3",
    model,
  });
  const codes = [
    ["--property", "Safe"],
    ["--only", "safety"],
    ["--skip-property", "Safe"],
  ].map((words) => plain(...words).code);
  expect(codes).toEqual([12, 12, 0]);
});

test("an entry is skipped only if the spec refuses it because of the command's values", () => {
  const assumption =
    'assumptions: [{ holds: (p) => !p.bug || p.steps < 3, meaning: "the bug needs few steps" }],';
  writeSpec({ fields: `${CHECKS} ${assumption}` });
  expect(rowsOf("--set", "bug=true")).toMatchObject({ code: 0, rows: { 0: "skipped nodes=2, steps=3" } });
  writeSpec({ fields: 'checks: [{ properties: ["Save"] }],' });
  expect(plain("--set", "bug=false").code).toBe(150);
  writeSpec({ fields: CHECKS, model: "if (p.nodes === 4) p.nodes.no.such;" });
  expect(plain("--only", "safety").code).toBe(150);
});

test('a row with a number settles the doubt that "any" may differ from a number', () => {
  writeSpec({
    parameters: 'rot: faultBudget({ default: 1, meaning: "lost counts" }),',
    model: `const rot = m.faultBudget("rot", p.rot);
      m.action("Rot", (s) => s.get(count) < p.rot + 1 && s.spend(rot).set(count, 0), { fault: true });`,
    fields: 'checks: [{ parameters: { rot: "any" } }],',
  });
  expect(rowsOf("--set", "rot=any", "--one-model").report).toMatchObject({ notes: [{ id: "any:rot" }] });
  expect(rowsOf()).toMatchObject({ code: 0, rows: { 0: "holds nodes=3, rot=any" } });
});

test("--only guarantees selects the same properties of an entry as a --property for each", () => {
  writeSpec({
    fields: 'checks: [{ parameters: { nodes: 2 }, only: "temporal" }],',
    model: 'm.fair("weak", "Work"); m.eventually("Never", (s) => s.get(count) < 0); m.guarantees(["Safe"]);',
  });
  const { code, rows } = rowsOf("--property", "Safe");
  expect(code).toBe(0);
  expect(rowsOf("--only", "guarantees")).toMatchObject({ code, rows });
});

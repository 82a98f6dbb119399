/** No pass omits deadlocks or temporal properties, unless the user has excluded them. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { check } from "../../../dist/index.js";
import { rowsOf, scratch, writeSpec } from "./sized-spec.ts";

interface Parts {
  readonly final?: string;
  readonly model?: string;
  readonly nodes?: string;
  readonly fields?: string;
  readonly parameters?: string;
}

/** Each node sends `pings` messages to itself, and counts those that arrive. */
function writePings({
  final = "true",
  model = "",
  nodes = "p.nodes",
  fields = "",
  parameters = "",
}: Parts = {}) {
  scratch.write(
    "pings.ts",
    `import { defineSpec, faultBudget, flag, integer } from "dscheck";
export default defineSpec({
  name: "pings",
  parameters: {
    nodes: integer({ default: 2, min: 1, max: 30, meaning: "nodes" }),
    fast: flag({ default: false, meaning: "a variant" }),
    ${parameters}
  },
  ${fields}
  model(m, p) {
    const nodes = m.orderedIds("node", ${nodes});
    const phase = m.perNode("phase", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    m.action("Ping", { i: nodes }, (s, { i }) => s.get(phase, i) === 0 && s.set(phase, i, 1).send(net, { type: "Ping", from: i, to: i }));
    m.receive("Hear", net, (s, { to }) => s.set(phase, to, 2));
    m.invariant("Small", { i: nodes }, (s, { i }) => s.get(phase, i) < 3);
    m.final("Done", (s) => ${final});
    ${model}
  },
});`,
  );
}

const STUCK = { final: "false" };
const NEVER = {
  model: 'm.fair("weak", "Ping"); m.eventually("Heard", (s) => nodes.every((i) => s.get(phase, i) === 2));',
};

test.each(["--reduce", "--skip-idle"])("after %s, the ordinary search finds the deadlock", (method) => {
  writePings(STUCK);
  const { code, report } = rowsOf("pings.ts", method, "--one-model");
  expect(code).toBe(11);
  expect(report.sizes).toMatchObject([
    { role: "main", outcome: "holds", scope: "safety; deadlocks unchecked" },
    { role: "omitted", outcome: "deadlock", isReported: true },
  ]);
  expect(report.command).toBe("npx dscheck pings.ts --one-model");
});

test("after --reduce, the ordinary search finds the false temporal property, also for check() and --expect", async () => {
  writePings(NEVER);
  expect(rowsOf("pings.ts", "--reduce", "--no-deadlock").code).toBe(13);
  expect(rowsOf("pings.ts", "--reduce", "--expect", "holds").code).toBe(1);
  expect((await check(join(scratch.directory, "pings.ts"), { reduce: true })).exitCode).toBe(13);
});

test("a class that the user excludes needs no row", () => {
  writePings({ ...STUCK, ...NEVER });
  expect(rowsOf("pings.ts", "--reduce", "--one-model", "--only", "safety")).toMatchObject({
    code: 0,
    rows: [],
  });
  writePings(STUCK);
  expect(rowsOf("pings.ts", "--reduce", "--one-model", "--no-deadlock")).toMatchObject({ code: 0, rows: [] });
});

test("a size that is too large for the ordinary search is covered by a smaller one, as the rows say", () => {
  writePings();
  const { code, rows, report } = rowsOf("pings.ts", "--reduce", "--one-model", "--nodes", "20");
  expect([code, rows]).toEqual([0, ["holds nodes=20", "holds nodes=3"]]);
  expect(report.sizes!.map(({ checks }) => checks!.deadlocks)).toEqual([false, true]);
  expect(report.summary.at(-1)!.text[0]).toContain("no violation in 2 sizes, 1 checked only in part.");
});

test("if no size can be covered, the check has no verdict on that class", () => {
  writePings({ nodes: "20", ...NEVER });
  const { code, report } = rowsOf("pings.ts", "--reduce", "--one-model");
  expect([code, report.notes!.map(({ id }) => id)]).toEqual([
    152,
    ["not-checked:deadlocks", "not-checked:Heard"],
  ]);
});

test("undecided liveness gets the test of progress", () => {
  const write = (goal: string) =>
    scratch.write(
      "retry.ts",
      `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "retry",
  parameters: { tries: integer({ default: 2, meaning: "tries" }) },
  model(m, p) {
    const round = m.cell("round", 0);
    const tries = m.bound("tries", p.tries);
    m.action("Try", (s) => s.within(tries, s.get(round) + 1) && s.set(round, s.get(round) + 1));
    m.fair("weak", "Try");
    m.eventually("Wins", (s) => ${goal});
  },
});`,
    );
  write("s.get(round) < 0");
  expect(rowsOf("retry.ts")).toMatchObject({
    code: 17,
    rows: ["undecided the defaults", "no-progress the defaults"],
  });
  expect(rowsOf("retry.ts", "--expect", "stopped")).toMatchObject({ code: 0, rows: [] });
  write("s.get(round) > 3");
  expect(rowsOf("retry.ts").report).toMatchObject({ exitCode: 152, conclusion: { kind: "undecided" } });
});

test("a row of another variant of the protocol covers nothing", () => {
  writePings({ final: "!p.fast", fields: "checks: [{ parameters: { fast: true }, reduce: true }]," });
  expect(rowsOf("pings.ts").report).toMatchObject({ exitCode: 11, parameters: { fast: true } });
});

test("a size with fewer nodes and without a lasting fault covers nothing", () => {
  writePings({ final: "nodes.every((i) => s.get(phase, i) === 2) || p.nodes > 3" });
  const { code, rows } = rowsOf(
    "pings.ts",
    "--reduce",
    "--one-model",
    "--nodes",
    "14",
    "--faults",
    "crash=1",
  );
  expect([code, rows]).toEqual([152, ["holds nodes=14, crash=1"]]);
});

test('a fault keeps the value "any" in a smaller size, if the spec accepts no other', () => {
  writePings({
    parameters: 'restart: faultBudget({ default: "any", meaning: "restarts" }),',
    fields: 'assumptions: [{ holds: (p) => p.restart === Infinity, meaning: "restart must be any" }],',
  });
  const { code, rows } = rowsOf("pings.ts", "--reduce", "--one-model", "--nodes", "14");
  expect([code, rows]).toEqual([0, ["holds nodes=14", "holds nodes=3"]]);
});

test.each(["--reduce", "--skip-idle"])("%s keeps the doubt of a spec that never finishes", (option) => {
  writeSpec({
    final: "s.get(count) > 9",
    model: 'm.action("Beat", (s) => s.set(count, s.get(count) % 2 === 0 ? 1 : 0));',
  });
  const { code, report } = rowsOf(option, "--one-model");
  expect([code, report.notes!.map(({ id }) => id)]).toEqual([
    15,
    expect.arrayContaining(["never-final:Done"]),
  ]);
});

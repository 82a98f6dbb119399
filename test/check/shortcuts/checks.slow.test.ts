/** Every kind of search tests a spec's shortcuts before it passes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Each node counts to `size`. The shortcut skips the odd values. */
const counters = (properties: string): string =>
  scratch.write(
    "counters.ts",
    `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "counters",
  parameters: { nodes: integer({ default: 2, min: 1, meaning: "nodes" }), size: integer({ default: 6, meaning: "size" }) },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const count = m.perNode("count", nodes, 0);
    const step = m.reduces("odd values", true) ? 2 : 1;
    const has = (s, value) => nodes.some((i) => s.get(count, i) === value);
    m.action("Add", { i: nodes }, (s, { i }) => s.set(count, i, (s.get(count, i) + step) % p.size));
    m.assume("the reduction to one counter loses nothing");
    ${properties}
  },
});`,
  );

const NOT_THREE = 'm.invariant("NotThree", (s) => !has(s, 3));';

test.each<CheckOptions>([
  {},
  { reduce: true, nodes: 5 },
  { simulate: true, maxStates: 500, vary: true },
  { disk: join(scratch.directory, "disk") },
])("a hidden violation fails the check %j", async (options) => {
  const report = await checked(counters(NOT_THREE), options);
  expect(report).toMatchObject({
    exitCode: 12,
    parameters: { nodes: options.nodes ?? 2, "shortcuts-off": "odd-values" },
    shortcuts: { switchedOff: [{ shortcut: "odd values", hides: "a violation of NotThree" }] },
  });
});

test("a harmless shortcut stays on, and the verdict names it beside other assumptions", async () => {
  const report = await checked(
    counters('m.invariant("Small", (s) => !has(s, 7)); m.simplifies(["no disk"]);'),
    { strict: true },
  );
  // Two interchangeable counters have 6 pairs of three values, and 21 pairs of six.
  expect(report).toMatchObject({
    exitCode: 0,
    states: { distinct: 6 },
    shortcuts: { tests: [{ states: 21 }] },
  });
  expect(report.assumed).toEqual([
    "the reduction to one counter loses nothing",
    'the shortcut "odd values" hides no violation (tested on a small model)',
    'the shortcut "no disk" hides no violation (always on, so not tested)',
  ]);
});

test("a failure that only the small model has is no verdict", async () => {
  const spec = counters('m.invariant("NotThree", (s) => p.nodes > 3 || !has(s, 3));');
  const { exitCode, shortcuts } = await checked(spec, { nodes: 4, reduce: true, only: "safety" });
  expect(exitCode).toBe(0);
  expect(dscheck(shortcuts!.switchedOff[0].command.split(" ").slice(2)).code).toBe(12);
});

test("with --continue, no property holds only because of a shortcut", async () => {
  const report = await checked(counters(`${NOT_THREE} m.invariant("NotTwo", (s) => !has(s, 2));`), {
    continue: true,
  });
  expect(report.properties.map(({ verdict }) => verdict)).toEqual(["violated", "violated"]);
});

test("a goal that a shortcut hides is reached", async () => {
  const report = await checked(counters('m.reachable("Three", (s) => has(s, 3));'));
  expect(report.properties).toMatchObject([{ verdict: "reached" }]);
});

test("the scenario of a revealed violation replays", () => {
  const scenario = join(scratch.directory, "three.yaml");
  const { code, stdout } = dscheck([counters(NOT_THREE), "--report", `scenario=${scenario}`]);
  expect(stdout.replace(/\s+/g, " ")).toContain('The shortcut "odd values" was switched off');
  expect([code, dscheck(["replay", scenario]).code]).toEqual([12, 0]);
});

test("a checkpoint of the repeated search continues without the shortcut", { tags: "costly" }, () => {
  const directory = join(scratch.directory, "saved");
  const spec = counters('m.invariant("NotLast", (s) => !nodes.every((i) => s.get(count, i) === 99));');
  // The model has 1,275 states with the shortcut, and 5,050 without it.
  expect(dscheck([spec, "--set", "size=100", "--checkpoint", directory, "--max-states", "3000"]).code).toBe(
    152,
  );
  expect(JSON.parse(dscheck(["resume", directory, "--format", "json"]).stdout)).toMatchObject({
    exitCode: 12,
    states: { distinct: 5050 },
    shortcuts: { switchedOff: [{ shortcut: "odd values" }] },
  });
});

test("an unknown name in shortcuts-off is refused", async () => {
  await expect(checked(counters(NOT_THREE), { set: { "shortcuts-off": "odd" } })).rejects.toThrow(
    "counters has no shortcut odd that can be switched off; choose among odd-values",
  );
});

test("the graph has the states of a revealed violation", () => {
  const graph = join(scratch.directory, "graph.dot");
  expect(dscheck([counters(NOT_THREE), "--nodes", "1", "--dump-graph", graph]).code).toBe(12);
  expect(readFileSync(graph, "utf8")).toContain("shortcuts-off=odd-values");
});

test("diff compares both versions without a shortcut that hides a violation in one", {
  tags: "costly",
}, () => {
  const old = counters(NOT_THREE);
  const repaired = readFileSync(old, "utf8").replace("(s.get(count, i) + step)", "(s.get(count, i) + 2)");
  const { code, stdout } = dscheck(["diff", old, scratch.write("repaired.ts", repaired)]);
  expect(code).toBe(1);
  expect(stdout).toContain("shortcuts-off=odd-values");
  // With the shortcut, two counters would have only 9 states.
  expect(stdout).toContain("old 36 states");
});

test("a hidden violation ends a search that is far too large", { tags: "costly" }, async () => {
  const report = await checked(counters(NOT_THREE), { nodes: 6, set: { size: 1000 } });
  expect(report).toMatchObject({ exitCode: 12, parameters: { nodes: 6, "shortcuts-off": "odd-values" } });
});

test("a large search that passes has its shortcuts tested", { tags: "costly" }, async () => {
  const report = await checked(
    counters('m.invariant("Small", { i: nodes }, (s, { i }) => s.get(count, i) >= 0);'),
    { nodes: 3, set: { size: 250 } },
  );
  // Three interchangeable counters have 127 * 126 * 125 / 6 combinations of 125 values.
  expect(report).toMatchObject({ exitCode: 0, states: { distinct: 333_375 } });
  expect(report.assumed!.at(-1)).toContain("tested on a small model");
});

/** `dscheck diff --refines` as a user runs it: verdicts, the engine's reductions, replay and `dscheck ci`. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// Each node sends itself one message, which it ignores.
scratch.write(
  "concrete.ts",
  `import { defineSpec } from "dscheck";
export default defineSpec({ name: "concrete", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 2);
  const done = m.perNode("done", nodes, false, { persistent: false });
  const net = m.network("net", nodes, { kind: "bag" });
  m.action("Finish", { i: nodes }, (s, { i }) => !s.get(done, i) && s.set(done, i, true).send(net, { to: i }));
  m.receive("Drop", net, (s) => s, { expected: false });
  m.ignore(net, done, () => true);
  m.final("Done", (s) => nodes.every((i) => s.get(done, i)));
} });`,
);

const counter = (limit: number): string => `import { defineSpec } from "dscheck";
export default defineSpec({ name: "counter", parameters: {}, model(m) {
  const count = m.cell("count", 0);
  const limit = m.bound("limit", ${limit});
  m.action("Count", (s) => s.within(limit, s.get(count) + 1) && s.set(count, s.get(count) + 1));
} });`;
scratch.write("counter.ts", counter(2));

const mapOf = (state: string, before = ""): string => `import { defineRefinement } from "dscheck";${before}
export default defineRefinement({ state: (s, { done, net }, { node }) => (${state}) });`;
const COUNT = "node.count((i) => s.get(done, i))";

function refine(
  map: string,
  words: readonly string[] = [],
  abstract = "counter.ts",
): [number | null, string] {
  scratch.write("map.ts", map);
  const given = ["diff", "concrete.ts", "--refines", abstract, "--map", "map.ts", "--workers", "1", ...words];
  const { code, stdout, stderr } = dscheck(given, scratch.directory);
  return [code, (stdout + stderr).replaceAll(/\s+/g, " ")];
}

test.each([
  [
    "a refinement",
    `{ count: ${COUNT} }`,
    0,
    "REFINES: under the map, every behaviour is a behaviour of counter",
  ],
  [
    "a wrong initial state",
    "{ count: 1 }",
    13,
    "The nearest abstract initial state has count = 0 instead of count = 1",
  ],
  ["a constant map", "{ count: 0 }", 15, "VACUOUS: the map gives the same abstract state"],
  ["a misspelt variable", "{ cuont: 0 }", 150, "map.ts:2: the refinement map gives cuont"],
  ["a map that throws", `{ count: ${COUNT} < 2 ? 0 : null.size }`, 76, "first: map.ts:2 export"],
  // With m.ignore on, the network would always be empty.
  [
    "a map of ignored messages",
    "{ count: node.count((i) => s.mailbox(net, i).size > 0) }",
    13,
    "Before: count = 1 After: count = 0",
  ],
])("%s", (_, state, code, text) => {
  expect(refine(mapOf(state))).toEqual([code, expect.stringContaining(text)]);
});

test("an impure map is refused", () => {
  const map = mapOf(`{ count: ${COUNT} > 0 && calls++ % 3 === 2 ? 5 : ${COUNT} }`, "let calls = 0;");
  expect(refine(map)).toEqual([78, expect.stringContaining("Refines")]);
});

test("an abstract spec that singles out an id is refused, and is violated without symmetry", () => {
  scratch.write(
    "in-order.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "in-order", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 2);
  const done = m.perNode("done", nodes, false);
  m.action("Next", (s) => { for (const i of nodes) if (!s.get(done, i)) return s.set(done, i, true); });
} });`,
  );
  const map = mapOf("{ done: (i) => s.get(done, i) }");
  expect(refine(map, [], "in-order.ts")).toEqual([78, expect.stringContaining("not symmetric")]);
  expect(refine(map, ["--no-symmetry"], "in-order.ts")[0]).toBe(13);
});

test("a search that a limit cuts has no verdict, and options of a comparison are refused", () => {
  const map = mapOf(`{ count: ${COUNT} }`);
  expect(refine(map, ["--max-depth", "1"])).toEqual([
    152,
    expect.stringContaining("STOPPED at --max-depth 1"),
  ]);
  expect(refine(map, ["--observe", "ends"])).toEqual([
    151,
    expect.stringContaining("no effect with --refines"),
  ]);
});

test("a map in place of the abstract spec is refused, and no report overwrites the map", () => {
  const map = mapOf(`{ count: ${COUNT} }`);
  expect(refine(map, [], "map.ts")).toEqual([
    150,
    expect.stringContaining("concrete.ts: the file of --refines must"),
  ]);
  expect(refine(map, ["--report", "json=map.ts"])).toEqual([151, expect.stringContaining("would overwrite")]);
});

test("a step that a bound blocks is named, and the counterexample can be replayed", () => {
  scratch.write("small.ts", counter(1));
  const reports = ["json=report.json", "scenario=trace.yaml"].flatMap((report) => ["--report", report]);
  expect(refine(mapOf(`{ count: ${COUNT} }`), reports, "small.ts")).toEqual([
    13,
    expect.stringContaining("A bound or budget of the abstract spec blocks Count here"),
  ]);
  for (const file of ["report.json", "trace.yaml"]) {
    const { stdout, stderr } = dscheck(["replay", file, "--format", "json"], scratch.directory);
    expect(JSON.parse(stdout).trace?.at(-1).failed, stderr).toEqual(["Refines"]);
  }
});

test("ci caches a refinement until the abstract spec or the map changes", { tags: "costly" }, () => {
  scratch.write(
    "ci/dscheck.config.ts",
    `import { defineConfig } from "dscheck";
export default defineConfig({ reports: [], checks: [
  { spec: "../concrete.ts", refines: "abstract.ts", map: "map.ts", allow: { neverEnabled: ["Drop"] } },
] });`,
  );
  const ci = (limit: number, count: string): unknown => {
    scratch.write("ci/abstract.ts", counter(limit));
    scratch.write("ci/map.ts", mapOf(`{ count: ${count} }`));
    const words = ["ci", "--config", "ci/dscheck.config.ts", "--workers", "1", "--format", "json"];
    const { verdict, checks } = JSON.parse(dscheck(words, scratch.directory).stdout);
    return [verdict, checks[0].cached];
  };
  expect(ci(2, COUNT)).toEqual(["as-expected", false]);
  expect(ci(2, COUNT)).toEqual(["as-expected", true]);
  expect(ci(1, COUNT)).toEqual(["violated", false]);
  expect(ci(2, "0")).toEqual(["unreached", false]);
});

/** Checks `spec` against `abstract`, with a map whose `state` function is given as text. */
function refineFiles(
  spec: string,
  abstract: string,
  state: string,
  ...words: string[]
): [number | null, string] {
  scratch.write("map.ts", `import { defineRefinement, value } from "dscheck";\n${state}`);
  const given = [spec, "--refines", abstract, "--map", "map.ts", "--workers", "1", ...words];
  const { code, stdout, stderr } = dscheck(given, scratch.directory);
  return [code, (stdout + stderr).replaceAll(/\s+/g, " ")];
}

test("the specs share no module variables, but they share record types", () => {
  scratch.write(
    "c#/shared.ts",
    `import { Record } from "immutable";
export const config = { limit: 0 }, Box = Record({ n: 0 }, "Box");`,
  );
  const file = scratch.write(
    "c#/boxed.ts",
    `import { defineSpec, integer } from "dscheck";
import { Box, config } from "./shared.ts";
export default defineSpec({ name: "boxed", parameters: { limit: integer({ default: 2, meaning: "limit" }) }, model(m, p) {
  config.limit = p.limit;
  const box = m.cell("box", Box());
  m.action("Count", (s) => s.get(box) instanceof Box && s.get(box).n < config.limit && s.set(box, Box({ n: s.get(box).n + 1 })));
  m.final("End", () => true);
} });`,
  );
  const to = (box: string): string =>
    `export default defineRefinement({ state: (s, { box }) => ({ box: ${box} }) });`;
  expect(refineFiles(file, file, to("s.get(box)"))[0]).toBe(0);
  expect(refineFiles(file, file, to("s.get(box)"), "--set", "limit=3")).toEqual([
    13,
    expect.stringContaining("DOES NOT REFINE after 3 steps"),
  ]);
  expect(refineFiles(file, file, to("value({ n: s.get(box).n })"))[1]).toContain(
    "a value object instead of the Record Box",
  );
});

test("--no-symmetry is refused for a spec that calls arrange()", () => {
  const file = scratch.write(
    "ring.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "ring", model(m) {
  const nodes = m.scalarset("node", 2), first = m.cell("first", null);
  m.initial((s, arrange) => s.set(first, arrange(nodes)[0]));
} });`,
  );
  const map = "export default defineRefinement({ state: () => ({ count: 0 }) });";
  expect(refineFiles(file, "counter.ts", map, "--no-symmetry")).toEqual([
    151,
    expect.stringContaining("only one order of the ids"),
  ]);
});

test("--minimal-faults finds the faults that break a refinement", () => {
  const map = `export default defineRefinement({ state: (s, { done }, { node }) => ({ count: ${COUNT} }) });`;
  expect(refineFiles("concrete.ts", "counter.ts", map, "--faults", "restart=1", "--minimal-faults")).toEqual([
    1,
    expect.stringContaining("Refines restart=1, after 2 steps"),
  ]);
});

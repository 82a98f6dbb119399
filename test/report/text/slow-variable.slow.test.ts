import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Most specs here have the same 150 × 150 states. */
function reportOf(model: string, distinct = "22,500", ...words: string[]): string {
  const file = scratch.write(
    "spec.ts",
    `import { defineSpec, value } from "dscheck";
    import { List, Range, Set } from "immutable";
    export default defineSpec({ name: "pair", parameters: {}, model(m) { const next = (n) => (n + 1) % 150; ${model} } });`,
  );
  const command = [join(ROOT, "bin/dscheck.js"), file, "--no-deadlock", ...words];
  const { stdout } = spawnSync(process.execPath, command, { encoding: "utf8" });
  expect(stdout).toContain(`${distinct} distinct`);
  return stdout;
}

test("the report names a cell that is new in every state, and what to do", { tags: "costly" }, () => {
  expect(
    reportOf(`const all = m.cell("all", List([0, 0]));
    m.action("Up", { i: [0, 1] }, (s, { i }) => s.update(all, (both) => both.update(i, next)));`),
  ).toMatch(/^Next +all has too many distinct values.*m\.perNode/ms);
});

test("it names none where the same state has several variables", () => {
  expect(
    reportOf(`const cells = [m.cell("a", 0), m.cell("b", 0)];
    m.action("Up", { i: [0, 1] }, (s, { i }) => s.update(cells[i], next));`),
  ).not.toContain("Next");
});

test("it names such a variable of a node, too", { tags: "costly" }, () => {
  expect(
    reportOf(`const nodes = m.scalarset("node", 1);
    const own = m.perNode("own", nodes, List([0, 0]));
    m.action("Up", { i: nodes, k: [0, 1] }, (s, { i, k }) => s.update(own, i, (both) => both.update(k, next)));`),
  ).toMatch(/^Next +own has too many distinct values(?!.*m\.perNode).*Reset\s+each/ms);
});

test("it names the functions that go through all of a split Set, until they ask for one member", {
  tags: "costly",
}, () => {
  const subsets = (isSent: string): string => `const sent = m.cell("sent", Set());
    const isSent = (s, n) => ${isSent};
    m.action("Send", { n: Range(0, 13) }, (s, { n }) => s.update(sent, (all) => all.add(value({ n }))));
    m.action("Look", (s) => isSent(s, 0) && s);
    m.invariant("Bounded", (s) => !isSent(s, 13));`;
  expect(reportOf(subsets("s.get(sent).some((one) => one.n === n)"), "8,192")).toMatch(
    /^Next +Look and Bounded iterate over all of sent,.*has\(\)/ms,
  );
  const repaired = reportOf(subsets("s.get(sent).has(value({ n }))"), "8,192", "--verbose");
  expect(repaired).toMatch(/sent: stored key by key/);
  expect(repaired).not.toContain("Next");
});

test("it names a split Set whose members name no nodes", { tags: "costly" }, () => {
  expect(
    reportOf(
      `const sent = m.cell("sent", Set());
    m.action("Send", { n: Range(0, 15) }, (s, { n }) => s.update(sent, (all) => all.add(value({ n }))));`,
      "32,768",
    ),
  ).toMatch(/^Next +dscheck stores many members of sent together as one value.*"from"\s+and\s+"to"/ms);
});

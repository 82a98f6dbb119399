/** The reports of the plain command, with its real defaults. */
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function plain(words: readonly string[], directory = scratch.directory) {
  const { code, stdout } = dscheck([...words], directory, { DSCHECK_ONE_MODEL: undefined });
  return { code, stdout, lines: stdout.trimEnd().split("\n"), prose: stdout.replaceAll(/\s+/g, " ") };
}

function reportOf(model: string, fields = "", ...words: string[]) {
  scratch.write(
    "spec.ts",
    `import { defineSpec, integer } from "dscheck";
import { List, Map } from "immutable";
export default defineSpec({ name: "spec", ${fields} model(m, p) { ${model} } });`,
  );
  return plain(["spec.ts", ...words]);
}

const STEPS = "parameters: { steps: integer({ default: 2, max: 3 }) },";

const COUNTERS = `
  const nodes = m.scalarset("node", 2);
  const count = m.perNode("count", nodes, 0, { persistent: false });
  const steps = m.budget("steps", p.steps);
  m.action("Count", { i: nodes }, (s, { i }) => s.spend(steps).update(count, i, (n) => n + 1));
  for (const name of ["A", "B", "C", "D", "E"]) m.invariant(name, (s) => nodes.every((i) => s.get(count, i) < 9));
  m.fair("weak", "Count");
  m.eventually("Counts", (s) => nodes.some((i) => s.get(count, i) > 0));`;

describe("a pass", () => {
  test("is one table with every property, and advises no fault that a row has had", () => {
    const { code, lines, prose } = reportOf(COUNTERS, STEPS);
    expect(code).toBe(0);
    expect(lines.length).toBeLessThanOrEqual(16);
    expect(lines[0]).toBe("Sizes     spec.ts, each with steps=2, 2 node ids");
    expect(lines[1]).toMatch(/^ {2}restart +states {2}checked$/);
    expect(lines[2]).toMatch(/^ {2}0 +4 {2}everything \(main\)$/);
    expect(lines[3]).toMatch(/^ {2}(1|any) +\d+ {2}safety; deadlocks unchecked$/);
    expect(prose).toContain("A, B, C, D and E hold; Counts holds where checked");
    expect(prose).toContain("Tried no bug in a short search with steps=3");
    expect(prose).not.toMatch(/--faults restart|Faults none/);
    expect(lines.at(-1)).toBe(
      "Verdict   HOLDS WITHIN BOUNDS: no violation in 2 sizes, 1 checked only in part.",
    );
  });

  test('says "safety only" of the rows that check what --only safety checks', () => {
    const checks = 'checks: [{ parameters: { steps: 3 }, only: "safety" }], notTolerated: ["restart"],';
    expect(reportOf(COUNTERS, STEPS + checks).stdout).toMatch(/^ {2}3 +\d+ {2}safety only$/m);
  });

  test("gives a column to a limit that is no parameter, and keeps what limits any row", () => {
    const { stdout, prose } = reportOf(
      `const nodes = m.scalarset("node", 2);
      const count = m.perNode("count", nodes, 0, { persistent: true });
      const top = m.bound("top", 2 * p.steps);
      m.faults(nodes, { crash: p.steps - 2 });
      if (p.steps > 2) m.assume("disks never lie");
      m.action("Count", { i: nodes }, (s, { i }) => s.within(top, s.get(count, i) + 1) && s.update(count, i, (n) => n + 1));
      m.invariant("Small", (s) => nodes.every((i) => s.get(count, i) < 9));`,
      `${STEPS} checks: [{ parameters: { steps: 3 } }], notTolerated: ["restart"],`,
    );
    expect(stdout).toMatch(/^Sizes {5}spec.ts, each with 2 node ids\n {2}steps +top +crash +states/);
    expect(prose).toContain("Assumed but not checked: disks never lie");
  });

  test("shows a limit that is lower than the parameter of its name, and one that a row lacks", () => {
    const { stdout } = reportOf(
      `const [count, other] = [m.cell("count", 0), m.cell("other", 0)];
      const top = m.bound("steps", Math.min(p.steps, 2));
      const height = p.steps > 2 ? null : m.bound("height", 1);
      m.action("Count", (s) => s.within(top, s.get(count) + 1) && s.update(count, (n) => n + 1));
      m.action("Other", (s) => (height ? s.within(height, s.get(other) + 1) : s.get(other) < 4) && s.update(other, (n) => n + 1));
      m.invariant("Small", (s) => s.get(count) < 3);`,
      `${STEPS} checks: [{ parameters: { steps: 3 } }],`,
    );
    expect(stdout).toMatch(/each with steps limit=2\n {2}steps +height .*\n {2}3 +none /);
  });

  test("of Raft with three nodes has at most 20 lines of 80 columns, apart from its command", () => {
    const { code, lines } = plain(["specs/raft.ts", "--nodes", "3"], ROOT);
    expect(code).toBe(0);
    expect(lines.length).toBeLessThanOrEqual(20);
    expect(lines.filter((line) => line.length > 80 && !line.includes("npx dscheck"))).toEqual([]);
  });
});

describe("a failure", () => {
  test("shows the recorded event and an unchanged value behind it, and has one command", () => {
    const { code, stdout } = reportOf(`
      const [index, isOpen] = [m.cell("index", 0), m.cell("isOpen", false)];
      const lowest = m.history("lowest", 9, (before, event: number) => Math.min(before, event));
      m.action("Open", (s) => s.set(isOpen, true));
      m.action("Serve", (s) => s.get(isOpen) && s.record(lowest, s.get(index)));
      m.invariant("Fresh", (s) => s.get(lowest) > 0);`);
    expect(code).toBe(12);
    expect(stdout).toMatch(/Serve\n +recorded +0 in lowest\n/);
    expect(stdout).toMatch(/^ {2}index +0 {2}\(initial value, read by step 2\)$/m);
    expect(stdout.match(/npx dscheck/g)).toHaveLength(1);
    expect(stdout.match(/violated/gi)).toHaveLength(1);
  });

  test("marks the writer of each entry of a Map that the property read", () => {
    const { stdout } = reportOf(`
      const [at, slots] = [m.cell("at", 0), m.cell("slots", Map<number, number>())];
      m.action("Put", (s) => s.get(at) % 8 === 0 && s.update(slots, (all) => all.set(s.get(at), 1)).update(at, (n) => n + 1));
      m.action("Move", (s) => s.get(at) % 8 !== 0 && s.update(at, (n) => n + 1));
      m.invariant("Single", (s) => s.get(slots).size < 2);`);
    expect(stdout.match(/^\* +\d+ {2}Put/gm)).toHaveLength(2);
  });

  test("says that a message has overtaken another", () => {
    const { prose } = reportOf(`
      const nodes = m.orderedIds("node", 2);
      const [from, to] = nodes;
      const [sent, got] = [m.cell("sent", 0), m.cell("got", List<number>())];
      const net = m.network<{ type: "Copy"; from: typeof from; to: typeof to; v: number }>("net", nodes, { kind: "bag" });
      m.action("Write", (s) => s.get(sent) < 2 && s.update(sent, (n) => n + 1).send(net, { type: "Copy", from, to, v: s.get(sent) }));
      m.receive("OnCopy", net, "Copy", (s, { v }) => s.update(got, (all) => all.push(v)));
      m.invariant("InOrder", (s) => s.get(got).every((v, at) => v === at));`);
    expect(prose).toContain("Cause Step 3 received the Copy of step 2 before that of step 1.");
  });

  test("does not say so of a message that was lost", () => {
    const { code, prose } = reportOf(
      `
      const nodes = m.orderedIds("node", 2);
      const [from, to] = nodes;
      const [sent, got] = [m.cell("sent", 0), m.cell("got", List<number>())];
      const net = m.network<{ type: "Copy"; from: typeof from; to: typeof to; v: number }>("net", nodes, { kind: "fifo" });
      m.faults(nodes, { disconnect: 1 });
      m.action("Write", (s) => s.get(sent) < 2 && s.update(sent, (n) => n + 1).send(net, { type: "Copy", from, to, v: s.get(sent) }));
      m.receive("OnCopy", net, "Copy", (s, { v }) => s.update(got, (all) => all.push(v)));
      m.invariant("InOrder", (s) => s.get(got).every((v, at) => v === at));`,
      "",
      "--no-deadlock",
    );
    expect(code).toBe(12);
    expect(prose).not.toContain("before that of step");
  });
});

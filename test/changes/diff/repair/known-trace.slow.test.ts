/** `diff` with a key of `--repeat` or a scenario as the evidence of the bug. */
import { afterAll, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The bug: a node that has written twice loses data. `loses` and `mayWrite` are the code of the repair. */
function specWith({ loses = "false", mayWrite = "true", cost = "1", more = "" } = {}): string {
  return `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "writes",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 4, meaning: "nodes" }),
    writes: integer({ default: 4, max: 6, meaning: "writes" }),
    syncs: integer({ default: 2, max: 6, meaning: "syncs" }),
    fixed: flag({ default: false, meaning: "repair" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const [count, lost] = [m.perNode("count", nodes, 0), m.cell("lost", false)];
    const [writes, syncs] = [m.budget("writes", p.writes), m.budget("syncs", p.syncs)];
    m.action("Write", { i: nodes }, (s, { i }) => {
      const n = s.get(count, i) + 1;
      if (p.fixed && !(${mayWrite})) return;
      return s.spend(writes, p.fixed ? ${cost} : 1).set(count, i, n).set(lost, p.fixed ? ${loses} : n === 2);
    });
    const disk = m.cell("disk", false);
    m.action("Sync", (s) => s.spend(syncs).set(disk, !s.get(disk)));
    m.invariant("Kept", (s) => !s.get(lost));
    ${more}
  },
});`;
}

const SCENARIO = `spec: writes.ts
parameters: { nodes: 3, fixed: false }
steps: [Write(n2), Write(n1), Sync, Write(n1)]
expect: violated:Kept
`;

/** The key of two writes by one node. */
const KEY = "w0.0.0";

function run(...words: string[]) {
  const { code, stdout, stderr } = dscheck([...words, "--workers", "1"], scratch.directory);
  return { code, stdout, stderr, text: stdout.replaceAll(/\s+/g, " ") };
}

function diff(spec: string, ...words: string[]) {
  scratch.write("writes.ts", spec);
  scratch.write("lost.yaml", SCENARIO);
  return run("diff", ...words, "--set", "new:fixed=true");
}

function reportOf(spec: string, ...words: string[]): RepairReport {
  return JSON.parse(diff(spec, ...words, "--format", "json").stdout);
}

const modelsOf = ({ rows }: RepairReport) => rows.map(({ size, lowered }) => ({ size, ...lowered }));

/** With this, only the given model has more states than `FEW_STATES`, or than the walks can cover. */
const NOISE = `const noise = m.cell("noise", 0);
    if (p.writes > 3) m.action("Noise", { by: [1, 2, 3] }, (s, { by }) => s.set(noise, (4 * s.get(noise) + by) % 1e9));`;
const FEW_STATES = ["--max-states", "100"];

test.each([
  ["a scenario", ["lost.yaml"]],
  ["a key", ["writes.ts", "--repeat", KEY, "--seed", "1"]],
])("%s leads to the smallest model that shows the bug, also below the default size", (_, words) => {
  const report = reportOf(specWith(), ...words);
  expect(report).toMatchObject({ repaired: true, exitCode: 0, countedSizes: [2, 3] });
  expect(modelsOf(report)).toEqual([{ size: 3 }, { size: 2, writes: 2, syncs: 0 }]);
  for (const { bug, repair } of report.rows) {
    expect(bug).toMatchObject({ search: "trace", failure: { name: "Kept" } });
    expect(repair).toMatchObject({ search: "ordinary", failure: null });
  }
});

test("the verdict names the lowered model if the given one is too large", { tags: "costly" }, () => {
  const { code, text } = diff(specWith({ more: NOISE }), "lost.yaml", ...FEW_STATES);
  expect(text).toContain("repair nothing found, which is no evidence");
  expect(text).toContain("REPAIRED: with nodes=2 and 3,");
  expect(text).toContain(
    "LOWERED model, with nodes=3, writes=3 and syncs=1; and with nodes=2, writes=2 and syncs=0.",
  );
  expect(code).toBe(0);
});

test("with --max-nodes, each size from the smallest one must count", { tags: "costly" }, () => {
  expect(reportOf(specWith(), "lost.yaml", "--max-nodes", "4")).toMatchObject({
    repaired: true,
    countedSizes: [2, 3, 4],
  });
  expect(diff(specWith({ loses: "p.nodes === 4 && n === 2" }), "lost.yaml", "--max-nodes", "4").code).toBe(1);
});

test.each([
  ["changes nothing", "n === 2", "trace"],
  ["fails only deep in the given model", "s.get(noise) > 4 ** 9", "walks"],
  ["fails only with three nodes", "p.nodes === 3 && n === 2", "trace"],
  ["only delays the bug beyond the smallest model", "n === 4", "ordinary"],
])("a repair that %s is refuted in the given model", (_, loses, search) => {
  const report = reportOf(specWith({ loses, more: NOISE }), "lost.yaml", ...FEW_STATES);
  expect(report).toMatchObject({ repaired: false, exitCode: 1, rows: [{ size: 3, repair: { search } }] });
});

test("a repair that fails only with fewer nodes than the default is undecided", { tags: "costly" }, () => {
  const { code, text } = diff(specWith({ loses: "p.nodes === 2 && n === 2" }), "lost.yaml");
  expect(text).toContain("UNDECIDED: there is no evidence for the repair with nodes=2.");
  expect(text).toContain("give that parameter a min");
  expect(code).toBe(152);
});

test("a repair is undecided if only a budget blocks the trace in the given model", { tags: "costly" }, () => {
  const spec = specWith({ loses: "n === 2", cost: "3", more: NOISE });
  const report = reportOf(spec, "lost.yaml", ...FEW_STATES);
  expect(report).toMatchObject({
    repaired: null,
    rows: [{ doubt: expect.stringContaining("only a budget") }],
  });
});

test("a repair that waits for a budget of 0 is checked with that budget at 1", { tags: "costly" }, () => {
  const report = reportOf(specWith({ mayWrite: "s.left(syncs) < p.syncs" }), "lost.yaml");
  expect(report.rows.map(({ doubt }) => doubt)).toEqual([
    null,
    "the repair never enables Write with syncs=0",
    null,
  ]);
  expect(modelsOf(report).at(-1)).toEqual({ size: 2, writes: 2, syncs: 1 });
  expect(report.repaired).toBe(true);
});

test("a lowered model does not count if the repair acts only in a larger one", { tags: "costly" }, () => {
  const spec = specWith({ mayWrite: "p.syncs - s.left(syncs) >= 2", more: NOISE });
  const { rows, repaired } = reportOf(spec, "lost.yaml", ...FEW_STATES);
  const withOneSync = rows.find(({ size, lowered }) => size === 2 && lowered?.syncs === 1);
  expect(withOneSync?.doubt).toBe("the repair enables Write only in a larger model");
  expect(repaired).toBeNull();
});

/** A second bug: one step loses data. The repair removes it, and hides the bug of two writes from short searches and walks. */
function withTwoBugs(mayWrite: string): string {
  const more = `m.action("Wipe", (s) => !p.fixed && s.spend(syncs).set(lost, true));
    const noise = m.cell("noise", 0), open = m.cell("open", 0);
    m.action("Open", (s) => p.fixed && s.get(open) < 40 && s.set(open, s.get(open) + 1));
    if (p.writes > 3)
      m.action("Noise", { by: [1, 2, 3] }, (s, { by }) => s.set(noise, (61 * s.get(noise) + by) % 1e9));`;
  return specWith({ loses: "n === 2", mayWrite, more });
}

test("the repair gets the steps of the scenario, although another bug has a shorter trace", () => {
  expect(reportOf(withTwoBugs("true"), "lost.yaml", ...FEW_STATES)).toMatchObject({
    repaired: false,
    rows: [{ bug: { failure: { steps: 4 } }, repair: { search: "trace" } }],
  });
});

test("the trace's own model refutes a repair of only the bug in the smallest model", {
  tags: "costly",
}, () => {
  const spec = withTwoBugs("s.get(open) === 40 && p.writes < 4");
  const report = reportOf(spec, "lost.yaml", "--max-states", "2000");
  expect(report.repaired).toBe(false);
  expect(report.rows.at(-1)).toMatchObject({ lowered: { writes: 3 }, repair: { search: "ordinary" } });
});

test("a repair is undecided if it fails with too few nodes for another given number", {
  tags: "costly",
}, () => {
  const spec = specWith({ loses: "n === 2 && p.nodes <= p.liars" })
    .replace("default: 3, min: 1", "default: 2, min: 1")
    .replace("fixed: flag", 'liars: integer({ default: 1, max: 2, meaning: "liars" }), fixed: flag');
  const { repaired, rows } = reportOf(spec, "lost.yaml", "--set", "liars=2");
  expect(rows[1]).toMatchObject({ size: 2, unrelated: "a correct protocol may fail with so few nodes" });
  expect(repaired).toBeNull();
});

test.each([
  ["is no evidence if the given budgets end it", "s.left(writes) > 0", "p.writes - s.left(writes) > 2", true],
  ["refutes the repair if it stays with the given budgets", "n < 2", "p.nodes > 2", false],
])("a deadlock in a lowered model %s", { tags: "costly" }, (_, mayWrite, guard, repaired) => {
  const spec = specWith({ mayWrite })
    .replace("default: 3, min: 1", "default: 2, min: 1")
    .replace("(s) => s.spend(syncs)", `(s) => (!p.fixed || ${guard}) && s.spend(syncs)`);
  expect(reportOf(spec, "lost.yaml").repaired).toBe(repaired);
});

test("--max-states lets the search of the given model end", { tags: "costly" }, () => {
  // The six digits give 8 ** 6 = 262,144 states, which is more than a short search gets.
  const more = `const digits = [..."abcdef"].map((name) => m.cell(name, 0));
    if (p.writes > 3)
      for (const [at, digit] of digits.entries())
        m.action("Set" + at, { to: [1, 2, 3, 4, 5, 6, 7] }, (s, { to }) =>
          s.left(writes) === p.writes && s.get(digit) === 0 && s.set(digit, to));`;
  const spec = specWith({ mayWrite: "digits.every((digit) => s.get(digit) === 0)", more });
  const words = ["--repeat", KEY, "--set", "syncs=0", "--max-states", "400000"];
  const [given] = reportOf(spec, "writes.ts", ...words).rows;
  expect(given.repair).toMatchObject({ search: "ordinary", verdict: "holds-within" });
});

test("the user must say whether the new default of a recorded number is the repair", () => {
  scratch.write("writes.ts", specWith());
  scratch.write("lost.yaml", SCENARIO.replace("fixed: false", "syncs: 2"));
  scratch.write("repaired.ts", specWith().replace("default: 2", "default: 3"));
  const { code, stderr } = run("diff", "lost.yaml", "repaired.ts");
  expect([code, stderr]).toEqual([
    151,
    expect.stringContaining("give --set new:syncs=3 if that is the repair"),
  ]);
});

test("a goal that the smallest model misses neither refutes the repair nor counts", {
  tags: "costly",
}, () => {
  const more = `m.reachable("Synced", (s) => s.left(syncs) < p.syncs);`;
  const report = reportOf(specWith({ more }), "lost.yaml");
  expect(report.rows.map(({ repair }) => repair!.unreached)).toEqual([undefined, ["Synced"], undefined]);
  expect(report.repaired).toBe(true);
});

test("a pass without the property of the bug does not count", () => {
  const spec = specWith({ loses: "n === 2", more: `m.invariant("Sane", (s) => s.left(writes) >= 0);` });
  const { code, text } = diff(spec, "lost.yaml", "--property", "Sane");
  expect([code, text]).toEqual([152, expect.stringContaining("Kept is not checked")]);
});

test("the repair may be a new default of a switch that the scenario records", { tags: "costly" }, () => {
  scratch.write("writes.ts", specWith());
  scratch.write("lost.yaml", SCENARIO);
  scratch.write("repaired.ts", specWith().replace("default: false", "default: true"));
  expect(run("diff", "lost.yaml", "repaired.ts").code).toBe(0);
});

test.each([
  [
    ["writes.ts", "--repeat", "w0"],
    "--repeat: the key leads to no violation in the old version (writes.ts); give",
  ],
  [["writes.ts", "--repeat", "what?"], '--repeat: "what?" is not a key'],
  [["writes.ts", "--seed", "2"], "--seed has no effect on diff without --repeat"],
  [["writes.ts", "--repeat", KEY, "--simulate"], "--simulate has no effect on diff with --repeat"],
  [["lost.yaml", "--repeat", KEY], "--repeat has no effect with a scenario"],
  [["lost.yaml", "--set", "writes=2"], "; the scenario must fail in the old version (writes.ts)"],
  [
    ["lost.yaml", "--set", "old:fixed=true"],
    "lost.yaml: nothing fails at the last step; the scenario must fail",
  ],
  [["lost.yaml", "--max-nodes", "1"], "--max-nodes 1 is below the smallest model"],
])("diff %j is refused in one line", (words, message) => {
  const { code, stderr } = diff(specWith(), ...words);
  expect([code, stderr.trimEnd().split("\n")]).toEqual([151, [expect.stringContaining(message)]]);
});

/** Returns the arguments of the `diff` command that a failing simulation prints. */
function printedAfter(spec: string, ...words: string[]): string[] {
  scratch.write("writes.ts", spec);
  return /npx dscheck (diff .*)/.exec(run("writes.ts", "--simulate", ...words).stdout)![1].split(" ");
}

test("a failure prints a command that needs no copy if a switch repairs the spec", () => {
  const spec = specWith()
    .replaceAll("p.fixed", 'p.bug === "none"')
    .replace("flag, integer", "choice, integer")
    .replace("fixed: flag({ default: false", 'bug: choice(["none", "lossy"], { default: "none"');
  const words = printedAfter(spec, "--set", "bug=lossy");
  expect(words.join(" ")).toMatch(/^diff writes\.ts --set old:bug=lossy --set new:bug=none --repeat w\S+$/);
  expect(run(...words).code).toBe(0);
});

test("a failure prints a command with a copy if no switch repairs the spec", { tags: "costly" }, () => {
  const spec = specWith().replace(/ +fixed: flag.*\n/, "");
  const words = printedAfter(spec.replaceAll("p.fixed", "false"));
  expect(words.slice(0, 4)).toEqual(["diff", "writes.ts", "writes-repaired.ts", "--repeat"]);
  scratch.write("writes-repaired.ts", spec.replaceAll("p.fixed", "true"));
  expect(run(...words).code).toBe(0);
});

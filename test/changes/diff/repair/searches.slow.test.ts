/** The searches that `--max-nodes` chooses, and its output while it runs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { BINARY, cleanEnvironment, dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Each node counts its steps. `declarations` has the properties. */
function counters(declarations: string): string {
  return scratch.write(
    "counters.ts",
    `import { assert, defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "counters",
  parameters: {
    nodes: integer({ default: 2, max: 9, meaning: "nodes" }),
    top: integer({ default: 3, simulate: 50, max: 99, meaning: "the highest count" }),
    fixed: flag({ default: false, meaning: "repair" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("node", p.nodes);
    const count = m.perNode("count", nodes, 0);
    const top = m.bound("top", p.top);
    m.action("Count", { i: nodes }, (s, { i }) => s.within(top, s.get(count, i) + 1) && s.set(count, i, s.get(count, i) + 1));
    ${declarations}
  },
});`,
  );
}

const below = (limit: number) =>
  `m.invariant("Low", { i: nodes }, (s, { i }) => p.fixed || s.get(count, i) < ${limit});`;
const FIXED = "--set new:fixed=true";
const LARGE = "--nodes 6 --max-nodes 6 --max-states 2000";

function reportOf(spec: string, words: string): RepairReport {
  return JSON.parse(
    dscheck(["diff", spec, ...words.split(" "), "--workers", "1", "--format", "json"]).stdout,
  );
}

const searchesOf = ({ rows }: RepairReport) => rows.map(({ bug, repair }) => [bug.search, repair?.search]);

test.each([
  ["an invariant", below(2)],
  [
    "an assertion",
    'm.action("Look", { i: nodes }, (s, { i }) => { assert(p.fixed || s.get(count, i) < 2, "low"); return s; });',
  ],
  [
    "a temporal property",
    `const done = m.cell("done", false); m.action("End", (s) => p.fixed && s.set(done, true));
    m.fair("weak", "End"); m.eventually("Done", (s) => s.get(done));`,
  ],
])("the trace of %s is tried first at the next size", (_, declarations) => {
  const report = reportOf(counters(declarations), `${FIXED} --max-nodes 3`);
  expect([report.repaired, ...searchesOf(report)]).toEqual([
    true,
    ["ordinary", "ordinary"],
    ["trace", "ordinary"],
  ]);
  // The default of a simulation would be another model.
  expect(report.rows[1].bug.command).toMatch(/top=3 --simulate .*--repeat/);
});

test("walks find a bug that the search does not reach, and sets of states check its repair", {
  tags: "costly",
}, () => {
  expect(reportOf(counters(below(12)), `${FIXED} --set top=12 ${LARGE}`)).toMatchObject({
    repaired: true,
    rows: [{ bug: { search: "walks", earlierSearch: "ordinary" }, repair: { search: "reduced" } }],
  });
});

test("a repair whose ordinary search stops is checked with sets of states", { tags: "costly" }, () => {
  expect(reportOf(counters(below(1)), `${FIXED} ${LARGE}`)).toMatchObject({
    repaired: true,
    rows: [{ repair: { search: "reduced", earlierSearch: "ordinary" }, notChecked: { deadlocks: true } }],
  });
});

test("a limit that leads to sets of states does not hide the deadlock of a repair", {
  tags: "costly",
}, () => {
  const spec = counters(below(1));
  scratch.write(
    "counters.ts",
    readFileSync(spec, "utf8").replace("=> s.within", "=> !(p.fixed && s.get(count, i) === 2) && s.within"),
  );
  expect(reportOf(spec, `${FIXED} --nodes 6 --max-nodes 6 --max-states 300`)).toMatchObject({
    repaired: false,
    rows: [{ repair: { verdict: "deadlock" } }],
  });
});

test("a limit that leads to sets of states does not hide a liveness bug of a repair", () => {
  const stalls = `const done = m.cell("done", false);
    m.action("End", (s) => !p.fixed && s.set(done, true)); m.action("Idle", (s) => s);
    m.fair("weak", "End"); m.eventually("Done", (s) => s.get(done));`;
  expect(
    reportOf(counters(below(1) + stalls), `${FIXED} --nodes 6 --max-nodes 6 --max-states 300 --reduce`),
  ).toMatchObject({
    repaired: false,
    rows: [{ repair: { failure: { name: "Done" } } }],
  });
});

test("a failure in a walk is no evidence for a repair with a lower bound", { tags: "costly" }, () => {
  expect(reportOf(counters(below(12)), `--set old:top=12 --simulate ${LARGE}`)).toMatchObject({
    repaired: null,
    rows: [{ bug: { search: "walks" }, doubt: expect.stringContaining("changed bound top (12 -> 3)") }],
  });
});

const ENDLESS = 'const n = m.cell("n", 0); m.action("Tick", (s) => s.set(n, s.get(n) + 1));';

test("walks are no evidence for a repair", () => {
  const report = reportOf(
    counters(below(1) + ENDLESS),
    `${FIXED} --simulate --reduce --max-nodes 2 --max-states 50`,
  );
  expect(report).toMatchObject({
    exitCode: 152,
    rows: [{ repair: { verdict: "stopped", search: "reduced" } }],
  });
});

test.each([
  [5, [{}]],
  [20, [{}, { top: 4 }]],
])("no budget rises after a search that stopped at %i states", (states, raised) => {
  const { rows } = reportOf(counters(below(6)), `${FIXED} --max-nodes 2 --max-states ${states}`);
  expect(rows.map((row) => row.raised)).toEqual(raised);
});

/** A node hears of terms. The bug lets a stale message change it, which the search of any number of rounds refuses. */
const TERMS = `import { defineSpec, flag, integer } from "dscheck";
import { Record } from "immutable";
const Server = Record({ term: 0, stale: 0 }, "Server");
export default defineSpec({
  name: "terms",
  parameters: {
    maxTerm: integer({ default: 2, max: 12, meaning: "the highest term" }),
    fixed: flag({ default: false, meaning: "repair" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode("server", nodes, Server());
    const net = m.network("net", nodes, { kind: "bag" });
    const maxTerm = m.bound("maxTerm", p.maxTerm);
    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const term = s.get(server, i).term + 1;
      const news = nodes.others(i).map((to) => ({ type: "Term", from: i, to, term }));
      return s.within(maxTerm, term) && s.set(server, i, s.get(server, i).set("term", term)).send(net, news);
    });
    m.receive("Hear", net, "Term", (s, { to, term }) => {
      const me = s.get(server, to);
      if (term >= me.term) return s.set(server, to, me.set("term", term));
      return p.fixed ? s : s.set(server, to, me.set("stale", 1));
    });
    m.invariant("Fresh", { i: nodes }, (s, { i }) => s.get(server, i).stale === 0);
  },
});`;

/** The ordinary search of four terms has more states, and the searches of sets have fewer. */
const STOPS = "--reduce --max-states 150";

test.each([
  [`${FIXED} --set maxTerm=any`, true, { repair: { search: "any-rounds" } }],
  [`${FIXED} --reduce`, true, { bug: { search: "reduced" }, repair: { search: "ordinary" } }],
  [`${FIXED} --set maxTerm=4 ${STOPS}`, true, { repair: { search: "reduced" } }],
  [
    `${FIXED} --set old:maxTerm=any --set new:maxTerm=3`,
    null,
    { doubt: expect.stringContaining("changed bound maxTerm (any -> 3)") },
  ],
])("any number of rounds: %s", { tags: "costly" }, (words, repaired, row) => {
  expect(reportOf(scratch.write("terms.ts", TERMS), `${words} --max-nodes 2`)).toMatchObject({
    repaired,
    rows: [row],
  });
});

test("a pass for any number of rounds does not count if the bug's trace fails in the repair too", {
  tags: "costly",
}, () => {
  const late = TERMS.replace("p.fixed ? s", "term !== 10 ? s");
  const words = `${FIXED} --set maxTerm=any --simulate --max-nodes 2`;
  expect(reportOf(scratch.write("late.ts", late), words)).toMatchObject({
    repaired: false,
    rows: [{ repair: { search: "trace", failure: { name: "Fresh" } } }],
  });
});

test.each([
  ["a failure beyond the bound", "p.fixed && term < 5 ? s", 4, true],
  ["a pass that needs the missing bound", "p.fixed && me.term !== p.maxTerm ? s", 2, false],
  ["a failure in a round that any does not test", "p.fixed && me.term !== 8 ? s", 8, false],
])("a search of the bounded model decides for %s", (_, guard, maxTerm, repaired) => {
  const spec = scratch.write("bounded.ts", TERMS.replace("p.fixed ? s", guard));
  const report = reportOf(spec, `${FIXED} --set maxTerm=${maxTerm} ${STOPS} --max-nodes 2`);
  expect(report).toMatchObject({
    repaired,
    rows: [{ repair: { search: expect.stringMatching(/^(?!any)/) } }],
  });
});

test.each([
  [
    "reads its bound",
    TERMS.replace("max: 12,", "max: 12, allowsAny: true,").replace(
      "p.fixed ?",
      "p.fixed && term <= p.maxTerm ?",
    ),
    { verdict: "holds-within", search: "reduced" },
  ],
  [
    "reaches a goal only beyond its bound",
    TERMS.replace(
      "m.invariant(",
      'm.reachable("Late", { i: nodes }, (s, { i }) => s.get(server, i).term > 4); $&',
    ),
    { verdict: "unreached", search: "reduced" },
  ],
])("any number of rounds does not stand in for a repair that %s", (_, text, repair) => {
  const { rows } = reportOf(
    scratch.write("reading.ts", text),
    `${FIXED} --set maxTerm=4 ${STOPS} --max-nodes 2`,
  );
  expect(rows).toMatchObject([{ repair }]);
});

test("a spec that loops up to its bound is never declared with any number of rounds", () => {
  const looping = TERMS.replace(
    "const nodes",
    "const terms = []; for (let at = 0; at < p.maxTerm; at++) terms.push(at);\n$&",
  );
  expect(
    reportOf(scratch.write("looping.ts", looping), `${FIXED} --set maxTerm=4 ${STOPS} --max-nodes 2`)
      .repaired,
  ).toBe(true);
});

test("with four nodes, walks find the deadlock of a repair whose bug needed walks", {
  tags: "costly",
}, () => {
  const stuck = TERMS.replace('"node", 2', '"node", 4')
    .replace("p.fixed ? s", "term < 10 ? s")
    .replace("return s.within", "return !p.fixed && s.within");
  expect(
    reportOf(scratch.write("stuck.ts", stuck), `${FIXED} --set maxTerm=12 --simulate --max-nodes 4`),
  ).toMatchObject({
    repaired: false,
    rows: [{ bug: { search: "walks" }, repair: { verdict: "deadlock" } }],
  });
});

test.skipIf(process.platform === "win32")(
  "a pipe gets each row at once, and an interrupt keeps it",
  { tags: "costly" },
  async () => {
    const spec = counters(`${below(1)} if (p.nodes > 2) { ${ENDLESS} }`);
    const file = join(scratch.directory, "interrupted.json");
    const words = ["diff", spec, ...`${FIXED} --max-nodes 3 --workers 1 --report`.split(" "), `json=${file}`];
    const child = spawn(process.execPath, [BINARY, ...words], { env: cleanEnvironment() });
    const chunks: string[] = [];
    child.stdout.on("data", (chunk) => {
      chunks.push(String(chunk));
      if (!child.killed && String(chunk).includes("  repair  ")) child.kill("SIGINT");
    });
    expect(await once(child, "close")).toEqual([130, null]);
    expect(chunks.join("")).toMatch(/^nodes=2\n.*\nVerdict +INTERRUPTED: the check with nodes=3 /s);
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({
      repaired: null,
      countedSizes: [2],
      interruptedSize: 3,
    });
  },
);

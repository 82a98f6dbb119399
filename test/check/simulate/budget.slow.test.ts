/** Simulations with a budget of states: their findings, and the conditions for a pass. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function written(name: string, parameters: string, body: string): string {
  return scratch.write(
    `${name}.ts`,
    `import { defineSpec, integer } from "dscheck";
import { List } from "immutable";
const count = (value) => integer({ default: value, meaning: "a count" });
export default defineSpec({ name: "${name}", parameters: { ${parameters} }, model(m, p) { ${body} } });`,
  );
}

const reportOf = (words: string[]) => JSON.parse(dscheck([...words, "--format", "json"]).stdout);
const wordsOf = (command: string) => command.split(" ").slice(2);
const simulated = (file: string, options: CheckOptions): Promise<CheckReport> =>
  checked(file, { simulate: true, maxStates: 8000, expect: "nothing-found", ...options });

const counters = written(
  "counters",
  "most: count(99)",
  `const nodes = m.orderedIds("node", 6);
  const at = m.perNode("at", nodes, 0);
  const steps = m.budget("steps", 30);
  m.action("Step", { i: nodes }, (s, { i }) => s.spend(steps).update(at, i, (n) => n + 1));
  m.invariant("Low", { i: nodes }, (s, { i }) => s.get(at, i) < p.most);
  m.fair("weak", "Step");
  m.eventually("Finishes", (s) => s.left(steps) === 0);
  m.reachable("Overspent", (s) => s.left(steps) < 0);`,
);

test.each([
  ["nothing is found", "99", 0],
  ["a walk fails", "19", 1],
])(
  "a budget gives the same counts with one and three workers if %s",
  { tags: "costly" },
  async (_, most, exitCode) => {
    const countsWith = async (workers: number) => {
      const report = await simulated(counters, { set: { most }, workers });
      const { lastNew, ...simulation } = report.simulation!;
      return { exitCode: report.exitCode, states: report.states, violations: report.violations, simulation };
    };
    const one = await countsWith(1);
    const three = await countsWith(3);
    expect(one.exitCode).toBe(exitCode);
    expect(one.simulation.walks).toBeGreaterThan(1);
    expect(three).toEqual(one);
  },
);

test("ci takes a budget of states, and fails a simulation that checks no selected property", {
  tags: "costly",
}, () => {
  const check = { spec: "counters.ts", simulate: true, maxStates: 300 };
  const checks = ["Low", "Finishes", "Overspent"].map((name) => ({ ...check, properties: [name] }));
  const config = `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`;
  scratch.write("dscheck.config.ts", config);
  const { code, stdout } = dscheck(["ci", "--workers", "1", "--no-cache"], scratch.directory);
  expect(stdout).toMatch(/^ok .*Low.*\s+nothing found/m);
  expect(stdout).toMatch(/^ok .*Finishes.*\s+nothing found/m);
  expect(stdout).toMatch(/^FAILED .*Overspent.*\n +NO EVIDENCE/m);
  expect(code).toBe(1);
});

test("the time limit of ci does not let a simulation pass before its budget is spent", {
  tags: "costly",
}, () => {
  const checks = [{ spec: "counters.ts", simulate: true, maxStates: 1e12, properties: ["Low"] }];
  const config = `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`;
  scratch.write("dscheck.config.ts", config);
  const { code, stdout } = dscheck(["ci", "--workers", "1", "--max-seconds", "2"], scratch.directory);
  expect(stdout).toContain("1 unfinished");
  expect(code).toBe(1);
});

test("--vary skips budgets that m.startAfter exceeds, and the printed search finds the violation", {
  tags: "costly",
}, async () => {
  const file = written(
    "prefix",
    "maxElections: count(2), requests: count(2)",
    `const [term, log] = [m.cell("term", 0), m.cell("log", 0)];
    const [elections, requests] = [m.budget("elections", p.maxElections), m.budget("requests", 2 * p.requests)];
    m.action("Elect", (s) => s.spend(elections).update(term, (n) => n + 1));
    m.action("Request", (s) => s.spend(requests).update(log, (n) => n + 1));
    m.invariant("LogFits", (s) => s.get(log) < 6);
    m.startAfter(["Elect"]);`,
  );
  const { exhaustive } = (await simulated(file, { vary: true })).simulation!;
  expect(exhaustive!.parameters).toEqual({ maxElections: 1, requests: 3 });
  const searched = reportOf(wordsOf(exhaustive!.command));
  expect(searched.violations).toMatchObject([{ property: "LogFits", steps: 6 }]);
  expect(searched.sampled).toBeUndefined();
});

const atEnd = (kept: number) =>
  written(
    "end",
    "requests: count(20)",
    `const log = m.cell("log", List());
    const requests = m.budget("requests", p.requests);
    m.action("Request", { v: [1, 2, 3] }, (s, { v }) => s.spend(requests).update(log, (all) => all.push(v).takeLast(${kept})));
    m.invariant("AllKept", (s) => s.left(requests) > 0 || s.get(log).size === p.requests);`,
  );

test("--vary also walks on the given budgets, which a walk is long enough to spend", {
  tags: "costly",
}, async () => {
  const { parameters, violations } = await simulated(atEnd(16), { vary: true, maxDepth: 30 });
  expect(violations).toMatchObject([{ property: "AllKept", steps: 17 }]);
  expect(parameters).toEqual({ requests: 17 });
});

test("the report gives the share of walks that the depth cut", () => {
  const { stdout } = dscheck([atEnd(99), "--simulate", "--max-states", "300", "--max-depth", "9"]);
  expect(stdout).toMatch(/--max-depth cut 9\d% of the walks short/);
});

const ignoring = (remembered: number) =>
  written(
    "ignoring",
    "requests: count(2)",
    `const nodes = m.scalarset("node", 1);
    const net = m.network("net", nodes, { kind: "bag" });
    const [recent, applied] = [m.perNode("recent", nodes, List()), m.cell("applied", 0)];
    const requests = m.budget("requests", p.requests);
    m.action("SendTwice", { to: nodes }, (s, { to }) => {
      const put = { type: "Put", to, id: s.left(requests) };
      return s.spend(requests).send(net, put, put);
    });
    m.receive("Put", net, "Put", (s, { to, id }) => s.get(recent, to).includes(id) ? s
      : s.update(recent, to, (ids) => ids.push(id).takeLast(${remembered})).update(applied, (n) => n + 1));
    m.ignore(net, recent, (ids, put) => ids.includes(put.id));
    m.invariant("AtMostOnce", (s) => s.get(applied) <= p.requests - s.left(requests));`,
  );

test("some walks keep the messages that a wrong m.ignore test drops", { tags: "costly" }, async () => {
  const report = await simulated(ignoring(4), { vary: true });
  expect(report.violations).toMatchObject([{ property: "AtMostOnce" }]);
  expect(report.simulation!.keepsIgnored).toBe(true);
  expect(reportOf(wordsOf(report.command!)).violations).toEqual(report.violations);
});

test("a simulation that finds nothing names m.ignore as an assumption", () => {
  const { stdout } = dscheck([ignoring(99), "--simulate", "--vary", "--max-states", "300", "--workers", "1"]);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    "Assumed but not checked: m.ignore(net) drops only messages",
  );
});

test("a key that release 0.4.0 printed gives its violation", { tags: "costly" }, () => {
  const words = "specs/raft.ts --nodes 5 --set bug=vote-granted-twice --property ElectionSafety --simulate";
  const { violations, simulation } = reportOf([...words.split(" "), "--repeat", "w0.1.3.c.a.v.15.m.17.k.x"]);
  expect(violations).toMatchObject([{ property: "ElectionSafety", steps: 10 }]);
  expect(simulation.walks).toBe(0);
});

test.each([
  ["an assertion", "assert(n < 99), ", 0],
  ["no assertion", "", 152],
])(
  "a simulation without properties and deadlock check passes only with assertions: %s",
  async (name, test, code) => {
    const file = scratch.write(
      `${name.replace(" ", "-")}.ts`,
      `import { assert, defineSpec } from "dscheck";
    export default defineSpec({ name: "bare", model(m) {
      const nodes = m.orderedIds("node", 6);
      const at = m.perNode("at", nodes, 0);
      m.action("Step", { i: nodes }, (s, { i }) => s.update(at, i, (n) => (${test}(n + 1) % 50)));
    } });`,
    );
    const report = await simulated(file, { maxStates: 1000, deadlock: false });
    expect(report.exitCode).toBe(code);
  },
);

test("assertions are evidence beside a goal, unless only that goal is selected", {
  tags: "costly",
}, async () => {
  const file = scratch.write(
    "asserted.ts",
    `import { assert, defineSpec } from "dscheck";
    export default defineSpec({ name: "asserted", model(m) {
      const nodes = m.orderedIds("node", 6);
      const at = m.perNode("at", nodes, 0);
      m.action("Step", { i: nodes }, (s, { i }) => s.update(at, i, (n) => (assert(n < 99), (n + 1) % 50)));
      m.reachable("Never", (s) => nodes.some((i) => s.get(at, i) === 50));
    } });`,
  );
  const all = await simulated(file, { maxStates: 300 });
  const goal = await simulated(file, { maxStates: 300, properties: ["Never"] });
  expect([all.exitCode, goal.exitCode]).toEqual([0, 152]);
});

test("--vary reports the error of a spec that cannot start", () => {
  const file = written(
    "unstartable",
    "nodes: count(3)",
    `const x = m.perNode("x", m.scalarset("node", p.nodes), 0);
    m.action("Break", () => false);
    m.startAfter(["Break"]);`,
  );
  const { stdout, stderr } = dscheck([file, "--simulate", "--vary"]);
  expect(stdout + stderr).toContain("step 1, Break, is not enabled");
});

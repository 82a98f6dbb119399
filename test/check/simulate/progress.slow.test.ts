/** Simulations of temporal properties: their verdicts, exit codes and reports. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/**
 * The counter "noise" makes the model too wide for a search. After Break at a large noise, Done is never set: the
 * system stops, spins, or retries up to a bound. With "begins", it retries from the start. Without a defect, Done needs
 * `work` steps.
 */
const spec = scratch.write(
  "stuck.ts",
  `import { choice, defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "stuck",
  parameters: {
    defect: choice(["none", "stops", "spins", "retries", "begins", "throws"], { default: "none", meaning: "the defect" }),
    work: integer({ default: 0, meaning: "steps before the goal" }),
    most: integer({ default: 99, meaning: "the limit of the invariant" }),
    maxTries: integer({ default: 2, meaning: "retries" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("node", 6);
    const noise = m.perNode("noise", nodes, 0);
    const steps = m.budget("steps", 30);
    const maxTries = m.bound("maxTries", p.maxTries);
    const broken = m.cell("broken", p.defect === "begins" ? 1 : 0);
    const [done, tries, worked] = ["done", "tries", "worked"].map((name) => m.cell(name, 0));
    m.action("Step", { i: nodes }, (s, { i }) => s.spend(steps).update(noise, i, (n) => n + 1));
    m.action("Break", (s) => p.defect !== "none" && s.left(steps) < 24 && s.set(broken, 1));
    m.action("Work", (s) => s.get(worked) < p.work && s.update(worked, (n) => n + 1));
    m.action("Finish", (s) => s.get(broken) === 0 && s.get(worked) === p.work && s.set(done, 1));
    m.action("Retry", (s) => {
      if (s.get(broken) === 0 || s.get(done) === 1 || p.defect === "stops") return;
      if (p.defect === "spins") return s.update(tries, (n) => 1 - n);
      return s.within(maxTries, s.get(tries) + 1) && s.update(tries, (n) => n + 1);
    });
    m.fair("weak", ["Work", "Finish", "Retry"]);
    m.invariant("Low", { i: nodes }, (s, { i }) => s.get(noise, i) < p.most);
    m.eventually("Done", (s) => {
      if (p.defect === "throws" && s.get(broken) === 1) throw new Error("broken");
      return s.get(done) === 1;
    });
    m.final("Any", () => true);
  },
});`,
);

const QUICK = ["--types", "off", "--workers", "1"];
const reportOf = (words: string[]) => JSON.parse(dscheck([...words, "--format", "json"]).stdout);
const simulated = (defect: string, options: CheckOptions = {}): Promise<CheckReport> =>
  checked(spec, { simulate: true, maxStates: 3000, ...options, set: { defect, ...options.set } });
const repeated = (command: string, ...more: string[]) =>
  reportOf([...command.split(" ").slice(2), ...QUICK, ...more]);

test.each([
  ["stops", 0],
  ["spins", 2],
])(
  "a system that %s is a violation, which its command repeats",
  { tags: "costly" },
  async (defect, loopLength) => {
    const report = await simulated(defect, { maxStates: 30000 });
    const [{ kind, steps, loopTo }] = report.violations;
    expect([report.verdict, report.exitCode, kind]).toEqual(["violated", 13, "temporal"]);
    expect([loopTo, steps - loopTo!]).toEqual([8, loopLength]);
    expect(repeated(report.command!).violations).toEqual(report.violations);
  },
);

test("a system that retries up to a bound makes no progress, and is not called violated", {
  tags: "costly",
}, () => {
  const scenario = `${scratch.directory}/stall.yaml`;
  const words = "--set defect=retries --simulate --max-states 3000 --property Done".split(" ");
  const report = reportOf([spec, ...words, ...QUICK, "--report", `scenario=${scenario}`]);
  expect(report).toMatchObject({
    verdict: "no-progress",
    exitCode: 17,
    properties: [{ name: "Done", verdict: "undecided" }],
    violations: [{ kind: "no-progress", property: "Done", steps: 8, loopTo: null }],
  });
  expect(report.violations[0].message).toContain("1000 sweeps, and kept taking Retry");
  expect(readFileSync(scenario, "utf8")).not.toContain("expect:");
  expect(dscheck(["replay", scenario]).code).toBe(0);
  expect(repeated(report.command, "--expect", "no-progress:Done").exitCode).toBe(0);
  expect(repeated(report.command, "--expect", "violated").exitCode).toBe(1);
});

test("without a selection, no progress is reported but passes, with any number of workers", {
  tags: "costly",
}, async () => {
  const one = await simulated("retries", { expect: "nothing-found" });
  const three = await simulated("retries", { expect: "nothing-found", workers: 3 });
  expect(one).toMatchObject({
    verdict: "stopped",
    exitCode: 0,
    violations: [],
    noProgress: [{ property: "Done" }],
  });
  expect(three.noProgress).toEqual(one.noProgress);
  expect(three.simulation!.progress).toEqual(one.simulation!.progress);
  expect(repeated(one.noProgress![0].command)).toMatchObject({ exitCode: 17, violations: [{ steps: 8 }] });
});

test("a stall hides no violation of an invariant", { tags: "costly" }, async () => {
  const options = { set: { most: 19 }, maxStates: 20000 };
  expect(await simulated("begins", options)).toMatchObject({
    exitCode: 12,
    noProgress: [{ property: "Done" }],
  });
  expect(await simulated("begins", { ...options, requireProgress: true, continue: true })).toMatchObject({
    exitCode: 12,
    violations: [{ kind: "invariant" }, { kind: "no-progress" }],
  });
});

test("a temporal property that throws in a walk is an error", async () => {
  expect(await simulated("throws")).toMatchObject({ exitCode: 77, violations: [{ kind: "property-error" }] });
});

test("slow progress raises no alarm, changes no walk, and takes a bounded share of the steps", {
  tags: "costly",
}, async () => {
  const slow = { set: { work: 900 }, maxStates: 12000 };
  const report = await simulated("none", { ...slow, requireProgress: true, expect: "nothing-found" });
  const without = await simulated("none", { ...slow, properties: ["Low"] });
  expect(report.exitCode).toBe(0);
  expect(without.simulation!.progress).toBeUndefined();
  expect(report.simulation!.steps).toBe(without.simulation!.steps);
  expect(report.simulation!.progress!.steps).toBeGreaterThan(900);
  expect(report.simulation!.progress!.steps).toBeLessThan(report.simulation!.steps / 2);
});

test("ci fails a stall only with requireProgress", { tags: "costly" }, () => {
  const check = { spec: "stuck.ts", parameters: { defect: "retries" }, simulate: true, maxStates: 3000 };
  const checks = [check, { ...check, parameters: { defect: "retries", maxTries: 3 }, requireProgress: true }];
  const config = `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`;
  scratch.write("dscheck.config.ts", config);
  const { code, stdout } = dscheck(["ci", ...QUICK, "--no-cache"], scratch.directory);
  expect(stdout).toMatch(
    /^ok .*(\n {8}.*)*nothing found(.*\n)+ +Also seen, NO PROGRESS(.*\n)+FAILED .*\n +no-progress/m,
  );
  expect(code).toBe(1);
});

test("walks look beyond the bounds of a model that a search has left undecided", {
  tags: "costly",
}, async () => {
  const report = await checked("bench/find/specs/ibft-305.ts", {
    simulate: true,
    deadlock: false,
    properties: ["Decides"],
  });
  expect(report.verdict).toBe("no-progress");
});

/** A write reaches a majority unless a majority has crashed. */
const quorum = scratch.write(
  "quorum.ts",
  `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "quorum",
  parameters: { nodes: integer({ default: 3, min: 3, max: 7 }), writes: integer({ default: 1, max: 2 }) },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const writes = m.budget("writes", p.writes);
    const seen = m.perNode("seen", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const written = (s) => p.writes - s.left(writes);
    m.action("Write", (s) => s.spend(writes).send(net, nodes.map((to) => ({ to, number: written(s) + 1 }))));
    m.receive("Store", net, (s, { to, number }) => s.update(seen, to, (old) => Math.max(old, number)));
    m.fair("weak", ["Store"]);
    m.invariant("Known", { i: nodes }, (s, { i }) => s.get(seen, i) <= written(s));
    const isStored = (s) => nodes.count((i) => s.get(seen, i) === written(s)) >= nodes.majority;
    m.leadsTo("Stored", (s) => !isStored(s), isStored);
  },
});`,
);

const REQUIRING = { simulate: true, requireProgress: true, deadlock: false };

test.each<[CheckOptions, number]>([
  [{ nodes: 3, faults: { crash: 1 }, expect: "nothing-found" }, 0],
  [{ nodes: 5, faults: { crash: 2 }, properties: ["Stored"], expect: "nothing-found" }, 0],
  [{ nodes: 3, faults: { crash: 2 } }, 13],
])("--vary tests progress with no more faults and no fewer nodes than %j", async (given, exitCode) => {
  const report = await checked(quorum, { ...given, ...REQUIRING, vary: true, maxStates: 2000 });
  expect(report.exitCode).toBe(exitCode);
  if (exitCode === 0) expect(report.simulation!.progress!.walks).toBeGreaterThan(10);
});

/** Each model is correct. The cell "pad" makes it too wide for the first search, so that walks run. */
const CORRECT = {
  "a table ends at a bound": `const view = m.cell("view", 0);
    const leader = m.cell("leader", "a");
    const last = m.bound("last", 2);
    m.action("Next", (s) => s.within(last, s.get(view) + 1) && s.update(view, (v) => v + 1).set(leader, "abc"[s.get(view) + 1]));
    m.fair("weak", "Next");
    m.eventually("Done", (s) => s.get(leader) === "c");`,
  "a later step and a property read a table that ends at a bound": `const nodes = m.orderedIds("node", 3);
    const view = m.cell("view", 0);
    const knows = m.perNode("knows", nodes, false);
    const last = m.bound("last", 2);
    const leader = (s) => [...nodes][s.get(view)];
    m.action("Next", (s) => s.within(last, s.get(view) + 1) && s.update(view, (v) => v + 1));
    m.action("Learn", (s) => s.set(knows, leader(s), true));
    m.fair("weak", ["Next", "Learn"]);
    m.infinitelyOften("Done", (s) => s.get(knows, leader(s)));`,
  "the choices double with each attempt": `const nodes = m.scalarset("node", 2);
    const tries = m.cell("tries", 0);
    const wait = m.perNode("wait", nodes, -1);
    const attempts = m.budget("attempts", 3);
    m.action("BackOff", { i: nodes }, (s, { i }) => s.get(wait, i) < 0 &&
      Array.from({ length: 2 ** s.get(tries) }, (_, ms) => s.spend(attempts).update(tries, (n) => n + 1).set(wait, i, ms)));
    m.action("Fire", { i: nodes }, (s, { i }) => s.set(wait, i, -1));
    m.fair("weak", ["BackOff", "Fire"]);
    m.leadsTo("Done", { i: nodes }, (s, { i }) => s.get(wait, i) >= 0, (s, { i }) => s.get(wait, i) < 0);`,
  "a timeout undoes twenty strongly fair stages": `const stage = m.cell("stage", 0);
    m.action("Advance", {}, { from: (s) => (s.get(stage) < 20 ? [s.get(stage)] : []) }, (s, { from }) => s.set(stage, from + 1));
    m.action("Timeout", (s) => s.get(stage) < 20 && s.set(stage, 0));
    m.fair("strong", "Advance");
    m.fair("weak", "Timeout");
    m.eventually("Done", (s) => s.get(stage) === 20);`,
};

test.each(Object.entries(CORRECT))("the progress test raises no alarm if %s", async (_, model) => {
  const file = scratch.write(
    "correct.ts",
    `import { anyOf, defineSpec } from "dscheck";
    export default defineSpec({ name: "correct", parameters: {}, model(m) {
      m.cell("pad", anyOf(Array.from({ length: 101 }, (_, at) => at)));
      m.invariant("True", () => true);
      ${model}
    } });`,
  );
  const options = { ...REQUIRING, maxStates: 300, expect: "nothing-found" };
  const { error, violations, exitCode, simulation } = await checked(file, options);
  expect({ error, violations, exitCode }).toEqual({ error: null, violations: [], exitCode: 0 });
  expect(simulation!.walks).toBeGreaterThan(0);
});

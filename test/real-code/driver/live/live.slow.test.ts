/** `--simulate` on live nodes, and drivers without digests. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { dscheck, Scratch } from "../../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = "test/real-code/driver/fixtures/counters.ts";
const CHECK = [SPEC, "--workers", "1"];

function check(flaw: string, options: CheckOptions): Promise<CheckReport> {
  return checked(SPEC, { ...options, set: { flaw, ...options.set } });
}

test("a step of a walk costs about one command, even after a budget is spent", {
  tags: "costly",
}, async () => {
  const LOG = scratch.write("commands", "");
  vi.stubEnv("LOG", LOG);
  onTestFinished(() => void vi.unstubAllEnvs());
  // The check of deadlocks needs a second command, which shows that the protocol can move.
  const simulation = (await check("none", { simulate: true, maxStates: 500, deadlock: false })).simulation!;
  const commands = readFileSync(LOG, "utf8").trim().split("\n");
  expect(simulation.steps).toBeGreaterThan(400);
  expect(commands.length / simulation.steps).toBeGreaterThan(0.8);
  expect(commands.length / simulation.steps).toBeLessThan(1.2);
});

/** Simulates one node, whose view is a number below `views`. */
function simulateDigits(views: number, options: CheckOptions): Promise<CheckReport> {
  const spec = scratch.write(
    "digits.ts",
    `import { defineSpec, flag, integer } from "dscheck";
    export default defineSpec({ name: "digits", parameters: { views: integer({ default: 1, meaning: "views" }), hasDigest: flag({ default: false, meaning: "digests" }) }, model(m, p) {
      const driver = () => {
        let number = 0;
        const push = (digit) => { number = (11 * number + digit) % p.views; };
        return { inputs: { push }, deliver() {}, view: () => ({ number }), ...(p.hasDigest && { digest: () => String(number) }) };
      };
      const nodes = m.orderedIds("node", 1);
      const { input, view } = m.implementation("digits", nodes, { driver, network: m.network("net", nodes, { kind: "bag" }) });
      m.action("Push", { i: nodes, digit: [1, 2, 3, 4, 5] }, (s, { i, digit }) => input(s, i, "push", digit));
      m.invariant("Natural", { i: nodes }, (s, { i }) => view(s, i).number >= 0);
    } });`,
  );
  return checked(spec, { simulate: true, ...options, set: { views, ...options.set } });
}

test("a sample of the levels is left out only if walks have found many views, and HOLDS is not needed", {
  tags: "costly",
}, async () => {
  const statesWith = async (views: number, options: CheckOptions = {}): Promise<number> =>
    (await simulateDigits(views, { maxStates: 1200, ...options })).states.distinct;
  expect(await statesWith(999_983, { expect: "nothing-found" })).toBe(1 + 5 + 25 + 125);
  expect(await statesWith(999_983)).toBeGreaterThanOrEqual(1200);
  expect(await statesWith(101, { expect: "nothing-found" })).toBeGreaterThanOrEqual(1200);
});

test("a sample that cannot end within --max-states gets a twentieth of them, with any number of workers", {
  tags: "costly",
}, async () => {
  for (const workers of [1, 2]) {
    const { states, simulation, exitCode } = await simulateDigits(999_983, { maxStates: 4000, workers });
    // The sample ends with the level that has state 200. Each walk has 200 steps.
    expect([states.distinct, simulation!.steps, exitCode]).toEqual([1 + 5 + 25 + 125 + 625, 4000, 152]);
  }
});

test("a model that just fits into --max-states gets its verdict", { tags: "costly" }, async () => {
  const options = { maxStates: 2000, set: { hasDigest: true }, audit: false, strict: false };
  expect(await simulateDigits(1901, options)).toMatchObject({ verdict: "holds", states: { distinct: 1901 } });
});

test.each([
  ["is cut short", 5],
  ["is taken in full if the cut step misleads", 7],
])("in shrinking, a step with thousands of commands %s", { tags: "costly" }, async (_, writes) => {
  const log = scratch.write("costly-steps", "");
  const spec = scratch.write(
    "spinning.ts",
    `import { appendFileSync } from "node:fs";
    import { defineSpec } from "dscheck";
    export default defineSpec({ name: "spinning", model(m) {
      const driver = () => {
        const me = { writes: 0, noise: 0 };
        const inputs = { write() { me.writes++; }, noise(n) { me.noise = (7 * me.noise + n) % 1009; }, spin() {} };
        return { inputs, deliver() {}, view: () => ({ ...me }) };
      };
      const nodes = m.orderedIds("node", 1);
      const cluster = m.implementation("s", nodes, { driver, network: m.network("net", nodes, { kind: "bag" }) });
      const isStuck = m.cell("isStuck", false);
      m.action("Write", { i: nodes }, (s, { i }) => cluster.input(s, i, "write"));
      m.action("Noise", { i: nodes, n: [1, 2, 3, 4, 5] }, (s, { i, n }) => cluster.input(s, i, "noise", n));
      m.action("Test", { i: nodes }, (s, { i }) => {
        const { writes } = cluster.view(s, i);
        const trial = cluster.trial(s);
        for (let count = 0; count < (writes >= 5 ? 3500 : 0); count++) {
          trial.input(i, "spin");
          if (count === 500) appendFileSync(${JSON.stringify(log)}, "begins,");
          if (count === 3499) appendFileSync(${JSON.stringify(log)}, "ends,");
        }
        return s.set(isStuck, writes >= ${writes});
      });
      m.invariant("Recovers", (s) => !s.get(isStuck));
    } });`,
  );
  const { violations } = await checked(spec, { simulate: true, maxStates: 2000, audit: false });
  expect(violations).toMatchObject([{ property: "Recovers", steps: writes + 1 }]);
  const cutSteps = readFileSync(log, "utf8").replaceAll("begins,ends,", "").split("begins,").length - 1;
  expect(cutSteps).toBeGreaterThan(0);
});

test("a slow answer of a driver at the time limit is no error", { tags: "costly" }, async () => {
  const { error, stopped } = await check("slow", { simulate: true, maxSeconds: 3 });
  expect([error, stopped!.unended]).toEqual([null, undefined]);
});

test("a failing walk is shrunk, and its scenario fails until the library is repaired", {
  tags: "costly",
}, () => {
  const scenario = join(scratch.directory, "overflow.yaml");
  const words = ["--set", "flaw=overflows", "--simulate", "--report", `scenario=${scenario}`];
  const { violations } = JSON.parse(dscheck([...CHECK, ...words, "--format", "json"]).stdout);
  expect(violations).toMatchObject([{ kind: "assertion", property: "Tick", steps: 24 }]);
  expect(dscheck(["replay", scenario]).code).toBe(0);
  expect(dscheck(["replay", scenario, "--set", "flaw=none"]).code).toBe(1);
});

test("a step property sees the arguments of a walk's steps", { tags: "costly" }, async () => {
  const { violations } = await check("none", { set: { watched: 20 }, simulate: true, maxStates: 2000 });
  expect(violations).toMatchObject([{ kind: "step", property: "FewTicks", steps: 20 }]);
});

test("--continue reports each different crash once", { tags: "costly" }, async () => {
  const { violations } = await check("panics", { simulate: true, continue: true, maxStates: 1000 });
  expect(violations).toMatchObject([
    { property: "NoCrash", steps: 2, message: "the library crashed: poked at 1" },
    { property: "NoCrash", steps: 25, message: "the library crashed: too many ticks" },
  ]);
});

test("--continue keeps its violations if the driver ends later", { tags: "costly" }, async () => {
  const { exitCode, error, violations } = await check("panics-then-ends", { simulate: true, continue: true });
  expect([exitCode, error?.message]).toEqual([78, expect.stringContaining("out of ticks")]);
  expect(violations).toMatchObject([{ property: "NoCrash", steps: 2 }]);
});

test("a search without digests has a state for each history", () => {
  const { stdout } = dscheck([
    ...CHECK,
    "--set",
    "ticks=1",
    "--set",
    "pokes=1",
    "--allow-note",
    "never-enabled:Deliver",
  ]);
  // No input; one of four; both at different nodes (two ways), or at one node in either order (four ways).
  expect(stdout).toContain(" 11 distinct");
  expect(stdout.replace(/\s+/g, " ")).toMatch(/HOLDS WITHIN BOUNDS.*gives no digests/);
  // A library cannot be varied, so the report adds only a fault.
  expect(stdout).toMatch(/that was off:\n +npx dscheck .* --faults \w+=1 --simulate$/m);
});

test("a last step that fails an assertion is repeated in a fresh process", async () => {
  const { exitCode, error } = await check("leaks", { set: { ticks: 2, pokes: 0 }, audit: false });
  expect([exitCode, error?.message]).toEqual([78, expect.stringContaining("not deterministic")]);
});

for (const form of ["module", "closure"])
  test(`walks work on a driver function that keeps its node in a ${form}`, async () => {
    const { violations, simulation } = await check(form, { simulate: true });
    expect(violations).toMatchObject([{ property: "Tick", steps: 24 }]);
    expect(simulation!.walks).toBeGreaterThan(0);
  });

for (const [flaw, message] of [
  ["ends", /ended with exit code 3.*out of ticks/],
  ["hangs", /gave no answer for 4 s/],
  ["live", /Tick failed in a random walk, but step 25, Tick, differed in another driver process/],
] as const)
  test(`walks refuse a driver with the flaw "${flaw}"`, { tags: "costly" }, async () => {
    const { exitCode, error } = await check(flaw, { simulate: true });
    expect([exitCode, error?.message]).toEqual([78, expect.stringMatching(message)]);
  });

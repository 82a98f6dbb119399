/** A simulation that requires progress needs evidence of it, and a search overrules a stall. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Makes a model too wide for the first search, so that walks run. */
const WIDE = `const pad = m.cell("pad", anyOf(Array.from({ length: 101 }, (_, at) => at)));`;

function run(model: string, words: string) {
  const file = scratch.write(
    "spec.ts",
    `import { anyOf, assert, defineSpec, integer } from "dscheck";
    export default defineSpec({ name: "spec", parameters: { nodes: integer({ default: 3, max: 4 }) }, model(m, p) {
      const count = m.cell("count", 0);
      m.invariant("Natural", (s) => s.get(count) >= 0);
      ${model}
    } });`,
  );
  return dscheck([file, ...`--simulate --no-deadlock --workers 1 ${words}`.split(" ")]);
}

const reportOf = (model: string, words: string) => JSON.parse(run(model, `${words} --format json`).stdout);

const GATE = "--max-states 200 --expect nothing-found";

const ASSERTS_BOUND = `${WIDE}
  const most = m.bound("most", 5);
  m.action("Count", (s) => {
    assert(s.get(count) <= 5);
    return s.within(most, s.get(count) + 1) && s.update(count, (n) => n + 1);
  });
  m.fair("weak", "Count");`;

test.each(["--require-progress", "--property Natural --property Starts --property Done"])(
  "with %s, a property whose runs all fail beyond a bound is no pass",
  (words) => {
    const model = `${ASSERTS_BOUND}
      m.eventually("Starts", (s) => s.get(count) > 0);
      m.eventually("Done", (s) => s.get(count) < 0);`;
    const { exitCode, noEvidence, simulation } = reportOf(model, `${words} ${GATE}`);
    expect([exitCode, simulation.progress.properties]).toEqual([152, ["Starts"]]);
    expect(noEvidence).toMatch(/progress of Done is required.*fails beyond its bounds/);
  },
);

test("if only some runs fail beyond a bound, the verdict and the gate say that a stall may be hidden", {
  tags: "costly",
}, () => {
  const model = `${ASSERTS_BOUND} m.eventually("Done", (s) => s.get(count) > 3 && s.get(pad) < 50);`;
  const { code, stdout } = run(model, `--require-progress ${GATE}`);
  expect(stdout.replace(/\s+/g, " ")).toContain("A stall of Done may be hidden");
  expect(code).toBe(0);

  const checks = [{ spec: "spec.ts", simulate: true, requireProgress: true, maxStates: 200 }];
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`,
  );
  const summary = scratch.write("summary.md", "");
  const gate = dscheck(["ci", "--workers", "1"], scratch.directory, {
    GITHUB_ACTIONS: "true",
    GITHUB_STEP_SUMMARY: summary,
  });
  expect(gate.stdout).toMatch(/^::warning .*A stall of Done may be hidden/m);
  expect(readFileSync(summary, "utf8")).toContain("A stall of Done may be hidden");
});

test("a narrow model that is deeper than a walk gets its progress test", () => {
  const model = `m.action("Count", (s) => s.update(count, (n) => n + 1));
    m.fair("weak", "Count");
    m.eventually("Done", (s) => s.get(count) === 50);`;
  const { exitCode, simulation } = reportOf(model, `--require-progress --max-depth 10 ${GATE}`);
  expect([exitCode, simulation.progress.properties]).toEqual([0, ["Done"]]);
});

/** The goal needs more rounds than a fair run has. The system stops at the count `last`. */
const slow = (last: string) => `const most = m.bound("most", 1400);
  m.action("Count", (s) => s.get(count) !== ${last} && s.within(most, s.get(count) + 1) && s.update(count, (n) => n + 1));
  m.fair("weak", "Count");`;

test("a stall is dropped if a short search shows that the property holds", () => {
  const model = `${slow("1400")} m.eventually("Done", (s) => s.get(count) === 1400);`;
  expect(reportOf(model, `--require-progress --max-depth 10 ${GATE}`)).toMatchObject({
    exitCode: 0,
    violations: [],
  });
});

test("a counterexample of the short search replaces the stall, also when the key repeats it", {
  tags: "costly",
}, () => {
  const model = `${slow("1300")} m.eventually("Done", (s) => s.get(count) === 1400);`;
  const report = reportOf(model, "--require-progress --max-depth 10 --max-states 200");
  expect(report).toMatchObject({ exitCode: 13, violations: [{ kind: "temporal", steps: 1300 }] });
  expect(reportOf(model, `--repeat ${report.simulation.repeat}`).exitCode).toBe(13);
});

test("the short search does not follow a narrow model to any depth", { tags: "costly" }, () => {
  const model = `m.action("Count", (s) => s.get(count) < 5000 && s.update(count, (n) => n + 1));
    m.fair("weak", "Count");
    m.eventually("Done", (s) => s.get(count) < 0);`;
  expect(reportOf(model, "--require-progress --max-depth 10 --max-states 200").verdict).toBe("no-progress");
});

test("a stall that is refuted for three nodes is still reported for four", { tags: "costly" }, () => {
  const model = `${slow("(p.nodes === 3 ? 1400 : -1)")} m.eventually("Done", (s) => s.get(count) === 1400 && p.nodes === 3);`;
  const report = reportOf(model, "--nodes 4 --vary --require-progress --max-depth 10 --max-states 200");
  expect(report).toMatchObject({ exitCode: 17, parameters: { nodes: 4 } });
});

test("a function that takes exponential time beyond the bounds only ends the fair runs", {
  tags: "costly",
}, () => {
  const model = `${WIDE}
    const rounds = m.budget("rounds", 8);
    const paths = (depth) => (depth === 0 ? 1 : paths(depth - 1) + paths(depth - 1));
    m.action("Count", (s) => s.spend(rounds).update(count, (n) => n + 1));
    m.fair("weak", "Count");
    m.eventually("Done", (s) => paths(s.get(count)) === 0);`;
  expect(reportOf(model, GATE)).toMatchObject({
    exitCode: 0,
    simulation: { unfinishedRuns: [{ property: "Done", obstacle: "slow" }] },
  });
});

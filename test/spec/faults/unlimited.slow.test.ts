/** `--faults NAME=any` in the commands, and in random protocols. */

import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../../src/index.ts";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";
import { compareCombinations } from "../../reduce/combinations/compare.ts";
import { withOutages, withUnlimitedFaults } from "../../reduce/combinations/unlimited.ts";
import { onMockSpark } from "../../support/mock-spark.ts";
import { NO_SPARK } from "../../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = `import { defineSpec, faultBudget } from "dscheck";
export default defineSpec({
  name: "boots",
  parameters: { restart: faultBudget({ default: 1, meaning: "restarts" }) },
  model(m, p) {
    const nodes = m.scalarset("node", 1);
    const boots = m.perNode("boots", nodes, 0, { persistent: true });
    const isUp = m.perNode("isUp", nodes, false);
    m.faults(nodes, { restart: p.restart });
    m.action("Boot", { i: nodes }, (s, { i }) =>
      !s.get(isUp, i) && s.set(isUp, i, true).update(boots, i, (count) => Math.min(count + 1, 4)));
    m.fair("weak", "Boot");
    m.invariant("Few", { i: nodes }, (s, { i }) => s.get(boots, i) < 4);
    m.invariant("Capped", { i: nodes }, (s, { i }) => s.get(boots, i) <= 4);
    m.eventuallyAlways("StaysUp", (s) => nodes.every((i) => s.get(isUp, i)));
    m.final("Up", (s) => nodes.every((i) => s.get(isUp, i)));
  },
});`;
scratch.write("boots.ts", SPEC);

const run = (line: string): Ran => dscheck(line.split(" "), scratch.directory);
const check = (options: string): Ran => run(`boots.ts --faults restart=any --workers 1 ${options}`);
const unwrapped = ({ stdout }: Ran): string => stdout.replace(/\s+/g, " ");

test("a stopped search continues, and its verdict names the fault", () => {
  expect(unwrapped(check("--property Capped --checkpoint saved --max-states 2"))).not.toContain(
    "This covers",
  );
  expect(unwrapped(run("resume saved --max-states 100"))).toContain("This covers any number of restarts.");
});

test("the report keeps the word, and its scenario replays", () => {
  const report: CheckReport = JSON.parse(
    check("--property Few --format json --report scenario=few.yaml").stdout,
  );
  expect(report).toMatchObject({
    verdict: "violated",
    unlimitedFaults: ["restart"],
    faults: [{ name: "restart", limit: Number.MAX_SAFE_INTEGER, unlimited: true }],
    bounds: [],
  });
  const replayed = run("replay few.yaml");
  expect([replayed.code, replayed.stdout]).toEqual([0, expect.stringContaining("Few")]);
});

test.skipIf(NO_SPARK)("an executor of Spark gets the amount", { tags: "costly" }, async () => {
  const machine = { directory: scratch.directory, environment: {} };
  const words = "boots.ts --faults restart=any --property Capped --format json".split(" ");
  const { stdout } = await onMockSpark(
    words,
    { levels: [], commits: [] },
    { user: machine, executor: machine },
  );
  expect(JSON.parse(stdout)).toMatchObject({ unlimitedFaults: ["restart"], states: { distinct: 9 } });
});

test("the verdict explains a loop of faults", () => {
  expect(unwrapped(check("--property StaysUp"))).toContain("faults need never stop");
});

test("--minimal-faults refuses to count up to any, but accepts it in every combination", () => {
  expect(check("--minimal-faults").stderr).toContain("cannot count up to restart=any");
  const ran = run("boots.ts --set restart=any --faults crash=1 --property Few --minimal-faults --workers 1");
  expect(unwrapped(ran)).toContain("Few restart=any, after 7 steps");
});

test("a spec that computes with the amount gets a note, also if any is the default", () => {
  scratch.write("computes.ts", SPEC.replace("default: 1", 'default: "any"').replace("< 4", "< p.restart"));
  const { notes }: CheckReport = JSON.parse(
    run("computes.ts --property Few --format json --workers 1").stdout,
  );
  expect(notes).toMatchObject([{ kind: "any", name: "restart", location: { line: 13 } }]);
});

test.for([2, 3, 5, 6, 9])("rounds keep all combinations of values in faulty protocol %i", (seed) => {
  expect(compareCombinations(withOutages, seed)).toBe("with rounds");
});

test.for([2, 3, 4])("sets keep all combinations of values in faulty protocol %i", (seed) => {
  expect(compareCombinations(withUnlimitedFaults, seed)).toBe("without rounds");
});

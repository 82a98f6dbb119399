/** The bug finder behind `--simulate`, as a user sees it. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { MISTAKES, sourceOf } from "../../../bench/find/paper/mistakes.js";
import { writePaperRaft } from "../../../bench/find/paper/tla.js";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";
import { LOCK_TEXT } from "./lock.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOCK = scratch.write("lock.ts", LOCK_TEXT);

const VARIED = { simulate: true, vary: true, maxStates: 5000, deadlock: false, types: "off" } as const;

test("the finder finds the size of a bug that walks miss, with the same trace for any number of workers", async () => {
  const [one, three] = [await checked(LOCK, VARIED), await checked(LOCK, { ...VARIED, workers: 3 })];
  expect(one.simulation?.finder?.foundBy).toBe("delays");
  expect(one.parameters.tries).toBe(6);
  expect(one.violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Closed", 12]]);
  expect([three.violations, three.simulation?.repeat]).toEqual([one.violations, one.simulation?.repeat]);
});

test("a small given budget does not keep the finder from the sizes of the default", async () => {
  const { parameters, simulation } = await checked(LOCK, { ...VARIED, set: { tries: 1 } });
  expect(parameters.tries).toBe(6);
  expect(simulation?.varied).toEqual({ tries: [1, 4, 8] });
});

test("a check that expects a failure gets those sizes too", async () => {
  const { violations } = await checked(LOCK, { ...VARIED, set: { tries: 1 }, expect: "violated:Closed" });
  expect(violations.map(({ property }) => property)).toEqual(["Closed"]);
});

test("a check that expects a failure gets the finder after the walks", async () => {
  const { simulation, violations } = await checked(LOCK, { ...VARIED, expect: "violated:Closed" });
  expect(simulation?.finder?.foundBy).toBe("delays");
  expect(violations).toHaveLength(1);
});

test("without a finding, the counts are the same for any number of workers, and there is no verdict", async () => {
  const closed = { ...VARIED, set: { length: 9 } };
  const [one, three] = [await checked(LOCK, closed), await checked(LOCK, { ...closed, workers: 3 })];
  expect(one.verdict).toBe("stopped");
  const parameters = { tries: 8, length: 9 };
  expect(one.simulation?.finder?.undelayed).toEqual([
    {
      nodes: 2,
      idSets: { node: 2 },
      parameters,
      events: ["Dial"],
      stepsUpTo: { Dial: 8 },
      endedWith: parameters,
    },
  ]);
  expect(three.simulation?.finder).toEqual(one.simulation?.finder);
});

test("NOTHING FOUND names the searched model, and claims no more steps than a budget allows", () => {
  const text = LOCK_TEXT.replace(
    'm.invariant("Closed",',
    `m.scalarset("key", 5);
    const [bumps] = [m.budget("bumps", 2), m.budget("spare", p.spare)];
    m.action("Bump", (s) => s.spend(bumps));
    m.invariant("Closed",`,
  ).replace("length: integer({ default: 6,", "spare: integer({ default: 0 }), length: integer({ default: 9,");
  const words = ["--simulate", "--vary", "--max-states", "5000", "--no-deadlock", "--workers", "1"];
  const report = dscheck([scratch.write("keys.ts", text), ...words]).stdout.replace(/\s+/g, " ");
  expect(report).toMatch(
    /in one fixed order, with 2 nodes, 5 key ids, tries=8, length=9: up to \d steps of Dial; 2 steps of Bump /,
  );
  expect(report).toContain("left fixed: spare=0, length=9, the limit 2 of bumps, 2 node ids, 5 key ids");
});

test("--vary says that it needs a TypeScript spec", () => {
  const { code, stderr } = dscheck(["examples/tla/Lock.tla", "--simulate", "--vary"]);
  expect([code, stderr]).toEqual([
    151,
    expect.stringContaining("--vary needs a TypeScript spec (got Lock, in TLA+)"),
  ]);
});

test("NOTHING FOUND names the faults that were off and the parameters that stayed fixed", () => {
  // Without m.limit, --vary does not know that slots is a size.
  const text = readFileSync(`${ROOT}examples/paper/paxos.ts`, "utf8").replace(
    'm.limit("slots", p.slots);',
    "",
  );
  const words = [
    scratch.write("paxos.ts", text),
    "--simulate",
    "--vary",
    "--max-states",
    "300",
    "--types",
    "off",
  ];
  const { stdout, code } = dscheck([...words, "--workers", "1"]);
  expect(code).toBe(152);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /Next A bug may need a fault that was off \(restart, duplication\) or a higher value of slots.*--set slots=2 .*--vary.* To look for longer: .*--max-states 3000 /,
  );
});

test("NOTHING FOUND raises no parameter if the user has named those to vary", () => {
  const words = ["examples/paper/paxos.ts", "--simulate", "--vary=ballots", "--max-states", "300"];
  const { stdout } = dscheck([...words, "--types", "off", "--workers", "1"]);
  const next = stdout.slice(stdout.indexOf("Next"));
  expect(next).toContain("a fault that was off");
  expect(next).not.toMatch(/slots|--nodes/);
});

test("the paper's Raft in TLA+ has the states of the example", { tags: "costly" }, async () => {
  writePaperRaft(scratch.directory, "none", { nodes: 2, maxTerm: 1, requests: 2, restarts: 1 });
  const set = { nodes: 2, maxTerm: 1, requests: 2 };
  const common = { symmetry: false, deadlock: false, types: "off" } as const;
  const example = await checked(`${ROOT}examples/paper/raft.ts`, { ...common, set, faults: { restart: 1 } });
  const tla = await checked(`${scratch.directory}/Bench.tla`, {});
  expect(tla.states.distinct).toBe(example.states.distinct);
});

test("the edits of all mistakes in bench/find fit their specs", () => {
  for (const mistake of MISTAKES) expect(sourceOf(mistake)).not.toBe(sourceOf({ ...mistake, edits: [] }));
});

test("each held-out mistake violates a property in its scenario", { tags: "costly" }, () => {
  const failing = MISTAKES.filter(({ isHeldOut }) => isHeldOut).filter((mistake) => {
    scratch.write(`${mistake.name}.ts`, sourceOf(mistake));
    const text = readFileSync(`${ROOT}bench/find/paper/scenarios/${mistake.name}.yaml`, "utf8");
    expect(text).toMatch(/^expect: "?violated/m);
    return dscheck(["replay", scratch.write(`${mistake.name}.yaml`, text)]).code !== 0;
  });
  expect(failing.map(({ name }) => name)).toEqual([]);
});

test("--max-states limits the finder beside a time limit too", async () => {
  const closed = { ...VARIED, set: { length: 9 } };
  const [counted, timed] = [
    await checked(LOCK, closed),
    await checked(LOCK, { ...closed, maxSeconds: 3600 }),
  ];
  expect(timed.simulation?.finder).toEqual(counted.simulation?.finder);
});

test("a failure that the check does not expect waits until the walks have ended, and is then reported", async () => {
  const { simulation, violations } = await checked(LOCK, {
    ...VARIED,
    maxSeconds: 3600,
    expect: "violated:Dial",
  });
  expect(simulation!.steps + simulation!.walks).toBeGreaterThanOrEqual(VARIED.maxStates);
  expect(violations.map(({ property }) => property)).toEqual(["Closed"]);
});

test("an error of an action waits until the walks have ended, if the check expects a violation", async () => {
  const text = LOCK_TEXT.replace(
    'm.invariant("Closed",',
    `m.action("Jam", (s) => { if (s.get(dialled, to) === 5) throw new Error("jammed"); });
    m.invariant("Closed",`,
  );
  const { simulation, violations } = await checked(scratch.write("jams.ts", text), {
    ...VARIED,
    // With this length, each search meets the error before the lock opens.
    set: { length: 7 },
    maxSeconds: 3600,
    expect: "violated",
  });
  expect(simulation!.steps + simulation!.walks).toBeGreaterThanOrEqual(VARIED.maxStates);
  expect(violations.map(({ property }) => property)).toEqual(["Jam"]);
});

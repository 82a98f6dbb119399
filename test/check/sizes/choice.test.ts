/** The choice of rows, on recorded results. No search runs. */
import { describe, expect, test } from "vitest";
import { checkOptions, type RawOptions } from "../../../src/check/options/options.ts";
import { decidingRow, sizesOf } from "../../../src/check/sizes/decide.ts";
import { searchForEvidence } from "../../../src/check/sizes/evidence.ts";
import { searchLarger } from "../../../src/check/sizes/larger.ts";
import { planOf } from "../../../src/check/sizes/plan.ts";
import { type PlannedRow, type SearchedRow, valuesOf } from "../../../src/check/sizes/row.ts";
import type { SpecCheck } from "../../../src/spec/checks.ts";
import { recordedRow, sourceOf, wordsOf } from "./recorded.ts";

const bound = (name: string) => ({ name, role: "bound", value: 2, step: 1, limits: [name] });
const NODES = { name: "nodes", role: "cluster", value: 3, step: 1, limits: [] };

describe("the entries of checks", () => {
  const planned = (command: RawOptions, ...entries: SpecCheck[]) => {
    const asked = checkOptions(command, "program");
    const defaults = { nodes: 5, terms: 2, bug: false };
    const checks = entries.map((entry) => ({
      entry,
      values: { ...defaults, ...entry.parameters, ...entry.faults },
    }));
    const run = {
      ...recordedRow({}).run,
      parameters: { ...defaults, ...valuesOf(asked.parameters) },
      checks,
    };
    return planOf(asked, run).map(({ row }) => row as PlannedRow);
  };
  const words = (rows: PlannedRow[]) => rows.map(wordsOf);

  test("get the command's values where they name none", () => {
    const entries = [{ faults: { restart: 1 } }, { parameters: { nodes: 2, terms: 1 } }];
    expect(words(planned({ nodes: 3, set: { terms: 4, bug: true } }, ...entries))).toEqual([
      "declared bug=true nodes=3 restart=1 terms=4",
      "declared bug=true nodes=2 terms=1",
      "main bug=true nodes=3 terms=4",
    ]);
  });

  test("get one of a fault that is any, unless they are reduced", () => {
    const rows = planned({ faults: { restart: "any" } }, { parameters: { nodes: 2 } }, { reduce: true });
    expect(words(rows)).toEqual(["declared nodes=2 restart=1", "declared restart=any", "main restart=any"]);
  });

  test("are skipped only if they themselves name more nodes than the command", () => {
    const entry = { parameters: { nodes: 7 } };
    expect(words(planned({ nodes: 3 }, entry))).toEqual(["skipped", "main nodes=3"]);
    expect(words(planned({}, entry))).toEqual(["declared nodes=7", "main"]);
  });

  test("keep their own method, and get that of the command unless they need the ordinary search", () => {
    const rows = planned({ reduce: true }, { faults: { loss: 1 } }, { skipIdle: true }, { only: "temporal" });
    expect(rows.map(({ options }) => options.given.reduce === true)).toEqual([true, false, false, true]);
  });

  test("only look for a bug if they have maxStates", () => {
    const [{ claimsNothing, options }] = planned({}, { maxStates: 900 });
    expect([claimsNothing, options.search.audit, options.search.statesMax]).toEqual([true, false, 900]);
  });
});

describe("after a pass", () => {
  async function searched(
    profile: object,
    results = {},
    { command = {}, entries = [] as SearchedRow[], main = {} } = {},
  ) {
    const source = sourceOf(command, profile, results);
    const rows = await searchLarger(source, recordedRow({ options: source.asked, ...main }), entries);
    return {
      begun: source.begun.map(wordsOf),
      limits: source.begun.map(({ workMax }) => workMax),
      rows: rows.map(wordsOf),
    };
  }
  const PROFILE = { impliedFaults: ["restart"], repeatableFaults: [], resizings: [bound("terms"), NODES] };

  test("the faults come first, then each neighbour, then the faults and bounds together, and a second step", async () => {
    expect((await searched(PROFILE)).rows).toEqual([
      "fault restart=1",
      "larger terms=3",
      "larger nodes=4",
      "larger restart=1 terms=3",
      "larger terms=4",
      "larger nodes=5",
    ]);
  });

  test("no size contains an unfinished one, which gets the rest of the work", async () => {
    const { begun, limits } = await searched(PROFILE, { "larger terms=3": { stop: "states" } });
    expect(begun).toEqual([
      "fault restart=1",
      "larger terms=3",
      "larger nodes=4",
      "larger nodes=5",
      "larger terms=3",
    ]);
    expect(limits[4]).toBeGreaterThan(4 * limits[1]!);
  });

  test("an unfinished fault gets that work too, and then only looks for a bug", async () => {
    const { begun } = await searched(
      { ...PROFILE, resizings: [] },
      { "fault restart=1": { stop: "states" } },
    );
    expect(begun).toEqual(["fault restart=1", "fault restart=1"]);
  });

  test("the first failure in that order ends the rows", async () => {
    const results = { "larger terms=3": { fails: true }, "larger nodes=4": { fails: true } };
    expect((await searched(PROFILE, results)).rows).toEqual(["fault restart=1", "larger terms=3"]);
  });

  test("a value of the command, a bound that was not hit, and a number without a step stay", async () => {
    const resizings = [bound("terms"), bound("spare"), { ...NODES, step: null }];
    const command = { set: { terms: 2 }, faults: { restart: 0 } };
    expect((await searched({ ...PROFILE, resizings }, {}, { command })).rows).toEqual([]);
  });

  const entryOf = (options: RawOptions, claimsNothing = false) =>
    recordedRow({ role: "declared", options: checkOptions(options, "program"), claimsNothing });

  test.each([
    ["only looks for a bug", entryOf({ faults: { restart: 1 } }, true)],
    ["leaves out an invariant", entryOf({ faults: { restart: 1 }, skipProperties: ["Safe"] })],
    ["has another choice", entryOf({ faults: { restart: 1 }, set: { storage: "disk" } })],
  ])("an entry that %s leaves the row of its fault", async (_, entry) => {
    const main = { parameters: { storage: "any" } };
    expect((await searched(PROFILE, {}, { entries: [entry], main })).rows[0]).toBe("fault restart=1");
  });

  test("an entry takes the place of a row only if it has that fault or a higher value, in the same protocol", async () => {
    const rowsWith = async (parameters: Record<string, number | boolean>) =>
      (await searched(PROFILE, {}, { entries: [entryOf({ set: parameters })] })).rows;
    expect(await rowsWith({ restart: 1, nodes: 5, terms: 1 })).toEqual(["larger terms=3", "larger terms=4"]);
    expect(await rowsWith({ restart: 1, nodes: 5, preVote: true })).toHaveLength(6);
  });

  test.each([
    [{}, ["fault restart=any"]],
    [{ "fault restart=any": { stop: "states" } }, ["fault restart=1"]],
    [{ "fault restart=any": { fails: true }, "fault restart=1": { fails: true } }, ["fault restart=1"]],
    [{ "fault restart=any": { fails: true } }, ["fault restart=any"]],
  ])(
    "a tiny model gets any number of restarts unless that has more states: %j",
    async (results, expected) => {
      const profile = { impliedFaults: ["restart"], repeatableFaults: ["restart"], resizings: [] };
      expect((await searched(profile, results, { main: { states: 20 } })).rows).toEqual(expected);
    },
  );
});

describe("an action that the main size never enables", () => {
  const asked = checkOptions({}, "program");
  const main = recordedRow({ idle: ["Recover"] });
  const settledBy = (other: SearchedRow) => sizesOf([main, other], main, asked).settled;

  test("is settled by an entry of the same protocol, but by no row that checks less", () => {
    expect(settledBy(recordedRow({ role: "declared" }))).toEqual(["never-enabled:Recover"]);
    expect(settledBy(recordedRow({ role: "declared", parameters: { preVote: true } }))).toEqual([]);
    expect(settledBy(recordedRow({ role: "declared", claimsNothing: true }))).toEqual([]);
    expect(settledBy(recordedRow({ role: "fault" }))).toEqual([]);
    const entry = recordedRow({ role: "declared" });
    const properties = [{ name: "Other", kind: "invariant", verdict: "holds" }] as never;
    expect(settledBy({ ...entry, result: { ...entry.result, properties } })).toEqual([]);
  });

  test("gets one full check, of the first size in which it runs", async () => {
    const source = sourceOf({}, {}, {});
    const withFault = (name: string, idle: string[]) =>
      recordedRow({
        role: "fault",
        name,
        idle,
        options: checkOptions({ faults: { [name]: "any" }, deadlock: false }, "program"),
      });
    const rows = [main, withFault("pause", ["Recover"]), withFault("restart", []), withFault("crash", [])];
    const added = await searchForEvidence(source, main, rows);
    expect(added.map((row) => [wordsOf(row), (row as SearchedRow).options.search.deadlock])).toEqual([
      ["omitted restart=1", true],
    ]);
  });
});

test("a row covers the deadlocks of another only if it has its faults", () => {
  const main = recordedRow({});
  const lossy = recordedRow({ role: "declared", parameters: { restart: 1 }, checksDeadlocks: false });
  const doubtsWith = (...more: SearchedRow[]) =>
    sizesOf([main, lossy, ...more], main, main.options).doubts.map(({ name }) => name);
  expect(doubtsWith()).toEqual(["deadlocks"]);
  expect(doubtsWith(recordedRow({ role: "omitted", parameters: { nodes: 2, restart: 1 } }))).toEqual([]);
});

test.each(["fault", "larger", "smaller", "omitted"] as const)(
  "an error in a row with the role %s decides",
  (role) => {
    const broken = recordedRow({ role, error: "rule" });
    expect(decidingRow([recordedRow({}), broken])).toBe(broken);
  },
);

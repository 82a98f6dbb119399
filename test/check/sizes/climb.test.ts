/** The climb to a size that is too large, and the rows of an undecided property, on recorded results. No search runs. */
import { describe, expect, test } from "vitest";
import type { Profile } from "../../../src/check/questions/profile.ts";
import { Climb } from "../../../src/check/sizes/climb.ts";
import { decidingRow } from "../../../src/check/sizes/decide.ts";
import { fallbackRows } from "../../../src/check/sizes/fallback.ts";
import { listedSteps } from "../../../src/check/sizes/listed-row.ts";
import type { PlannedRow, SearchedRow } from "../../../src/check/sizes/row.ts";
import { searchUndecided } from "../../../src/check/sizes/undecided.ts";
import { type Recorded, recordedRow, sourceOf, wordsOf } from "./recorded.ts";

const budget = (name: string) => ({ name, role: "bound", value: 3, lowest: 1, isBudget: true });

describe("the climb", () => {
  const PROFILE = {
    impliedFaults: ["restart", "crash"],
    repeatableFaults: ["restart"],
    resizings: [budget("requests"), budget("reads"), { name: "nodes", role: "cluster", value: 5, lowest: 3 }],
    fitsReduce: true,
    noPaths: null,
  };
  const methodOf = ({ options }: Pick<PlannedRow, "options">) => options.search.plan.method;

  async function climbed(results: Record<string, Recorded> = {}, changes = {}) {
    const profile = { ...PROFILE, ...changes } as unknown as Profile;
    const source = sourceOf({}, profile, results);
    const size = recordedRow({ options: source.asked, parameters: { nodes: 5, requests: 3, reads: 3 } });
    const climb = new Climb(source, size, profile);
    await climb.begin();
    await climb.continue();
    const begun = source.begun.map((row) => wordsOf(row).replace("smaller", methodOf(row)));
    const itself = climb.withMethod(source.begun[0].options).search.plan;
    return { begun, climb, itself, rows: source.begun, size };
  }
  const LOWEST = "smaller crash=1 reads=1 requests=1 restart=any";

  test("keeps the nodes, begins with the implied faults and the lowest budgets, and raises these together", async () => {
    const { begun, climb, itself } = await climbed();
    expect(begun).toEqual(["paths crash=1 reads=1 requests=1 restart=any", "paths crash=1 restart=any"]);
    expect([climb.isAtTop, itself.method]).toEqual([true, "paths"]);
  });

  test("lists each number of spends that is complete, and covers more than the row before", async () => {
    const { rows, size } = await climbed();
    const scopesAt = (spends: number) =>
      listedSteps(
        rows[1],
        { ...size.run, budgets: ["requests", "reads", "constant"] },
        spends,
        size.options,
      ).map((one) => one.scope);
    expect(scopesAt(2)).toEqual([]);
    expect(scopesAt(4)).toEqual(
      [3, 4].map(
        (count) => `up to ${count} requests, reads and constant in all; safety; deadlocks unchecked`,
      ),
    );
    expect(scopesAt(7)).toHaveLength(4);
  });

  test("tries the search by paths no more after its refusal, and raises one budget at a time", async () => {
    const { begun, itself } = await climbed({ [LOWEST]: { stop: "states", noPaths: "line 7" } });
    expect(begun.slice(1, 4)).toEqual([
      "reduce crash=1 reads=1 requests=1 restart=1",
      "reduce crash=1 reads=1 requests=2 restart=1",
      "reduce crash=1 reads=2 requests=2 restart=1",
    ]);
    expect(itself.paths).toMatchObject({ setsMin: null, advice: "line 7" });
  });

  test("gives up the faults before the nodes, and keeps three of these", async () => {
    const tooLarge = { stop: "states" };
    const results = {
      "smaller crash=1 reads=1 requests=1 restart=1": tooLarge,
      "smaller reads=1 requests=1": tooLarge,
      "smaller crash=1 nodes=3 reads=1 requests=2 restart=1": tooLarge,
      "smaller nodes=3 reads=1 requests=2": tooLarge,
    };
    const { begun, climb } = await climbed(results, { noPaths: "line 7" });
    expect(begun.slice(1, 3)).toEqual([
      "reduce reads=1 requests=1",
      "reduce crash=1 nodes=3 reads=1 requests=1 restart=1",
    ]);
    expect([climb.isAtTop, climb.rows.length]).toEqual([false, 1]);
  });

  test("ends at a violation", async () => {
    expect((await climbed({ [LOWEST]: { fails: true } })).begun).toHaveLength(1);
  });

  test("lists no size in which an action never runs", async () => {
    const { climb } = await climbed({ [LOWEST]: { idle: ["Recover"] } });
    expect(climb.rows.map(wordsOf)).toEqual(["smaller crash=1 restart=any"]);
  });
});

describe("a smaller size in place of the main one", () => {
  const withGoal = (verdict: string, more: Recorded = {}) => {
    const row = recordedRow(more);
    const properties = [{ name: "Goal", kind: "reachable", verdict }];
    return {
      ...row,
      result: { ...row.result, properties, ...(verdict === "unreached" && { verdict }) },
    } as SearchedRow;
  };
  const own = recordedRow({ stop: "states" });
  const decidedBy = (sampled: SearchedRow) =>
    decidingRow(fallbackRows({ size: own, own, sampled, obstacle: null }, withGoal("unreached")));
  const FINDER = { role: "bug-finder", stop: "sample" } as const;

  test("misses a goal only if the bug finder misses it in the main size", () => {
    const verdicts = ["reached", "undecided"].map((one) => decidedBy(withGoal(one, FINDER)).result.verdict);
    expect(verdicts).toEqual(["holds-within", "unreached"]);
  });

  test("does not hide a violation of the bug finder", () => {
    expect(decidedBy(recordedRow({ role: "bug-finder", fails: true })).role).toBe("bug-finder");
  });
});

describe("an undecided property", () => {
  const terms = { name: "terms", role: "bound", value: 2, step: 1, limits: ["terms"] };
  const profile = { resizings: [terms, { ...terms, name: "spare", limits: ["spare"] }] };
  const NOTHING = { stop: "sample" };

  async function searched(results: Record<string, Recorded>, command = {}) {
    const source = sourceOf(command, profile, { progress: NOTHING, "progress terms=3": NOTHING, ...results });
    const main = recordedRow({ options: source.asked, stop: "bounds" });
    const rows = await searchUndecided(source, main);
    return [rows.map(wordsOf), wordsOf(decidingRow([main, ...rows]))];
  }

  test("passes if the bound that refuses decides it when it is higher", async () => {
    expect(await searched({})).toEqual([["progress", "main terms=3"], "main terms=3"]);
  });

  test.each(["bounds", "states"])("stays undecided if that search stops by %s", async (stop) => {
    const rows = ["progress", "larger terms=3", "progress terms=3"];
    expect(await searched({ "larger terms=3": { stop } })).toEqual([rows, "main"]);
  });

  test("keeps a bound that the command names", async () => {
    const results = { "progress terms=2": NOTHING };
    expect(await searched(results, { set: { terms: 2 } })).toEqual([["progress terms=2"], "main terms=2"]);
  });
});

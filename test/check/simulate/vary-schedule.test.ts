/** The order and the budgets of the walks and the bug finder of `--vary`. */

import { expect, test } from "vitest";
import { checkOptions, type RawOptions } from "../../../src/check/options/options.ts";
import { simulate } from "../../../src/check/simulate/simulate.ts";
import type { Search } from "../../../src/check/simulate/state.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import type { WalkBatch } from "../../../src/walks/batch.ts";
import { emptyReport } from "../../../src/walks/batch.ts";
import { result } from "../../report/results.ts";

const HOLDS = result({ verdict: "holds-within" });

/** The first search covers the given model. */
async function simulated(maxStates: number, more: RawOptions = {}, raisesLimits = true) {
  const loadedInfo = { parameters: {}, declared: {}, raisesLimits } as unknown as RunInfo;
  const rounds: string[] = [];
  let tests = 0;
  const search: Search = async ({ varies, isVaryTested }, { onWalks }, { task }) => {
    if (varies && !isVaryTested) tests++;
    if (task?.name !== "walk-batch") {
      rounds.push("search");
      return { found: HOLDS, loadedInfo };
    }
    const { finder, statesMax } = task.batch as WalkBatch;
    rounds.push(finder === undefined ? `walks ${statesMax}` : `finder ${finder.workMax}`);
    const scope = { varied: {}, checked: [], warnings: [], temporal: [], dropping: [], suitsFinder: true };
    if (finder === undefined) onWalks!({ ...emptyReport(), scope, walks: 1, steps: statesMax! - 1 });
    return { found: result({ verdict: "stopped" }), loadedInfo };
  };
  await simulate(checkOptions({ simulate: true, vary: true, maxStates, ...more }, "program"), 1, {}, search);
  return { rounds, tests };
}

test.each([
  [500, "search, walks 500"],
  [20_000, "search, walks 1000, finder 800000, walks 19000"],
  [300_000, "search, walks 1000, finder 12000000, walks 99000, walks 200000"],
  [500_000, "search, walks 1000, finder 4000000, walks 99000, finder 20000000, walks 300000, walks 100000"],
])("with %i states, a few walks come first, and then the finder", async (states, order) => {
  const { rounds } = await simulated(states);
  expect(rounds.join(", ")).toBe(order);
});

test("the finder gets less work if only the number of nodes varies", async () => {
  const { rounds } = await simulated(20_000, {}, false);
  expect(rounds.join(", ")).toBe("search, walks 1000, finder 200000, walks 19000");
});

test("a time limit changes neither that order nor the finder's work", async () => {
  const [counted, timed] = [await simulated(20_000), await simulated(20_000, { maxSeconds: 3600 })];
  expect(timed.rounds).toEqual(counted.rounds);
});

test("a check that expects a failure gets all its walks, and then the finder", async () => {
  const { rounds } = await simulated(20_000, { expect: "violated" });
  expect(rounds.join(", ")).toBe("search, walks 20000, finder 800000");
});

test("only the first search tests that --vary has an effect", async () => {
  expect((await simulated(300_000)).tests).toBe(1);
});

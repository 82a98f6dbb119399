/** The order and the budgets of the walks and neighbours of `--vary`, without a time limit. */

import { expect, test } from "vitest";
import { checkOptions } from "../../src/options/options.ts";
import type { RunInfo } from "../../src/report/run-info.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import type { Search } from "../../src/simulate/state.ts";
import type { WalkBatch } from "../../src/walks/batch.ts";
import { emptyReport } from "../../src/walks/batch.ts";
import { result } from "../report/results.ts";

const neighbours = ["huge", "small"].map((parameter) => ({ parameter, value: 2 }));
const loadedInfo = { parameters: {}, neighbours } as unknown as RunInfo;
const HOLDS = result({ verdict: "holds-within" });
const CUT = result({ verdict: "stopped", stopped: { by: "states", message: "", growing: "" } });

/** The first search covers the given model, and only the neighbour `huge` exceeds each budget. */
async function simulated(maxStates: number) {
  const rounds: string[] = [];
  let listings = 0;
  const search: Search = async ({ parameters, varies, hasNeighbours }, { onWalks }, { task, statesMax }) => {
    if (varies && !hasNeighbours) listings++;
    if (task?.name === "walk-batch") {
      rounds.push(`walks ${(task.batch as WalkBatch).statesMax}`);
      onWalks!({ ...emptyReport(), walks: 1, steps: (task.batch as WalkBatch).statesMax! - 1 });
      return { found: result({ verdict: "stopped" }), loadedInfo };
    }
    const raised = parameters.at(0)?.name;
    if (raised !== undefined) rounds.push(`${raised} ${statesMax}`);
    return { found: raised === "huge" ? CUT : HOLDS, loadedInfo };
  };
  const options = checkOptions({ simulate: true, vary: true, maxStates }, "program");
  const { found } = await simulate(options, 1, {}, search);
  return { rounds, listings, neighbours: found.simulation!.neighbours! };
}

test.each([
  [500, "walks 500, huge 500, small 500"],
  [300_000, "walks 10000, huge 300000, small 300000, walks 290000"],
  [500_000, "walks 10000, huge 100000, small 100000, walks 90000, huge 500000, walks 400000"],
])(
  "with %i states, neighbours begin early, and a huge one ends with the whole budget",
  async (states, order) => {
    const { rounds, neighbours } = await simulated(states);
    expect(rounds.join(", ")).toBe(order);
    expect(neighbours.map(({ outcome }) => outcome)).toEqual(["states", "complete"]);
  },
);

test("only the first search lists the neighbours", async () => {
  expect((await simulated(300_000)).listings).toBe(1);
});

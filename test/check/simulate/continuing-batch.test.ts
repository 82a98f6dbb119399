/** The main thread's part of a continuing batch of walks on a library. The searches are made by hand. */
import { expect, test } from "vitest";
import { checkOptions } from "../../../src/check/options/options.ts";
import { simulate } from "../../../src/check/simulate/simulate.ts";
import type { Search } from "../../../src/check/simulate/state.ts";
import { causesInWords } from "../../../src/report/text/findings.ts";
import type { WorkerTask } from "../../../src/search/methods/search-kind.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { emptyReport, type WalkFailure } from "../../../src/walks/batch.ts";
import { result, run, violation } from "../../report/results.ts";

const loadedInfo = run({
  implementation: { library: "store", isCacheable: true, routine: [], direct: [], rules: [] },
});

const stoppedBy = (by: "sample" | "states" | "interrupt"): SearchResult =>
  result({ verdict: "stopped", stopped: { by, message: "", growing: "" } });

/** Returns the shrunk failure of a walk. */
function candidate(walk: number, failure: string, isHalfShrunk = false): WalkFailure {
  const name = `${failure} at Sync`;
  const cause = { finding: name, name, ownName: name, subject: failure, site: name, needs: [] };
  const caused = { cause, failure, isWarning: false, ...(isHalfShrunk && { isHalfShrunk }) };
  return { walk, failure, route: { guide: `0.${walk}`, keepsIgnored: false, parameters: {}, caused } };
}

/** Runs a timed simulation whose walks report `candidates`. If it `isInterrupted`, no confirmation ends in time. */
async function simulated(candidates: readonly WalkFailure[], isInterrupted = false) {
  const kinds: WorkerTask[] = [];
  const foundBy = (task: WorkerTask | undefined): SearchResult => {
    if (task?.name === "sample") return stoppedBy(task.widthMax === undefined ? "states" : "sample");
    if (isInterrupted) return stoppedBy("interrupt");
    if (task?.name !== "guided") return result({ verdict: "stopped" });
    const { failure } = candidates.find(({ route }) => route!.guide === task.guide)!;
    return result({ verdict: "violated", violations: [violation({ property: failure })] });
  };
  const search: Search = async (_, { onWalks }, { task }) => {
    kinds.push(task!);
    if (task?.name === "walk-batch")
      for (const one of candidates) onWalks!({ ...emptyReport(), walks: 1, steps: 9, candidate: one });
    return { found: foundBy(task), loadedInfo };
  };
  const given = { simulate: true, continue: true, maxSeconds: 600, maxStates: 10 * candidates.length };
  return { ...(await simulate(checkOptions(given, "program"), 1, {}, search)), kinds };
}

const TWO = [candidate(0, "NoLoss"), candidate(1, "TotalOrder")];

test("with a time limit, one batch of walks has both of its failures confirmed", async () => {
  const { kinds, found } = await simulated(TWO);
  expect(kinds.filter(({ name }) => name !== "sample")).toMatchObject([
    { name: "walk-batch", batch: { channel: expect.any(String) } },
    { name: "guided", guide: "0.0" },
    { name: "guided", guide: "0.1" },
  ]);
  expect(found.violations.map(({ property }) => property)).toEqual(["NoLoss", "TotalOrder"]);
});

test("an interrupted run names the failures that wait for their confirmation, and gives their keys", async () => {
  const { found } = await simulated([...TWO, { walk: 2, failure: "SmallGap", route: null }], true);
  expect(found.unconfirmed).toEqual(["NoLoss", "TotalOrder", "SmallGap"]);
  expect(found.simulation?.repeat).toBe("w0.0,w0.1,n2");
});

test("the verdict names only the findings whose shrinking was cut short", async () => {
  const { found, causes } = await simulated([TWO[0], candidate(1, "TotalOrder", true)]);
  expect(causesInWords({ ...found, ...causes!.fields(() => "", true) })).toEqual([
    'The shrinking of "TotalOrder at Sync" was cut short, so a name may have needless actions.',
  ]);
});

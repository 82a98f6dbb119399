/** The order of a simulation's searches, and how their results combine. */

import { expect, test } from "vitest";
import { isMet } from "../../../src/check/errors/exit-code.ts";
import { checkOptions, type RawOptions } from "../../../src/check/options/options.ts";
import { simulate } from "../../../src/check/simulate/simulate.ts";
import { judgementOf } from "../../../src/report/conclusion.ts";
import type { WorkerTask } from "../../../src/search/methods/search-kind.ts";
import type { PropertyResult, SearchResult } from "../../../src/search/result.ts";
import { TLA_DECLARATION } from "../../../src/search/spec-calls.ts";
import type { WalkBatch } from "../../../src/walks/batch.ts";
import { emptyReport, type WalkReport } from "../../../src/walks/batch.ts";
import type { FairRunVerdict } from "../../../src/walks/progress/answers.ts";
import { result, violation } from "../../report/results.ts";

const sampled = { width: 1000, seed: 1 };
const HOLDS = result({ verdict: "holds-within" });
const VIOLATED = result({ verdict: "violated", violations: [violation()], sampled });
const SKIPPED = result({ verdict: "stopped", stopped: { by: "sample", message: "", growing: "" }, sampled });
const CANDIDATE = { walk: 0, failure: "Safe", route: { guide: "0.1", keepsIgnored: false, parameters: {} } };

const searched = (found: SearchResult) => ({ found, loadedInfo: null });

function labelOf(task: WorkerTask | undefined): string | number {
  if (task?.name === "sample") return task.widthMax ?? task.width;
  return task?.name === "guided" ? task.guide : task ? "walks" : "levels";
}

/** Runs a simulation whose searches of states give these results in turn. */
async function simulated(results: SearchResult[], walksFail = false, more: RawOptions = {}) {
  const rounds: unknown[] = [];
  const timeLimits = new Set<unknown>();
  const options = checkOptions({ simulate: true, ...more }, "program");
  const { found } = await simulate(options, 1, {}, async (_, { onWalks }, round) => {
    const { task } = round;
    rounds.push(labelOf(task));
    timeLimits.add(round.secondsMax);
    if (task?.name !== "walk-batch") return searched(results.shift()!);
    timeLimits.add((task.batch as WalkBatch).shrinkSecondsMax);
    onWalks!({
      ...emptyReport(),
      walks: 1,
      steps: ((task.batch as WalkBatch).statesMax ?? 2) - 1,
      ...(walksFail && { candidate: CANDIDATE }),
    });
    return searched(result({ verdict: "stopped" }));
  });
  return { rounds, found, timeLimits };
}

test("after the walks, samples widen until one finds a violation", async () => {
  const { rounds, found } = await simulated([SKIPPED, SKIPPED, VIOLATED]);
  expect(rounds).toEqual([100, "walks", 1000, 4000]);
  expect(found).toMatchObject({ verdict: "violated", simulation: { repeat: "s4000" } });
});

test("a limit during a slow load of a TLA+ spec ends the simulation only if no load has returned", async () => {
  const stopped = { by: "seconds", message: "", growing: "", unended: TLA_DECLARATION } as const;
  const loading = { ...SKIPPED, stopped };
  expect((await simulated([loading])).found.stopped?.unended).toBe(TLA_DECLARATION);
  expect((await simulated([SKIPPED, loading, VIOLATED])).found.verdict).toBe("violated");
});

test("a sample that skips nothing gives a verdict", async () => {
  expect((await simulated([SKIPPED, HOLDS])).found.verdict).toBe("holds-within");
});

test("a failing walk counts only if its guided search fails too", async () => {
  expect((await simulated([SKIPPED, VIOLATED], true)).found.simulation?.repeat).toBe("w0.1");
  expect((await simulated([SKIPPED, SKIPPED], true)).found.failure?.message).toContain(
    "not when the walk was repeated",
  );
});

test("with vary, a model that holds for the given parameters has no verdict", async () => {
  const { found } = await simulated([HOLDS], false, { vary: true, maxStates: 3 });
  expect(found).toMatchObject({ verdict: "stopped", stopped: { by: "sample" } });
  expect(found.properties.filter(({ verdict }) => verdict === "holds")).toEqual([]);
});

test("a key that leads to no violation is followed by a new simulation", async () => {
  const { rounds, found } = await simulated([SKIPPED, SKIPPED, VIOLATED], true, { repeat: "w0.5" });
  expect(rounds).toEqual(["0.5", 100, "walks", "0.1"]);
  expect(found.simulation?.isNotRepeated).toBe(true);
});

test("a later exhaustive search does not erase a violation", async () => {
  const first = { ...VIOLATED, stopped: SKIPPED.stopped };
  const { found } = await simulated([first, HOLDS], false, { continue: true });
  expect(found).toMatchObject({ verdict: "violated", violations: VIOLATED.violations });
});

test("a goal stays reached if a later sample misses it", async () => {
  const withGoal = (base: SearchResult, verdict: "reached" | "undecided"): SearchResult => ({
    ...base,
    properties: [{ name: "Goal", kind: "reachable", verdict }],
  });
  const { found } = await simulated([SKIPPED, withGoal(SKIPPED, "reached"), withGoal(VIOLATED, "undecided")]);
  expect(found.simulation?.neverReached).toEqual([]);
});

test("an interrupt during shrinking keeps the violation", async () => {
  const interrupt = new AbortController();
  const options = checkOptions({ simulate: true }, "program");
  const interrupted = result({ verdict: "stopped", stopped: { by: "interrupt", message: "", growing: "" } });
  const { found } = await simulate(options, 1, { signal: interrupt.signal }, async (_, hooks, round) => {
    if (round.task?.name === "walk-batch") {
      interrupt.abort();
      hooks.onWalks!({ ...emptyReport(), walks: 1, candidate: CANDIDATE });
    }
    if (hooks.signal?.aborted) return searched(interrupted);
    return searched(round.task?.name === "guided" ? VIOLATED : SKIPPED);
  });
  expect(found.verdict).toBe("violated");
});

const AT_LIMIT = { ...SKIPPED, stopped: { by: "states", message: "", growing: "" } } as const;
const passes = (found: SearchResult) =>
  isMet({ outcome: "nothing-found", name: null, text: "" }, judgementOf(found));

test("with only a budget of states, no search has a time limit, and the end of the budget is a pass", async () => {
  const { rounds, found, timeLimits } = await simulated([SKIPPED, SKIPPED, AT_LIMIT], false, {
    maxStates: 300_000,
  });
  expect(rounds).toEqual([100, "walks", 1000, "walks", 4000]);
  expect(timeLimits).toEqual(new Set([null]));
  expect(found.simulation).toMatchObject({ walks: 2, steps: 299_998 });
  expect(passes(found)).toBe(true);
});

test("a simulation whose time ends before the first walk is no pass", async () => {
  const { rounds, found } = await simulated([SKIPPED], false, { maxSeconds: 1e-9 });
  expect(rounds).toEqual([100]);
  expect(found.noEvidence).toContain("no step of a walk");
  expect(passes(found)).toBe(false);
});

test("a depth of 0 is named as the cause even if the time has ended too", async () => {
  const { found } = await simulated([SKIPPED], false, { maxDepth: 0, maxSeconds: 1e-9 });
  expect(found.noEvidence).toBe("--max-depth 0 allows no step");
});

test("with vary, a search of the given parameters is no pass if the time ends before the first walk", async () => {
  const { rounds, found } = await simulated([HOLDS], false, { vary: true, maxSeconds: 1e-9 });
  expect(rounds).toEqual([100]);
  expect(found.noEvidence).toContain("no step of a walk");
  expect(passes(found)).toBe(false);
});

test("a spec that allows no walks passes only by an exhaustive search", async () => {
  const ending = async (last: SearchResult) =>
    (
      await simulated(
        [SKIPPED, last].map((one) => ({ ...one, inOrder: "TLCSet" })),
        false,
        { maxStates: 9 },
      )
    ).found;
  expect(passes(await ending(AT_LIMIT))).toBe(false);
  expect(passes(await ending(HOLDS))).toBe(true);
});

const property = (
  name: string,
  kind: PropertyResult["kind"],
  verdict: PropertyResult["verdict"] = "undecided",
): PropertyResult => ({ name, kind, verdict });
const [SAFE, LIVE] = [property("Safe", "invariant"), property("Live", "temporal")];

test.each<[string, boolean, PropertyResult[], RawOptions]>([
  ["an invariant and a temporal property", true, [SAFE, LIVE], {}],
  ["only a temporal property", false, [LIVE], {}],
  ["a temporal property, and a lemma that was not selected", false, [SAFE, LIVE], { properties: ["Live"] }],
  ["only a goal that is not reached", false, [property("Goal", "reachable")], {}],
  ["only a goal that is reached", true, [property("Goal", "reachable", "reached")], {}],
  ["only deadlocks", true, [], { properties: [] }],
  ["nothing", false, [], { properties: [], deadlock: false }],
])("whether walks that check %s are a pass: %s", async (_, isPass, properties, options) => {
  const { found } = await simulated([{ ...AT_LIMIT, properties }], false, { maxStates: 9, ...options });
  expect(passes(found)).toBe(isPass);
});

/** Runs a timed simulation that requires the progress of Done. Its rounds of walks give these reports in turn. */
async function withProgressReports(reports: Partial<WalkReport>[]) {
  const firstWalks: number[] = [];
  const given = { simulate: true, requireProgress: true, maxSeconds: 600, maxStates: 9 };
  const scope = { varied: {}, checked: ["Safe"], warnings: [], temporal: ["Done"], dropping: [] };
  const properties = [SAFE, property("Done", "eventually")];
  const { found } = await simulate(
    checkOptions(given, "program"),
    1,
    {},
    async (_, { onWalks }, { task }) => {
      if (task?.name !== "walk-batch")
        return searched(task?.name === "guided" ? VIOLATED : { ...AT_LIMIT, properties });
      firstWalks.push((task.batch as WalkBatch).firstWalk);
      onWalks!({ ...emptyReport(), walks: 8, steps: 9, scope, ...reports.shift() });
      return searched(result({ verdict: "stopped" }));
    },
  );
  return { found, firstWalks };
}

const answered = (...answers: FairRunVerdict[]) =>
  new Map([["Done", new Map(answers.map((one) => [one, 1]))]]);

test.each<[FairRunVerdict[], boolean]>([
  [[], false],
  [["stopped"], false],
  [["large"], false],
  [["idle", "error"], false],
  [["idle", "stopped"], false],
  [["idle"], true],
  [["decided", "error"], true],
])("whether fair runs with the answers %j are evidence of required progress: %s", async (answers, isPass) => {
  const { found } = await withProgressReports([{ answers: answered(...answers) }]);
  expect(passes(found)).toBe(isPass);
});

test("the longest progress test that a time limit has cut short is repeated before a pass", async () => {
  const cutTests = [3, 7].map((walk) => ({ walk, patience: 1, properties: ["Done"], fairSteps: 100 * walk }));
  const first = { answers: answered("decided", "stopped"), cutTests };
  const harmless = await withProgressReports([first, {}]);
  expect([harmless.firstWalks, passes(harmless.found)]).toEqual([[0, 7], true]);
  expect((await withProgressReports([first, { candidate: CANDIDATE }])).found.verdict).toBe("violated");
});

/** The order in which a check restarts its search. No spec causes a bug or all restarts, so the search is a mock. */

import { afterEach, expect, test, vi } from "vitest";
import type { AdvisedCheck } from "../../../src/check/advice/advised-check.ts";
import { slowCode } from "../../../src/check/advice/speed.ts";
import { runAttempts } from "../../../src/check/attempts/run-attempts.ts";
import { needsMessages } from "../../../src/engine/ignore/ignore-off.ts";
import { FIRST_ATTEMPT } from "../../../src/engine/ignore/learner.ts";
import { ObjectionError } from "../../../src/engine/objections/objection-error.ts";
import { SplitWanted } from "../../../src/engine/split/split-wanted.ts";
import { type Halt, outcomeOf } from "../../../src/search/attempt/outcome.ts";
import { failureOf } from "../../../src/search/failure-of.ts";
import type { SearchOptions } from "../../../src/search/options.ts";
import type { SearchResult, Unjudged } from "../../../src/search/result.ts";
import { FalseIgnoreError, RuleError, SpecError } from "../../../src/spec/errors.ts";
import { result } from "../../report/results.ts";
import type { TestOptions } from "../../support/engine.ts";
import { DEFAULTS, searchOptions } from "../../support/engine.ts";

afterEach(() => vi.restoreAllMocks());

const SPEC = { moduleUrl: "", parameters: {} };

function unjudged(facts: Partial<SearchResult>): Unjudged {
  const { verdict, ...others } = result(facts);
  return { ...others, isAtEnd: true };
}

/** Runs a check whose searches end with these errors in turn. A further search holds. */
async function restarted(errors: readonly (Error | Halt)[], given: TestOptions = {}) {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const halts = errors.map((error) => (error instanceof Error ? failureOf(error, null) : error));
  const searches: SearchOptions[] = [];
  const { result: found } = await runAttempts(SPEC, searchOptions(given), {}, async (_, options) => {
    const halt = halts[searches.push(options) - 1] ?? null;
    return outcomeOf(unjudged({ failure: halt }), halt);
  });
  return {
    found,
    searches,
    advice: slowCode({ run: { declared: { variables: [] } }, result: found } as unknown as AdvisedCheck)
      .map(({ reason }) => reason)
      .join(),
    stderr: write.mock.calls.join(),
  };
}

const SPLIT = new SplitWanted({});
const offOn = (network: string) => needsMessages([{ network, because: "a property reads it" }]);

test("an internal error of a split search is reported with its stack, although the search recovers", async () => {
  const { found, advice, stderr } = await restarted([SPLIT, new TypeError("no bucket")]);
  expect(found).toMatchObject({ verdict: "holds", failure: null });
  expect(stderr).toMatch(/^dscheck: internal error; please report.*\nTypeError: no bucket\n +at /);
  expect(advice).toContain("This is a bug in dscheck");
});

test("a spec that cannot be split gets only advice", async () => {
  const { found, searches, advice, stderr } = await restarted([SPLIT, new SpecError("iterates")]);
  expect(found).toMatchObject({ verdict: "holds", failure: null });
  expect(searches.map(({ plan }) => plan.splits)).toEqual(["when-large", {}, "never"]);
  expect(stderr).toBe("");
  expect(advice).toMatch(/but got this error: iterates$/);
});

test("only an unsplit search switches m.ignore off, and the next search may split again", async () => {
  const { found, searches } = await restarted([SPLIT, offOn("a"), offOn("a")]);
  expect(searches.map(({ plan }) => [plan.ignoreOff.length, plan.splits])).toEqual([
    [0, "when-large"],
    [0, {}],
    [0, "never"],
    [1, "when-large"],
  ]);
  expect(found.whyWhole).toBeUndefined();
});

test("the networks without m.ignore add up, and the learned test stays", async () => {
  const learned = { ...FIRST_ATTEMPT, rounds: 2 };
  const { found, searches } = await restarted([
    offOn("a"),
    new ObjectionError({ reason: "wrong-drop", because: "", learned }),
    offOn("b"),
  ]);
  expect(searches.at(-1)).toMatchObject({
    plan: { learned, ignoreOff: [{ network: "a" }, { network: "b" }] },
  });
  expect(found.ignoreOff).toMatchObject([{ network: "a" }, { network: "b" }]);
});

test("a search with all idle steps starts without the earlier decisions", async () => {
  const { found, searches } = await restarted(
    [offOn("a"), SPLIT, new ObjectionError({ reason: "needs-idle-steps", because: "a goal counts" })],
    {
      skipsIdle: true,
    },
  );
  expect(searches.at(-1)).toMatchObject({
    ...DEFAULTS,
    plan: { skipsIdle: false, ignoreOff: [], splits: "when-large" },
  });
  expect(found.skipIdle).toEqual({ applied: false, because: "a goal counts", deadlockChecked: false });
});

test("a broken rule counts only if the search with all idle steps breaks it too", async () => {
  const impure = new RuleError("impure");
  expect((await restarted([impure], { skipsIdle: true })).found.verdict).toBe("holds");
  expect((await restarted([impure, impure], { skipsIdle: true })).found.failure?.message).toBe("impure");
});

test("a search that is asymmetric even without SYMMETRY fails", async () => {
  const failure = failureOf(new RuleError("not symmetric"), null);
  const remark = { name: "SYMMETRY", message: "not applied", location: null };
  const asymmetric: Halt = { ...failure, objection: { reason: "asymmetric", because: "", remark } };
  const { found, searches } = await restarted([asymmetric, asymmetric]);
  expect(searches.map(({ plan }) => plan.symmetry)).toEqual([true, false]);
  expect(found.failure).toEqual(failure);
});

test("the search after a false m.ignore has a limit, because the model may be infinite with all messages", async () => {
  const limitsWith = async (given: TestOptions) =>
    (await restarted([new FalseIgnoreError("false", "a")], given)).searches.map(({ statesMax }) => statesMax);
  expect(await limitsWith({ statesMax: null })).toEqual([null, 20 * result().states.distinct]);
  expect(await limitsWith({ statesMax: 5_000_000 })).toEqual([5_000_000, 5_000_000]);
});

test("the first of several false m.ignore tests is the error, also if the last search fails", async () => {
  const errors = [new FalseIgnoreError("a is false", "a"), new FalseIgnoreError("b is false", "b")];
  const { found, searches } = await restarted([...errors, new SpecError("throws")]);
  expect(searches.at(-1)?.plan.ignoreOff).toMatchObject([{ network: "a" }, { network: "b" }]);
  expect(found.failure).toMatchObject({
    kind: "rule",
    message: "a is false. A search without m.ignore(a) failed too: throws",
  });
});

test.for([
  ["seconds", "failed"],
  ["interrupt", "stopped"],
] as const)("if the searches before a refusal stop by %s, the check has %s", async ([by, verdict]) => {
  const halt = failureOf(
    new ObjectionError({ reason: "stale-effect", because: "", bounded: { hasRounds: false } }),
    null,
  );
  const reduce = { applied: true, deadlockChecked: false } as const;
  const refused = outcomeOf(unjudged({ method: "relaxed", failure: halt, reduce }), halt);
  const stopped = unjudged({ stopped: { by, message: "", growing: "" } });
  const last = await runAttempts(SPEC, DEFAULTS, {}, async (_, { plan }) =>
    plan.postponed === null ? refused : stopped,
  );
  expect(last.result.verdict).toBe(verdict);
});

/** Searches one model in worker threads, with one plan after another. */

import { writeInternalError } from "../../base/errors.ts";
import { NOTHING_FOUND, type Objection } from "../../engine/objections/objection.ts";
import { judged } from "../../report/conclusion.ts";
import { effortOf, joinedEffort, NO_EFFORT, withEffort } from "../../search/attempt/effort.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../../search/attempt/outcome.ts";
import {
  type LoadedSpec,
  type SearchHooks,
  type SearchOptions,
  type UnloadedSpec,
  withPlan,
} from "../../search/options.ts";
import { type Attempted, followPlan } from "../../search/plan/follow-plan.ts";
import { attemptsOf, leadsToRefusal } from "../../search/plan/next-plan.ts";
import { isRefuting, type Plan } from "../../search/plan/plan.ts";
import type { SearchResult, Unjudged } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import { resumedPlan, withNewCheckpoint } from "../stored-searches/checkpoints/resumed-plan.ts";
import { withRefusal } from "./false-ignore.ts";

/**
 * A Set or Map is split by key once it has this many values in one level (fewer under symmetry). A restart costs about as
 * much as searching that many values.
 */
export const SPLIT_FROM = 80;

/** Runs one attempt: with threads of this process, or on a cluster. */
export type SearchOnce<Spec = UnloadedSpec> = (
  spec: Spec,
  options: SearchOptions,
  hooks: SearchHooks,
) => Promise<SearchOutcome>;

export async function runAttempts<Spec extends LoadedSpec | UnloadedSpec>(
  spec: Spec,
  given: SearchOptions,
  hooks: SearchHooks,
  searchOnce: SearchOnce<Spec> = searchInThreads,
): Promise<Attempted<SearchResult>> {
  let options = given;
  let exhaustive: SearchResult | null = null;
  let effort = NO_EFFORT;
  const last = await followPlan<SearchResult>(await resumedPlan(given), async (plan, before) => {
    const whyWhole = plan.splits === "never" ? before?.result.failure : null;
    // Report a bug here, so that every command shows it, however this attempt ends.
    if (whyWhole?.kind === "internal") writeInternalError(whyWhole.message);
    if (before !== null) options = await withNewCheckpoint(options, before.plan, plan, hooks);
    const outcome = await searchOnce(spec, withPlan(options, plan), hooks);
    const found = resultOfAttempt(outcome);
    effort = joinedEffort(effort, effortOf(found));
    const result = { ...judged(found), ...(whyWhole && { whyWhole }) };
    const objection = objectionOfAttempt(outcome);
    // The whole simulation must start again, because its walks must keep the messages too.
    const isForCaller = plan.method === "simulation" && objection?.reason === "false-ignore";
    const attempt = { plan: asCarriedOut(plan, found), result, objection: isForCaller ? null : objection };
    if (isRefuting(plan)) return afterRefuting(attempt, exhaustive!);
    exhaustive = result;
    return attempt;
  });
  const result = withGivenUp(withEffort(last.result, effort), last.plan);
  return { ...last, result: withRefusal(result, given.plan.ignoreOff) };
}

/** Adds the method that the loaded model has selected, and the attempts that the program has begun by itself. */
function asCarriedOut(plan: Plan, { method = plan.method, beganAgain = [] }: Unjudged): Plan {
  const history = beganAgain.flatMap((objection) => attemptsOf({ ...plan, method, history: [] }, objection));
  return { ...plan, method, history: [...plan.history, ...history] };
}

/** Adds to a result which reductions its plan has given up, and why. */
function withGivenUp(result: SearchResult, { asked, ignoreOff, givenUp, paths }: Plan): SearchResult {
  const { skipIdle, symmetry, reduce } = givenUp;
  const skipping = skipIdle === undefined ? { applied: true } : { applied: false, because: skipIdle };
  const rounds = givenUp.rounds && {
    applied: false,
    because: givenUp.rounds.because,
    ...(givenUp.rounds.location && { location: givenUp.rounds.location }),
  };
  // A search that has stopped still reports how far an earlier turn of the search by paths has come.
  const hasEarlier = result.stopped !== null && result.reduce?.paths === undefined;
  const earlier = hasEarlier && paths.counts !== null && { earlierPaths: paths.counts };
  return {
    ...result,
    ...(ignoreOff.length > 0 && { ignoreOff }),
    ...(symmetry && { symmetryOff: symmetry }),
    ...(result.reduce && { reduce: { ...earlier, ...result.reduce, ...(rounds && { rounds }) } }),
    ...(reduce !== undefined && {
      reduce: {
        applied: false,
        because: reduce,
        rounds: { applied: false, because: "the ordinary search ran" },
        deadlockChecked: false,
      },
    }),
    ...(asked.skipsIdle && { skipIdle: { ...skipping, deadlockChecked: false } }),
  };
}

/**
 * Combines the search for a counterexample with the attempt whose objection it has postponed. Only a trace, an interrupt
 * or a failure of dscheck replaces a refusal. That search stores no sets, so the earlier counts stay.
 */
function afterRefuting(attempt: Attempted<SearchResult>, postponed: SearchResult): Attempted<SearchResult> {
  const { plan, result } = attempt;
  const objection = attempt.objection ?? objectionAtLimit(attempt);
  if (objection?.reason === "nothing-found")
    return { plan, objection, result: { ...postponed, seconds: result.seconds, method: plan.method } };
  const { whySlow, ...reduce } = postponed.reduce!;
  return { plan, objection, result: { ...result, reduce } };
}

/** A higher limit would not let a refused check pass. So it reports its refusal, and not the limit. */
function objectionAtLimit({
  plan,
  result: { stopped, violations },
}: Attempted<SearchResult>): Objection | null {
  if (stopped === null || stopped.by === "interrupt" || violations.length > 0) return null;
  return leadsToRefusal(plan, NOTHING_FOUND)
    ? { ...NOTHING_FOUND, because: `it reached the limit on ${stopped.by}` }
    : null;
}

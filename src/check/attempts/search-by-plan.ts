/** Searches one model in worker threads, with one plan after another. */
import { type Attempted, followPlan } from "../../plan/follow-plan.ts";
import { isRefuting, type Plan } from "../../plan/plan.ts";
import { planOf, withPlan } from "../../search/attempt/options.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../../search/attempt/outcome.ts";
import type { SearchHooks, SearchOptions } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { resumedPlan, withNewCheckpoint } from "../checkpoints/stored-plan.ts";
import { writeInternalError } from "../errors.ts";
import { withRefusal } from "./false-ignore.ts";
import { afterRefuting } from "./refuting.ts";

export async function searchByPlan(
  given: SearchOptions,
  hooks: SearchHooks,
  search: (options: SearchOptions) => Promise<SearchOutcome>,
): Promise<Attempted<SearchResult>> {
  let options = given;
  let exhaustive: SearchResult | null = null;
  const first = await resumedPlan(planOf(given), given);
  const last = await followPlan<SearchResult>(first, async (plan, before) => {
    const whyWhole = plan.splits === "never" ? before?.result.failure : null;
    // Report a bug here, so that every command shows it, however this attempt ends.
    if (whyWhole?.kind === "internal") writeInternalError(whyWhole.message);
    if (before !== null) options = await withNewCheckpoint(options, before.plan, plan, hooks);
    const outcome = await search(withPlan(options, plan));
    const result = { ...resultOfAttempt(outcome), ...(whyWhole && { whyWhole }) };
    const objection = objectionOfAttempt(outcome);
    // The whole simulation must start again, because its walks must keep the messages too.
    const isForCaller = plan.method === "simulation" && objection?.reason === "false-ignore";
    const attempt = {
      plan: { ...plan, method: result.method ?? plan.method },
      result,
      objection: isForCaller ? null : objection,
    };
    if (isRefuting(plan.method)) return afterRefuting(attempt, exhaustive!);
    exhaustive = result;
    return attempt;
  });
  return { ...last, result: withRefusal(withGivenUp(last.result, last.plan)) };
}

/** Adds to a result which reductions its plan has given up, and why. */
function withGivenUp(result: SearchResult, { asked, ignoreOff, givenUp }: Plan): SearchResult {
  const { skipIdle, symmetry, reduce } = givenUp;
  const skipping = skipIdle === undefined ? { applied: true } : { applied: false, because: skipIdle };
  const rounds = givenUp.rounds && {
    applied: false,
    because: givenUp.rounds.because,
    ...(givenUp.rounds.location && { location: givenUp.rounds.location }),
  };
  return {
    ...result,
    ...(ignoreOff.length > 0 && { ignoreOff }),
    ...(symmetry && { symmetryOff: symmetry }),
    ...(rounds && result.reduce && { reduce: { ...result.reduce, rounds } }),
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

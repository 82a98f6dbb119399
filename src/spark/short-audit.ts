/**
 * The audit needs all evaluations in one process, but on a cluster each process sees only some. So a short search on this
 * machine audits the first states, before Spark starts.
 */
import { namesFaultThatIsOff } from "../report/doubts-of-check.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../search/attempt/outcome.ts";
import type { SearchHooks, SearchOptions, UnloadedSpec } from "../search/options.ts";
import type { SearchResult, ShortAudit } from "../search/result.ts";
import { searchInThreads } from "../search/search.ts";

/** This many states usually take less time than the start of Spark. */
const STATES_MAX = 200_000;

/** Only a spec that seldom reuses an evaluation meets this limit. */
const SECONDS_MAX = 120;

export interface Audited {
  readonly audit: ShortAudit;
  readonly whyNever: SearchResult["whyNever"];
  /** Set if it has seen all states, and none is stuck. A cluster cannot follow the paths from a state. */
  readonly unstuck: Pick<SearchResult, "excused"> | null;
}

/** Returns how far the audit went, or the outcome with which it ends this attempt. */
export async function auditFirstStates(
  spec: UnloadedSpec,
  { splitFrom, ...options }: SearchOptions,
  { signal, onObserved }: SearchHooks,
): Promise<Audited | { readonly refusal: SearchOutcome }> {
  const statesMax = Math.min(options.statesMax ?? STATES_MAX, STATES_MAX);
  // One worker stops at the same state in every run, so a resumed search gets the same plan.
  const short = { ...options, audit: true, workers: 1, statesMax, secondsMax: SECONDS_MAX };
  const outcome = await searchInThreads(spec, short, {
    ...(signal && { signal }),
    ...(onObserved && { onObserved }),
  });
  const { failure, states, isAtEnd, stopped, whyNever, violations, mayBeStuck, excused } =
    resultOfAttempt(outcome);
  const isStuck = violations.some(({ cannotEnd }) => cannotEnd);
  if (failure !== null || objectionOfAttempt(outcome) !== null || stopped?.by === "interrupt" || isStuck)
    return { refusal: outcome };
  const isComplete = isAtEnd && states.queued === 0;
  const unstuck = isComplete && !mayBeStuck ? { ...(excused && { excused }) } : null;
  return { audit: { states: states.distinct, isComplete }, whyNever, unstuck };
}

/**
 * The levels that dscheck 0.10.0 has stored do not say why an action was disabled. If the first states show that it spends
 * the budget of a fault that is off, the whole search would show that too. Other reasons may change with further states.
 */
export function withAudit<
  Result extends Pick<SearchResult, "bounds" | "coverage" | "whyNever" | "excused" | "mayBeStuck">,
>(result: Result, { audit, whyNever = {}, unstuck }: Audited): Result & Pick<SearchResult, "shortAudit"> {
  const certain = Object.entries(whyNever).filter(
    ([name, why]) => namesFaultThatIsOff(why, result.bounds) && result.coverage.actions[name]?.enabled === 0,
  );
  const { excused: _, mayBeStuck, ...others } = result;
  const decided = mayBeStuck && unstuck !== null ? ({ ...others, ...unstuck } as Result) : result;
  return { ...decided, shortAudit: audit, whyNever: { ...Object.fromEntries(certain), ...result.whyNever } };
}

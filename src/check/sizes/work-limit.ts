/** Limits the work of all attempts of one row together. */
import { objectionOfAttempt, resultOfAttempt } from "../../search/attempt/outcome.ts";
import type { SearchOptions } from "../../search/options.ts";
import type { SearchResult, Unjudged } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import { statesWithin, workOf } from "../../search/work.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";

/** The work of loading the spec and starting an attempt, and that for each item that another method stores. */
const WORK = { start: 0.5, set: 1e-3, setOfAnyRounds: 4e-3, localState: 1.5e-5 };

/** The units of reduce/paths/work.ts in one unit of work. */
export const UNITS_OF_PATHS = 6e6;

/** An evaluation of an action comes with about this many calls, of properties and of the audit. */
const CALLS_PER_EVALUATION = 8;

export class RowWorkLimit {
  spent = 0;
  readonly #workMax: number;
  readonly #workOfSet: number;
  readonly #search: SearchOnce;

  constructor(workMax: number, hasAnyRounds: boolean, search: SearchOnce = searchInThreads) {
    this.#search = search;
    this.#workMax = workMax;
    this.#workOfSet = hasAnyRounds ? WORK.setOfAnyRounds : WORK.set;
  }

  readonly searchOnce: SearchOnce = async (spec, options, hooks) => {
    let calls = 0;
    const onCalls = (count: number): void => {
      calls = count;
    };
    this.spent += WORK.start;
    const outcome = await this.#search(spec, this.#limited(options), { ...hooks, onCalls });
    this.spent += workOfResult(resultOfAttempt(outcome), calls);
    // A row that begins with paths is meant for no other method.
    const hasGivenWay = ["long-paths", "unfit-paths"].includes(objectionOfAttempt(outcome)?.reason ?? "");
    if (hasGivenWay && options.plan.asked.method === "paths") this.spent = this.#workMax;
    return outcome;
  };

  #limited(options: SearchOptions): SearchOptions {
    const workMax = Math.max(WORK.start, this.#workMax - this.spent);
    const { method } = options.plan;
    const each = method === "paths" ? WORK.localState : this.#workOfSet;
    const statesMax = method === "levels" ? statesWithin(workMax) : Math.ceil(workMax / each);
    return { ...options, workers: 1, workMax, statesMax: Math.min(statesMax, options.statesMax ?? Infinity) };
  }
}

/** Returns the work of a search with any number of workers. It uses only counts that do not depend on that number. */
export function workOfPass(result: SearchResult): number {
  return workOfResult(result, CALLS_PER_EVALUATION * (result.audit?.runs ?? 0));
}

function workOfResult({ states, reduce, method }: Unjudged | SearchResult, calls: number): number {
  if (reduce?.paths !== undefined) return reduce.paths.localStates * WORK.localState;
  const ofSet = method === "compact" || method === "relaxed" ? WORK.setOfAnyRounds : WORK.set;
  return reduce?.sets === undefined ? workOf({ ...states, calls }) : reduce.sets.stored * ofSet;
}

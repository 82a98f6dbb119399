/**
 * Finds smaller models that still ask the user's question. Such a model is *whole*: every action of the asked model runs in it,
 * and it has at least two rounds. No other size may be advised, or be the base of a factor.
 */
import type { Dimension } from "../../bounds/dimensions.ts";
import { listed } from "../../report/layout.ts";
import { searchInThreads } from "../../search/search.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import type { Change } from "../trials/change.ts";
import { type GaveUp, hasSearched, type Searched, sizeOfTrial, type Tried } from "../trials/tried.ts";
import type { LargeCheck } from "./remedy.ts";

/** A trial stores at most this much. Each count takes a few seconds with the specs of examples/paper. */
export const TRIAL_SIZE = { states: 100_000, sets: 10_000, setsOfAnyRounds: 1500, localStates: 300_000 };

/** A model without a round has hardly any states. */
const ROUNDLESS_STATES_MAX = 300;

/** Two nodes are both needed for a majority, which hides most bugs of quorums. So they are tried only if three are too many. */
const USUAL_SIZE = 3;

export type Values = Readonly<Record<string, number>>;

export interface Smaller {
  readonly values: Values;
  readonly tried: Searched;
}

/** The way in which the models are searched. */
export interface Method {
  readonly change: Change;
  readonly unit: keyof typeof TRIAL_SIZE;
}

export class SmallerModels {
  readonly #check: LargeCheck;
  readonly #dimensions: readonly Dimension[];
  readonly #method: Method;

  /** The other parameters keep the values of the check, or get those of the method's change. */
  constructor(check: LargeCheck, dimensions: readonly Dimension[], method: Method) {
    this.#check = check;
    this.#dimensions = dimensions;
    this.#method = method;
  }

  /** Returns a small model that is whole and whose search ends, or one that has a violation. */
  async smallest(): Promise<Smaller | GaveUp> {
    const usual = await this.#withTwoRounds(this.#lowest(USUAL_SIZE));
    const found = await this.#madeWhole(usual);
    const sizes = this.#dimensions.filter(
      ({ role, name, lowest }) => role === "size" && lowest < usual[name],
    );
    if ("tried" in found || sizes.length === 0) return found;
    return this.#madeWhole({ ...usual, ...Object.fromEntries(sizes.map((one) => [one.name, one.lowest])) });
  }

  /** Raises each parameter in turn, for as long as the search still ends. */
  async largestFrom(smallest: Smaller): Promise<Smaller> {
    let best = smallest;
    const rising = this.#below(best.values);
    while (best.tried.outcome === "ended" && rising.length > 0) {
      const dimension = rising.shift()!;
      const values = raised(best.values, dimension);
      const tried = await this.search(values);
      if (tried.outcome !== "failed" && (tried.outcome !== "ended" || this.#deadIn(tried).length > 0))
        continue;
      best = { values, tried };
      if (values[dimension.name] < dimension.value) rising.push(dimension);
    }
    return best;
  }

  search(values: Values, statesMax = TRIAL_SIZE[this.#method.unit]): Promise<Tried> {
    const { change, unit } = this.#method;
    const byPaths = unit === "localStates" && { isByPaths: true, searchOnce: withLimitOfSets };
    const changed = { ...change, values: { ...change.values, ...this.lowered(values) } };
    return this.#check.trials.run(changed, { statesMax, ...byPaths });
  }

  allRaised(values: Values): Values {
    return this.#below(values).reduce(raised, values);
  }

  /** Returns the values that differ from those of the check. */
  lowered(values: Values): Values {
    return Object.fromEntries(this.#below(values).map(({ name }) => [name, values[name]]));
  }

  #below(values: Values): Dimension[] {
    return this.#dimensions.filter(({ name, value }) => values[name] < value);
  }

  #lowest(size: number): Values {
    const lowestOf = ({ role, lowest, value }: Dimension): number =>
      role === "size" ? Math.min(value, Math.max(lowest, size)) : lowest;
    return Object.fromEntries(this.#dimensions.map((one) => [one.name, lowestOf(one)]));
  }

  /** A spec may count from 1, so that a highest term of 2 allows only one election. With 1, that election cannot run. */
  async #withTwoRounds(lowest: Values): Promise<Values> {
    let values = lowest;
    for (const dimension of this.#dimensions.filter(({ role }) => role === "rounds")) {
      const fewer = await this.search(
        { ...values, [dimension.name]: values[dimension.name] - 1 },
        ROUNDLESS_STATES_MAX,
      );
      const hasNoRound = fewer.outcome === "ended" && this.#deadIn(fewer).length > 0;
      if (hasNoRound) values = raised(values, dimension);
    }
    return values;
  }

  /** Raises the budgets and bounds until every action runs. */
  async #madeWhole(lowest: Values): Promise<Smaller | GaveUp> {
    let [values, tried] = [lowest, await this.search(lowest)];
    for (;;) {
      if (!hasSearched(tried)) return tried;
      if (tried.outcome === "failed") return { values, tried };
      const model = valuesInWords(this.lowered(values));
      if (tried.outcome === "too-large")
        return { outcome: "unknown", because: `a trial${model} had no end at ${sizeOfTrial(tried)}` };
      const dead = this.#deadIn(tried);
      if (dead.length === 0) return { values, tried };
      const next = await this.#withMoreActions(values, dead.length);
      if (next === null)
        return { outcome: "unknown", because: `${listed(dead)} did not run in a trial${model}` };
      [values, tried] = next;
    }
  }

  /** Raises one parameter if that lets more actions run, and otherwise all. Returns null if none can rise. */
  async #withMoreActions(values: Values, deadCount: number): Promise<[Values, Tried] | null> {
    const below = this.#below(values);
    const limits = below.filter(({ role }) => role !== "size");
    for (const dimension of below.length > 1 ? below : []) {
      const more = raised(values, dimension);
      const tried = await this.search(more);
      if (tried.outcome === "failed" || (tried.outcome === "ended" && this.#deadIn(tried).length < deadCount))
        return [more, tried];
    }
    if (below.length === 0) return null;
    const all = (limits.length > 0 ? limits : below).reduce(raised, values);
    return [all, await this.search(all)];
  }

  #deadIn({ result }: Searched): string[] {
    return this.#check.actions.filter((name) => !result.coverage.actions[name]?.enabled);
  }
}

/** Counts up to four, and then doubles, so that a large limit takes few trials. */
function raised(values: Values, { name, value }: Dimension): Values {
  const current = values[name];
  return { ...values, [name]: Math.min(value, current < 4 ? current + 1 : 2 * current) };
}

/** A search by paths may give way to one of sets, whose limit must be lower. */
const withLimitOfSets: SearchOnce = (spec, options, hooks) => {
  const statesMax = Math.min(
    options.statesMax!,
    options.plan.method === "paths" ? Infinity : TRIAL_SIZE.sets,
  );
  return searchInThreads(spec, { ...options, statesMax }, hooks);
};

/** Returns a text such as " with maxTerm=2 and requests=1"; "" without values. */
export function valuesInWords(values: Values): string {
  const assignments = Object.entries(values).map(([name, value]) => `${name}=${value}`);
  return assignments.length === 0 ? "" : ` with ${listed(assignments)}`;
}

/** Returns the method of the check itself. */
export function ownMethod({ trials, usesPaths }: LargeCheck): Method {
  const { run, options } = trials.check;
  if (run.unlimitedRounds !== undefined) return { change: {}, unit: "setsOfAnyRounds" };
  if (!options.given.reduce) return { change: {}, unit: "states" };
  return { change: {}, unit: usesPaths ? "localStates" : "sets" };
}

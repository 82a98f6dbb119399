/**
 * Searches a neighbour with `--reduce`. If the given model has needed that option for its pass, the ordinary
 * search of a larger one stays near its start. A neighbour that `--reduce` refuses gets the ordinary search
 * all the same.
 */
import { fitting } from "../options/changes.ts";
import { reducesNeighbours } from "../options/option-features.ts";
import type { CheckedOptions } from "../options/options.ts";
import { firstPlan } from "../plan/plan.ts";
import { UserError } from "../system/errors.ts";
import { confirm } from "./confirm.ts";
import { endedBy, type Outcome } from "./ending.ts";
import { suspectOf, withParameters } from "./findings.ts";
import { type SearchChanges, searchWith } from "./one-search.ts";
import type { Neighbour, Searched, SimulationState } from "./state.ts";
import { candidateAlong } from "./walks.ts";

/** A set takes far longer than a state, so a search gets only this share of its budget of states. */
const SETS_SHARE = { bounded: 0.5, anyRounds: 0.125 } as const;

/**
 * Any number of rounds selects `--reduce`, as in a plain check, unless the ordinary search may find what the
 * check looks for: a temporal or an expected failure. The neighbours with fewer faults are there for
 * deadlocks, which `--reduce` does not check.
 */
export function usesReduce(state: SimulationState, { others, refusesReduce }: Neighbour): boolean {
  if (others !== undefined || refusesReduce) return false;
  if (reducesNeighbours(state.options.given)) return true;
  return hasAnyRounds(state) && !state.expectsFailure && state.totals.scope.temporal.length === 0;
}

function hasAnyRounds({ widest }: SimulationState): boolean {
  return widest!.loadedInfo?.unlimitedRounds !== undefined;
}

/**
 * Searches the neighbour that the state's options describe. Returns null if `--reduce` refuses it, or meets
 * an error.
 */
export async function searchReduced(
  state: SimulationState,
  neighbour: Neighbour,
  limits: Pick<SearchChanges, "memoryBytesMax"> & { readonly statesMax: number | null },
  until: number,
): Promise<Searched | null> {
  const ordinary = state.options;
  const share = hasAnyRounds(state) ? SETS_SHARE.anyRounds : SETS_SHARE.bounded;
  const statesMax = limits.statesMax && Math.ceil(share * limits.statesMax);
  state.options = withReducedSearch(ordinary);
  const searched = await searchUntilTrace(state, { ...limits, statesMax }, until).catch(nullIfRefused);
  state.options = ordinary;
  if (searched !== null && hasResult(searched)) {
    neighbour.isReduced = true;
    return searched;
  }
  delete neighbour.isReduced;
  neighbour.refusesReduce = true;
  return null;
}

/** The options keep `simulate`, because a parameter may have another default in a simulation. */
function withReducedSearch(options: CheckedOptions): CheckedOptions {
  const { search } = options;
  const { seed, ...given } = options.given;
  const plan = firstPlan({ ...search.plan.asked, method: "reduce" });
  // The sets that several workers have stored at a limit depend on their timing.
  const workers = search.secondsMax === null ? 1 : search.workers;
  return {
    ...options,
    given,
    seed: null,
    search: { ...search, plan, workers, deadlock: false, depthMax: null },
  };
}

/**
 * Takes more time if the limit falls between a finding and its trace. No key repeats a finding without a
 * trace, so none is announced.
 */
async function searchUntilTrace(
  state: SimulationState,
  limits: SearchChanges,
  until: number,
): Promise<Searched> {
  const hooks = { onFound: (): void => {} };
  const searched = await searchWith(state, limits, until, hooks);
  const { stopped, unconfirmed } = searched.found;
  const isCut = unconfirmed !== undefined && stopped?.by === "seconds" && stopped.unended === undefined;
  return isCut ? searchWith(state, limits, state.confirmUntil, hooks) : searched;
}

function nullIfRefused(error: unknown): null {
  if (error instanceof UserError) return null;
  throw error;
}

/**
 * The ordinary search reports an error of the spec with a key that repeats it. An error of dscheck itself
 * must not be hidden.
 */
function hasResult({ found: { violations, failure, unconfirmed, stopped } }: Searched): boolean {
  if (violations.length > 0 || failure?.kind === "internal") return true;
  return failure === null && unconfirmed === undefined && stopped?.unended === undefined;
}

/**
 * Treats the trace like that of a walk, so that it is shrunk and gets a key. `given` has the options of the
 * simulation. If no walk can follow the trace, it is reported as it is, with the command of its search.
 */
export async function confirmReduced(
  state: SimulationState,
  searched: Searched,
  given: CheckedOptions,
): Promise<Outcome> {
  const [violation] = searched.found.violations;
  const { parameters } = searched.loadedInfo!;
  const raised = state.options;
  state.options = given;
  const fitsWalk = violation.trace.length <= given.search.depthMax!;
  const candidate = fitsWalk ? await candidateAlong(state, { violation, parameters }) : null;
  const confirmed = candidate && (await confirm(state, suspectOf(candidate, state.ignoreOff !== undefined)));
  if (confirmed !== null) return confirmed;
  const { deadlock, expect, ...others } = fitting("reduce", raised.given);
  state.options = { ...withParameters(raised, parameters), given: { ...others, reduce: true } };
  return endedBy(searched);
}

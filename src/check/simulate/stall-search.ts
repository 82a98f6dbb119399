/** A stall is no proof. So before one is reported, a short exhaustive search tries to decide its property. */
import type { Violation } from "../../engine/step/trace.ts";
import { type SearchChanges, searchWith } from "./one-search.ts";
import type { SimulationState } from "./state.ts";

const STATES_MAX = 20_000;

/** The levels after the stall's trace. A narrow model with a growing log needs time quadratic in its depth. */
const FURTHER_LEVELS_MAX = 1500;

/** This limit applies only if the simulation has a time limit. */
const SECONDS_MAX = 20;

/**
 * Searches with the current parameters. Returns null if the property holds, a lasso if it is violated, and otherwise the
 * stall. An error decides nothing, because a search refuses some fairness conditions that walks accept.
 */
export async function decideStall(state: SimulationState, stall: Violation): Promise<Violation | null> {
  const { latest, options } = state;
  const changes: SearchChanges = {
    properties: [stall.property],
    deadlock: false,
    keepGoing: false,
    statesMax: STATES_MAX,
    depthMax: stall.trace.length + FURTHER_LEVELS_MAX,
  };
  const until = options.search.secondsMax === null ? state.secondsMax : state.seconds + SECONDS_MAX;
  const searched = await searchWith(state, changes, until);
  state.latest = latest;
  if (searched.found.failure !== null) return stall;
  if (state.noteHolding(searched).includes(stall.property)) return null;
  return searched.found.violations.find(({ kind }) => kind === "temporal") ?? stall;
}

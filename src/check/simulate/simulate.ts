/**
 * `--simulate` looks for violations in a model that is too large to search. It runs three kinds of search:
 *
 * 1. An exhaustive search that ends at the first wide level (levels.ts). It gives a small model its verdict and a
 *    shortest trace.
 * 2. Random walks (walks.ts). A guided search confirms each failure that they find (confirm.ts).
 * 3. Searches that expand a sample of each level (levels.ts). Each sample is four times as large as the last, so a model
 *    of medium size is eventually searched in full.
 *
 * schedule.ts alternates between the last two. With `--vary`, it adds exhaustive searches with slightly larger budgets
 * (neighbours.ts). Only a search that has skipped no state can say that a property holds.
 */
import type { CheckedOptions } from "../options/options.ts";
import type { Key } from "../options/repeat-keys.ts";
import { searchAlong } from "./confirm.ts";
import { searchLevels, searchNarrowLevels } from "./levels.ts";
import { findNeighbours, searchToDepth } from "./neighbours.ts";
import { failedBy } from "./outcome.ts";
import { resultOf, type Simulated } from "./result.ts";
import { alternateByStates, alternateByTime } from "./schedule.ts";
import { type Search, type SimulationHooks, SimulationState } from "./state.ts";
import { takeRound, walkBeyondBounds, walkForOtherCauses } from "./walks.ts";

/** After an interrupt, a search that confirms a failure gets this time. CI systems kill a job 7 to 10 s after their first signal. */
const CONFIRM_GRACE_MS = 5000;

export async function simulate(
  options: CheckedOptions,
  seed: number,
  hooks: SimulationHooks,
  search: Search,
): Promise<Simulated> {
  const state = new SimulationState(options, seed, hooks, search);
  const startGrace = (): void => void setTimeout(() => state.graceOver.abort(), CONFIRM_GRACE_MS).unref();
  hooks.signal?.addEventListener("abort", startGrace);
  try {
    if (options.repeat !== undefined) await repeat(state, options.repeat);
    if (state.last === null) await searchNarrowLevels(state);
    findNeighbours(state);
    await (options.search.secondsMax === null ? alternateByStates(state) : alternateByTime(state));
    await walkBeyondBounds(state);
    await walkForOtherCauses(state);
  } catch (error) {
    // Each search loads the spec again. That fails if a driver no longer starts, and must not hide a finding.
    if (state.latest === null || state.findings.isEmpty) throw error;
    state.last = { ...state.latest, found: failedBy(state.latest.found, error) };
  } finally {
    hooks.signal?.removeEventListener("abort", startGrace);
  }
  return resultOf(state);
}

/** Runs the searches that the keys name. If they find nothing new, as after a repair, the simulation runs as usual. */
async function repeat(state: SimulationState, keys: readonly Key[]): Promise<void> {
  for (const key of keys) if (state.last === null) await repeatKey(state, key);
  if (state.findings.hasNew) state.last ??= state.latest;
  state.isNotRepeated =
    state.last === null && state.findings.isEmpty && state.findings.tolerated.length === 0;
}

async function repeatKey(state: SimulationState, key: Key): Promise<void> {
  if ("width" in key) await searchLevels(state, key, state.secondsMax);
  else if ("depth" in key) await searchToDepth(state, key);
  else if ("guide" in key) await searchAlong(state, key);
  else {
    const walk = { firstWalk: key.walk, statesMax: 1, endsIfStale: false };
    const hasFailed = await takeRound(state, walk, state.confirmUntil, key.keepsIgnored);
    // The key may come from a release that varied no size but `nodes`.
    if (!hasFailed && state.last === null && state.options.given.vary === true)
      await takeRound(state, { ...walk, choice: "nodes" }, state.confirmUntil, key.keepsIgnored);
  }
}

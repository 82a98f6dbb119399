/**
 * With `--vary`, exhaustive searches of the neighbours of the given parameters. A neighbour has one budget or bound raised
 * by one. Walks may miss a bug that needs a rare order of steps, even if the bug is that close. Further neighbours have
 * fewer faults. reduced-neighbours.ts has the searches with `--reduce`.
 */

import type { CheckedOptions } from "../options/options.ts";
import { withoutVary, withSelection } from "../options/options.ts";
import { type DepthKey, keysText } from "../options/repeat-keys.ts";
import type { SearchedNeighbour } from "../search/methods/simulation-result.ts";
import type { SearchResult } from "../search/result.ts";
import { type Ending, endedBy, type Outcome } from "./ending.ts";
import { withParameters } from "./findings.ts";
import { record, type SearchChanges, searchWith } from "./one-search.ts";
import { isExhaustive } from "./outcome.ts";
import { confirmReduced, searchReduced, usesReduce } from "./reduced-neighbours.ts";
import type { Neighbour, Searched, SimulationState } from "./state.ts";

/** The process may keep the memory of a finished search for a while, and later walks need room too. */
const MEMORY_SHARE = 0.5;

/** A search starts from the beginning, so it is repeated only with this many times the time. */
const RETRY_FACTOR = 1.5;

/** A neighbour with fewer faults gets this share of the time and states of another, because such deadlocks tend to be shallow. */
const FEWER_FAULTS_WEIGHT = 0.25;

function weightOf({ others }: Neighbour): number {
  return others === undefined ? 1 : FEWER_FAULTS_WEIGHT;
}

const NOT_BEGUN = { states: 0, depth: 0, outcome: "seconds", secondsHad: 0, statesHad: 0 } as const;

/** Lists the neighbours. The first search has loaded the spec, and so knows them. */
export function findNeighbours(state: SimulationState): void {
  for (const neighbour of state.widest?.loadedInfo?.neighbours ?? [])
    state.neighbours.push({ ...neighbour, ...NOT_BEGUN });
  state.raisesLimits = state.neighbours.some(({ others }) => others === undefined);
}

/** Returns the neighbours for which more time, or the whole budget of states, would cover more. */
export function openNeighbours({ neighbours, statesMax }: SimulationState): Neighbour[] {
  return neighbours.filter(
    ({ outcome, statesHad }) => outcome === "seconds" || (outcome === "states" && statesHad < statesMax),
  );
}

/** Gives each open neighbour its share of the time that is left until `until`, and a budget of `statesMax` states. */
export async function searchNeighbours(
  state: SimulationState,
  until: number,
  statesMax = state.statesMax,
): Promise<Outcome> {
  for (let hasSearched = true; hasSearched; ) {
    hasSearched = false;
    const open = openNeighbours(state);
    for (const [at, neighbour] of open.entries()) {
      const weightLeft = open.slice(at).reduce((sum, one) => sum + weightOf(one), 0);
      const seconds = ((until - state.seconds) * weightOf(neighbour)) / weightLeft;
      if (state.seconds >= until || !comesFurther(neighbour, seconds, statesMax)) continue;
      neighbour.secondsHad = seconds;
      neighbour.statesHad = statesMax;
      const outcome = await searchNeighbour(state, neighbour, state.seconds + seconds);
      if (outcome !== null) return outcome;
      hasSearched = true;
    }
  }
  return null;
}

/** More states are of no use to a search that has run out of time. */
function comesFurther(
  { outcome, secondsHad, statesHad }: Neighbour,
  seconds: number,
  statesMax: number,
): boolean {
  return seconds > RETRY_FACTOR * secondsHad || (outcome === "states" && statesMax > statesHad);
}

/** Runs the search that a key names, and records its findings. */
export async function searchToDepth(state: SimulationState, key: DepthKey): Promise<Outcome> {
  const changes = { depthMax: key.depth, statesMax: null };
  return record(state, key, await searchWith(state, changes, state.secondsMax));
}

async function searchNeighbour(
  state: SimulationState,
  neighbour: Neighbour,
  until: number,
): Promise<Outcome> {
  const given = state.options;
  state.options = optionsOf(neighbour, given);
  state.neighbour = neighbour;
  const limits = {
    memoryBytesMax: MEMORY_SHARE * given.search.memoryBytesMax,
    statesMax: Number.isFinite(neighbour.statesHad)
      ? Math.ceil(weightOf(neighbour) * neighbour.statesHad)
      : null,
  };
  const reduced = usesReduce(state, neighbour) ? await searchReduced(state, neighbour, limits, until) : null;
  const searched = reduced ?? (await searchKeepingFindings(state, limits, until));
  const { found } = searched;
  state.neighbour = null;
  state.noteHolding(searched);
  state.settleSuspect();
  noteOutcome(neighbour, found);
  if (reduced !== null && found.violations.length > 0) return confirmReduced(state, reduced, given);
  if (neighbour.outcome === "failed" || found.stopped?.unended !== undefined) return endWith(state, searched);
  state.options = given;
  for (const { name, verdict } of found.properties)
    if (verdict === "reached") state.totals.sum.reached.add(name);
  if (found.stopped?.by !== "interrupt") return null;
  return { by: "limit", searched: state.widest!, stopped: found.stopped };
}

function optionsOf(
  { parameter, value, others, properties }: Neighbour,
  given: CheckedOptions,
): CheckedOptions {
  const raised = withParameters(given, { [parameter]: value, ...others });
  if (properties === undefined) return raised;
  return {
    ...raised,
    search: { ...raised.search, properties },
    given: withSelection(raised.given, properties),
  };
}

/** Searches until the time `until`, but takes more time if the limit falls between a finding and its trace. */
async function searchKeepingFindings(
  state: SimulationState,
  limits: SearchChanges,
  until: number,
): Promise<Searched> {
  const key = { depth: state.options.search.depthMax! };
  const onFound = ([failure]: readonly string[]): void =>
    state.noteSuspect({ failure, key, parameters: {} }, "confirming");
  const searched = await searchWith(state, limits, until, { onFound });
  const { stopped, unconfirmed } = searched.found;
  if (unconfirmed === undefined || stopped?.by === "interrupt" || stopped?.unended !== undefined)
    return searched;
  return searchWith(state, {}, state.confirmUntil, { onFound });
}

function noteOutcome(neighbour: Neighbour, found: SearchResult): void {
  neighbour.outcome = outcomeOf(found);
  // A repeated search may be cut short before it has come as far as the last.
  const isCut = neighbour.outcome === "seconds" || neighbour.outcome === "interrupt";
  if (isCut && found.states.distinct < neighbour.states) return;
  neighbour.states = found.states.distinct;
  neighbour.depth = found.states.depth;
}

function outcomeOf(found: SearchResult): SearchedNeighbour["outcome"] {
  const { violations, failure, unconfirmed, stopped } = found;
  if (violations.length > 0 || failure !== null || unconfirmed !== undefined) return "failed";
  if (isExhaustive(found)) return "complete";
  const { by } = stopped!;
  return by === "capacity" || by === "disk" || by === "sample" || by === "bounds" ? "memory" : by;
}

/** Records the search of a neighbour that ends the simulation. Its parameters stay. */
function endWith(state: SimulationState, searched: Searched): Ending {
  const key = keyOf(searched.found, state.options);
  const given = withoutVary(state.options.given);
  state.options = { ...state.options, given: { ...given, repeat: keysText([key]) } };
  record(state, key, searched);
  return endedBy(searched);
}

/** Returns the key of a search that ends in the same way. A lasso depends on the levels in which it was sought. */
function keyOf({ violations: [first], states }: SearchResult, { search }: CheckedOptions): DepthKey {
  if (first === undefined) return { depth: search.depthMax! };
  return { depth: first.kind === "temporal" && states.queued > 0 ? states.depth : states.depth + 1 };
}

/** The breadth-first searches of a simulation: the first search, and those that expand a sample of each level. */

import type { SampleKind } from "../../search/methods/search-kind.ts";
import type { DepthKey, SampleKey } from "../options/repeat-keys.ts";
import type { StageResult } from "./ending.ts";
import { skipsNothing } from "./evidence.ts";
import { record, searchWith } from "./one-search.ts";
import { isExhaustive } from "./outcome.ts";
import { type FinishedSearch, type SimulationState, WIDTH_MIN } from "./state.ts";

/** The first search ends at a level of more states than this. It is slow, because the audit tests all first evaluations. */
const NARROW_WIDTH = 100;

/** Each sample is this many times as wide as the last. */
export const WIDENING = 4;

/** The limits of one search, besides its time. `statesMax` replaces `--max-states`. */
type LevelLimits = Pick<SampleKind, "widthMax"> & { readonly statesMax?: number };

/** Runs the first search, which is exhaustive and ends at the first wide level. */
export async function searchNarrowLevels(state: SimulationState): Promise<StageResult> {
  const narrow = { widthMax: NARROW_WIDTH };
  const { searched, outcome } = await searchLevels(state, { width: WIDTH_MIN }, state.secondsMax, narrow);
  state.widest = searched;
  state.ignoreOff = searched.found.ignoreOff;
  state.raisesLimits = searched.loadedInfo?.raisesLimits === true;
  return outcome;
}

/** Searches a sample of this width, and chooses the width of the next sample. */
export async function sampleLevels(
  state: SimulationState,
  width: number,
  until: number,
  limits: LevelLimits = {},
): Promise<StageResult> {
  const { searched, outcome } = await searchLevels(state, sampleKey(state, width), until, limits);
  const { stopped, states, memory, properties } = searched.found;
  // A search whose workers were terminated has no results for the properties.
  const { found: widest } = state.widest!;
  if (states.distinct > widest.states.distinct && properties.length >= widest.properties.length)
    state.widest = searched;
  if (stopped?.by === "seconds") return outcome;
  const nextBytes = memory.peakBytes + 2 * WIDENING * states.distinct * memory.bytesPerState;
  const fits = nextBytes < state.options.search.memoryBytesMax;
  state.width = stopped?.by === "sample" && fits ? width * WIDENING : null;
  return outcome;
}

/**
 * Learning an `m.ignore` test makes a sample many times slower. It pays only if the sample then covers the model, and
 * gives a verdict. With `--vary`, no sample gives one.
 */
function sampleKey({ options, widest }: SimulationState, width: number): SampleKey {
  return options.varies && widest!.found.ignoreLearned !== undefined
    ? { width, skipsLearning: true }
    : { width };
}

/** Runs the search that a key names, and records its findings. */
export async function searchLevels(
  state: SimulationState,
  key: SampleKey,
  until: number,
  { statesMax, ...limit }: LevelLimits = {},
): Promise<{ readonly searched: FinishedSearch; readonly outcome: StageResult }> {
  const { findings } = state;
  const task: SampleKind = { name: "sample", ...key, seed: state.seed, ...limit };
  const changes = { task, ...(statesMax !== undefined && { statesMax }) };
  const onFound = (properties: readonly string[]): void => {
    const failure = findings.firstUnknown(properties);
    if (failure !== undefined) state.noteSuspect({ failure, key, parameters: {} }, "confirming");
  };
  let searched = await searchWith(state, changes, until, { onFound });
  const { stopped, unconfirmed } = searched.found;
  // The time ran out between a finding and its trace.
  if (stopped?.by === "seconds" && !stopped.unended && findings.firstUnknown(unconfirmed) !== undefined)
    searched = await searchWith(state, changes, state.confirmUntil, { onFound });
  state.noteHolding(searched);
  state.settleSuspect();
  const outcome = record(state, key, searched);
  if (skipsNothing(searched.found)) state.full = searched.found;
  if (isExhaustive(searched.found) || searched.found.stopped?.by === "states") state.width = null;
  return { searched, outcome };
}

/** Runs the exhaustive search that a key of 0.10.0 or earlier names, and records its findings. */
export async function searchToDepth(state: SimulationState, key: DepthKey): Promise<StageResult> {
  const changes = { depthMax: key.depth, statesMax: null };
  return record(state, key, await searchWith(state, changes, state.secondsMax));
}

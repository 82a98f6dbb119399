/** The breadth-first searches of a simulation: the first search, and those that expand a sample of each level. */
import type { SampleKind } from "../../search/kind/search-kind.ts";
import type { SampleKey } from "../options/repeat-keys.ts";
import type { Outcome } from "./ending.ts";
import { skipsNothing } from "./evidence.ts";
import { findNeighbours } from "./neighbours.ts";
import { isExhaustive } from "./outcome.ts";
import { record, searchWith } from "./round.ts";
import { type Searched, type SimulationState, WIDTH_MIN } from "./state.ts";

/** The first search ends at a level of more states than this. It is slow, because the audit tests all first evaluations. */
const NARROW_WIDTH = 100;

/** Each sample is this many times as wide as the last. */
export const WIDENING = 4;

/** Runs the first search, which is exhaustive and ends at the first wide level. */
export async function searchNarrowLevels(state: SimulationState): Promise<Outcome> {
  const narrow = { widthMax: NARROW_WIDTH };
  const { round, outcome } = await searchLevels(state, { width: WIDTH_MIN }, state.secondsMax, narrow);
  state.widest = round;
  state.ignoreOff = round.found.ignoreOff;
  findNeighbours(state);
  return outcome;
}

/** Searches a sample of this width, and chooses the width of the next sample. */
export async function sampleLevels(state: SimulationState, width: number, until: number): Promise<Outcome> {
  const { round, outcome } = await searchLevels(state, sampleKey(state, width), until);
  const { stopped, states, memory, properties } = round.found;
  // A search whose workers were terminated has no results for the properties.
  const { found: widest } = state.widest!;
  if (states.distinct > widest.states.distinct && properties.length >= widest.properties.length)
    state.widest = round;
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
  limit: Pick<SampleKind, "widthMax"> = {},
): Promise<{ readonly round: Searched; readonly outcome: Outcome }> {
  const { findings } = state;
  const kind: SampleKind = { name: "sample", ...key, seed: state.seed, ...limit };
  const onFound = (properties: readonly string[]): void => {
    const failure = findings.firstUnknown(properties);
    if (failure !== undefined) state.noteSuspect({ failure, key, parameters: {} }, "confirming");
  };
  let round = await searchWith(state, { kind }, until, { onFound });
  const { stopped, unconfirmed } = round.found;
  // The time ran out between a finding and its trace.
  if (stopped?.by === "seconds" && !stopped.unended && findings.firstUnknown(unconfirmed) !== undefined)
    round = await searchWith(state, { kind }, state.confirmUntil, { onFound });
  state.noteHolding(round);
  state.settleSuspect();
  const outcome = record(state, key, round);
  if (skipsNothing(round.found)) state.full = round.found;
  if (isExhaustive(round.found) || round.found.stopped?.by === "states") state.width = null;
  return { round, outcome };
}

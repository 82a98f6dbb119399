/** The batches of random walks of a simulation. A batch ends at a limit or, unless it is a continuing batch, at its first failure. */
import { randomUUID } from "node:crypto";
import type { WalkBatchKind } from "../../search/methods/search-kind.ts";
import { BATCH_STATES_MAX, type WalkBatch, type WalkReport } from "../../walks/batch.ts";
import { mayHaveTurns } from "../../walks/turns/turn-walks.ts";
import { type CheckedOptions, dropsFaults } from "../options/options.ts";
import type { WalkKey } from "../options/repeat-keys.ts";
import { BatchEnds } from "./batch-ends.ts";
import { CauseQueue } from "./cause-queue.ts";
import { confirm } from "./confirm.ts";
import type { SimulationEnd, StageResult } from "./ending.ts";
import { suspectOf } from "./findings.ts";
import { searchWith } from "./one-search.ts";
import { hasProgressTest, untestedProperties } from "./required-progress.ts";
import type { FinishedSearch, SimulationState } from "./state.ts";

/** The shrinker has its own limit on steps. This one is for specs with slow steps, and applies only with a time limit. */
const SHRINK_SECONDS_MAX = 20;

/** The patience of the progress test grows by this factor whenever it has mistaken slow progress for a stall. */
const PATIENCE_FACTOR = 4;

/** The states of the walks on a model that a search has covered. */
const UNDECIDED_STATES = 20_000;
const COVERED_STATES = 5_000;

type Walks = Pick<
  WalkBatch,
  "firstWalk" | "statesMax" | "endsIfStale" | "choice" | "dropsFaults" | "omitsTurns"
>;

/** The limits of some walks: the time of the simulation, and the states of all its walks, at which they end. */
interface WalkLimits {
  readonly until: number;
  readonly untilStates?: number;
  readonly endsIfStale?: boolean;
}

interface BatchResult {
  readonly outcome: StageResult;
  /** False if a limit has ended the batch. */
  readonly isEndedByWalk: boolean;
}

/** Takes batches of walks until a batch ends without a failure, or a failure ends the simulation. */
export async function walkUntil(state: SimulationState, limits: WalkLimits): Promise<StageResult> {
  const { until, untilStates = state.statesMax, endsIfStale = false } = limits;
  const statesLeft = (): number => Math.min(untilStates, state.statesMax) - state.totals.stateCount;
  while (state.canWalk && statesLeft() > 0 && state.seconds < until) {
    const statesMax = Number.isFinite(statesLeft()) ? Math.min(statesLeft(), BATCH_STATES_MAX) : null;
    const walks = { firstWalk: state.nextWalk, statesMax, endsIfStale };
    const { outcome, isEndedByWalk } = await takeBatch(state, walks, until, state.ignoreOff !== undefined);
    if (outcome !== null || !isEndedByWalk) return outcome;
  }
  return null;
}

/** Takes the walk with this number again, even after the time limit. */
async function repeatWalk(
  state: SimulationState,
  walk: number,
  keepsIgnored: boolean,
  until = state.confirmUntil,
): Promise<StageResult> {
  return (await takeBatch(state, onlyWalk(walk), until, keepsIgnored)).outcome;
}

export async function repeatWalkKey(
  state: SimulationState,
  { walk, keepsIgnored }: WalkKey,
): Promise<StageResult> {
  for (const reading of readingsOfKey(state.options, walk)) {
    const walks = { ...onlyWalk(walk), ...reading };
    const { outcome, isEndedByWalk } = await takeBatch(state, walks, state.confirmUntil, keepsIgnored);
    if (outcome !== null || isEndedByWalk) return outcome;
  }
  return null;
}

/**
 * The number of a walk does not say how its run varied the parameters. That run may have kept all faults, and its
 * release may have varied no size but `nodes`, or have had no turns.
 */
function readingsOfKey({ varies, varied, search }: CheckedOptions, walk: number): Partial<Walks>[] {
  const readings: Partial<Walks>[] = [{ dropsFaults: false }];
  if (varies && search.deadlock) readings.push({ dropsFaults: true });
  if (varies && varied === undefined) readings.push({ dropsFaults: false, choice: "nodes" });
  if (!mayHaveTurns(walk)) return readings;
  return [...readings, ...readings.map((reading) => ({ ...reading, omitsTurns: true }))];
}

function onlyWalk(walk: number): Walks {
  return { firstWalk: walk, statesMax: 1, endsIfStale: false };
}

/**
 * A stall takes long to test, so a time limit is likely to cut short just that test. If nothing else keeps the run from
 * passing, this repeats the longest such test of each property.
 */
export async function finishProgressTests(state: SimulationState): Promise<StageResult> {
  const { sum } = state.totals;
  if (!state.requiresProgress || state.findings.hasNew || untestedProperties(state).length > 0) return null;
  const until = state.confirmUntil;
  while (sum.cutTests.length > 0) {
    const [longest] = sum.cutTests.toSorted((a, b) => b.fairSteps - a.fairSteps);
    state.patience = longest.patience;
    const outcome = await repeatWalk(state, longest.walk, state.ignoreOff !== undefined, until);
    if (outcome !== null || state.seconds >= until) return outcome;
    sum.cutTests = sum.cutTests.filter(({ properties }) =>
      properties.some((name) => !longest.properties.includes(name)),
    );
  }
  return null;
}

/** If a search has covered the model but a bound or the depth has left a temporal property undecided, lets walks look for a stall. */
export async function walkBeyondBounds(
  state: SimulationState,
  { by, searched }: SimulationEnd,
): Promise<StageResult> {
  const { stopped, violations } = searched.found;
  const isUndecided =
    stopped?.by === "bounds" || (stopped?.by === "depth" && untestedProperties(state).length > 0);
  if (by !== "search" || !isUndecided || violations.length > 0 || !hasProgressTest(searched)) return null;
  return walkUntil(state, {
    until: state.secondsMax,
    untilStates: state.totals.stateCount + UNDECIDED_STATES,
  });
}

/** A search reports each property once. So if it has covered a library and found failures, walks look for other causes. */
export async function walkForOtherCauses(
  state: SimulationState,
  { by, searched }: SimulationEnd,
): Promise<StageResult> {
  const { totals, findings } = state;
  if (findings.causes === null || findings.causes.traced.length === 0) return null;
  if (by !== "search" || searched.found !== state.full || findings.suspect !== null) return null;
  return walkUntil(state, { until: state.secondsMax, untilStates: totals.stateCount + COVERED_STATES });
}

/** Takes walks, and confirms their failures. */
async function takeBatch(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<BatchResult> {
  // Without a time limit, the result must not depend on which worker is faster.
  if (state.findings.causes === null || state.options.search.secondsMax === null)
    return walkToFirstFailure(state, walks, until, keepsIgnored);
  return { outcome: await takeContinuingBatch(state, walks, until, keepsIgnored), isEndedByWalk: false };
}

export function batchOf(state: SimulationState, walks: Walks): WalkBatch {
  const { options, findings } = state;
  return {
    choice: options.varied ?? "cluster",
    dropsFaults: dropsFaults(options),
    ...walks,
    seed: state.seed,
    shrinkSecondsMax: options.search.secondsMax === null ? null : SHRINK_SECONDS_MAX,
    varies: options.varies === true,
    patience: state.patience,
    known: findings.known,
    holding: state.holding,
    refuted: [...state.refuted],
    ...(findings.causes && { causes: findings.causes.known }),
    seen: state.seen,
    walking: new SharedArrayBuffer(4 * options.search.workers),
  };
}

/** A new batch would start new threads and drivers after each finding, which takes longer than finding most. */
async function takeContinuingBatch(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<StageResult> {
  const queue = new CauseQueue(state, keepsIgnored);
  const onWalks = (report: WalkReport): void => {
    state.totals.add(report, state.seconds);
    state.nextWalk += report.walks;
    if (report.candidate !== undefined) queue.add(report.candidate);
  };
  const signal = AbortSignal.any([queue.signal, ...(state.hooks.signal ? [state.hooks.signal] : [])]);
  const batch = { ...batchOf(state, walks), channel: randomUUID() };
  const task: WalkBatchKind = { name: "walk-batch", batch, keepsIgnored };
  const walked = await searchWith(state, { task }, until, { onWalks, signal }).finally(() => queue.drained());
  return outcomeOfBatch(state, walked, queue.outcome, queue.outcome !== null);
}

/** Takes walks until one fails, and confirms that failure. */
async function walkToFirstFailure(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<BatchResult> {
  const { options, findings } = state;
  const ends = new BatchEnds();
  const onWalks = (report: WalkReport): void => {
    state.totals.add(report, state.seconds);
    state.nextWalk += report.walks;
    ends.add(report, report.candidate !== undefined && state.tolerates(report.candidate.failure));
    if (ends.failing !== null && ends.failing === report.candidate)
      state.noteSuspect(suspectOf(ends.failing, keepsIgnored), "shrinking");
  };
  const task: WalkBatchKind = { name: "walk-batch", batch: batchOf(state, walks), keepsIgnored };
  const walked = await searchWith(state, { task }, until, { onWalks });
  const { walk, first, failing } = ends;
  if (walk !== null) state.nextWalk = walk + 1;
  // The walk is taken again, to look for the harm that follows a warning.
  if (first !== null && state.isWarning(first.failure) && findings.causes === null)
    state.nextWalk = first.walk;
  if (walk !== null && first === null) state.patience *= PATIENCE_FACTOR;
  const isOvertaken = failing !== null && failing !== first;
  // After an error or an interrupt, the suspect stays, and the report names it.
  const isOrderly = walked.found.failure === null && (walked.found.stopped?.by ?? "seconds") === "seconds";
  if (isOvertaken && isOrderly) state.settleSuspect();
  const hasRoute = first !== null && first.route !== null;
  const refutedCount = state.refuted.size;
  const confirmed =
    hasRoute && (isOrderly || !isOvertaken) ? await confirm(state, suspectOf(first, keepsIgnored)) : null;
  let outcome = outcomeOfBatch(state, walked, confirmed, hasRoute);
  // The search has refuted the stall only for the lowered parameters, and not for those of the walk.
  if (state.refuted.size > refutedCount && options.varies === true)
    outcome ??= await repeatWalk(state, walk!, keepsIgnored);
  // Without a time limit, the next batch reaches the overtaken walk, unless that walk lies beyond the budget.
  if (isOvertaken && options.search.secondsMax !== null)
    outcome ??= await repeatWalk(state, failing.walk, keepsIgnored);
  return { outcome, isEndedByWalk: walk !== null };
}

/**
 * An error or a limit that has ended a batch of walks also ends the simulation. An error counts even beside a violation.
 * `confirmed`: the outcome of confirming the batch's failures. `hasRoute`: whether such a failure has ended the batch.
 */
export function outcomeOfBatch(
  state: SimulationState,
  walked: FinishedSearch,
  confirmed: StageResult,
  hasRoute: boolean,
): StageResult {
  const { failure, stopped } = walked.found;
  if (failure !== null) {
    if (confirmed?.by === "error") return { ...confirmed, failure };
    const searched = confirmed?.searched ?? (hasRoute ? state.latest! : walked);
    return { by: "error", searched, failure, stopped: searched.found.stopped };
  }
  if (hasRoute) return confirmed;
  const isStopped = stopped !== null && (stopped.by !== "seconds" || stopped.unended !== undefined);
  if (!isStopped && state.findings.suspect === null) return null;
  return { by: "limit", searched: { ...walked, found: (state.widest ?? walked).found }, stopped };
}

/** The rounds of random walks of a simulation. A round ends at a limit or, unless it is a continuing round, at its first failure. */
import { randomUUID } from "node:crypto";
import type { WalksKind } from "../../search/kind/search-kind.ts";
import { ROUND_STATES_MAX, type WalkReport, type WalkRound } from "../../search/walks/round.ts";
import { CauseQueue } from "./cause-queue.ts";
import { confirm } from "./confirm.ts";
import { confirmCause } from "./confirm-cause.ts";
import { suspectOf } from "./findings.ts";
import { withoutVerdict } from "./outcome.ts";
import { searchWith } from "./round.ts";
import { RoundEnds } from "./round-ends.ts";
import type { Searched, SimulationState } from "./state.ts";

/** The shrinker has its own limit on steps. This one is for specs with slow steps, and applies only with a time limit. */
const SHRINK_SECONDS_MAX = 20;

/** The patience of the progress test grows by this factor whenever it has mistaken slow progress for a stall. */
const PATIENCE_FACTOR = 4;

/** The states of the walks on a model that a search has covered. */
const UNDECIDED_STATES = 20_000;
const COVERED_STATES = 5_000;

type Walks = Pick<WalkRound, "firstWalk" | "statesMax" | "endsIfStale" | "choice">;

/** The limits of some walks: the time of the simulation, and the states of all its walks, at which they end. */
interface WalkLimits {
  readonly until: number;
  readonly untilStates?: number;
  readonly endsIfStale?: boolean;
}

/** Takes rounds of walks until a round ends without a failure, or a failure ends the simulation. */
export async function walkUntil(state: SimulationState, limits: WalkLimits): Promise<void> {
  const { until, untilStates = state.statesMax, endsIfStale = false } = limits;
  const statesLeft = (): number => Math.min(untilStates, state.statesMax) - state.totals.stateCount;
  for (let hasFailed = true; hasFailed && state.canWalk && statesLeft() > 0 && state.isOpen(until); ) {
    const statesMax = Number.isFinite(statesLeft()) ? Math.min(statesLeft(), ROUND_STATES_MAX) : null;
    const walks = { firstWalk: state.nextWalk, statesMax, endsIfStale };
    hasFailed = await takeRound(state, walks, until, state.ignoreOff !== undefined);
  }
}

/** If a search has covered the model but a bound has left a temporal property undecided, lets walks look for a stall. */
export async function walkBeyondBounds(state: SimulationState): Promise<void> {
  const { last, totals } = state;
  if (last?.found.stopped?.by !== "bounds" || last.found.violations.length > 0) return;
  if (last.loadedInfo?.implementation !== undefined || last.loadedInfo?.declared.notation !== undefined)
    return;
  state.last = null;
  await walkUntil(state, { until: state.secondsMax, untilStates: totals.stateCount + UNDECIDED_STATES });
  state.last ??= last;
}

/** A search reports each property once. So if it has covered a library and found failures, walks look for other causes. */
export async function walkForOtherCauses(state: SimulationState): Promise<void> {
  const { last, totals, findings } = state;
  if (last === null || findings.causes === null || findings.causes.traced.length === 0) return;
  if (last.found !== state.full || findings.suspect !== null) return;
  state.last = null;
  await walkUntil(state, { until: state.secondsMax, untilStates: totals.stateCount + COVERED_STATES });
  state.last ??= last;
}

/** Takes walks, and confirms their failures. Returns whether a walk has ended the round. */
export async function takeRound(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<boolean> {
  // Without a time limit, the result must not depend on which worker is faster.
  if (state.findings.causes === null || state.options.search.secondsMax === null)
    return walkToFirstFailure(state, walks, until, keepsIgnored);
  await takeContinuingRound(state, walks, until, keepsIgnored);
  return false;
}

function roundOf(state: SimulationState, walks: Walks): WalkRound {
  const { options, findings } = state;
  return {
    choice: options.varied ?? "cluster",
    ...walks,
    seed: state.seed,
    shrinkSecondsMax: options.search.secondsMax === null ? null : SHRINK_SECONDS_MAX,
    varies: options.varies === true,
    patience: state.patience,
    known: findings.known,
    ...(findings.causes && { causes: findings.causes.known }),
    seen: state.seen,
    walking: new SharedArrayBuffer(4 * options.search.workers),
  };
}

/** A new round would start new threads and drivers after each finding, which takes longer than finding most. */
async function takeContinuingRound(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<void> {
  const queue = new CauseQueue(state, keepsIgnored);
  const onWalks = (report: WalkReport): void => {
    state.totals.add(report, state.seconds);
    state.nextWalk += report.walks;
    if (report.candidate !== undefined) queue.add(report.candidate);
  };
  const signal = AbortSignal.any([queue.signal, ...(state.hooks.signal ? [state.hooks.signal] : [])]);
  const walkRound = { ...roundOf(state, walks), channel: randomUUID() };
  const kind: WalksKind = { name: "walks", round: walkRound, keepsIgnored };
  const round = await searchWith(state, { kind }, until, { onWalks, signal }).finally(() => queue.drained());
  noteEndOfRound(state, round, state.last !== null);
}

/** Takes walks until one fails, and confirms that failure. Returns whether a walk has ended the round. */
async function walkToFirstFailure(
  state: SimulationState,
  walks: Walks,
  until: number,
  keepsIgnored: boolean,
): Promise<boolean> {
  const { options, findings } = state;
  const ends = new RoundEnds();
  const onWalks = (report: WalkReport): void => {
    state.totals.add(report, state.seconds);
    state.nextWalk += report.walks;
    ends.add(report, report.candidate !== undefined && state.tolerates(report.candidate.failure));
    if (ends.failing !== null && ends.failing === report.candidate)
      state.noteSuspect(suspectOf(ends.failing, keepsIgnored), "shrinking");
  };
  const kind: WalksKind = { name: "walks", round: roundOf(state, walks), keepsIgnored };
  const round = await searchWith(state, { kind }, until, { onWalks });
  const { walk, first, failing } = ends;
  if (walk !== null) state.nextWalk = walk + 1;
  // The walk is taken again, to look for the harm that follows a warning.
  if (first !== null && state.isWarning(first.failure) && findings.causes === null)
    state.nextWalk = first.walk;
  if (walk !== null && first === null) state.patience *= PATIENCE_FACTOR;
  const isOvertaken = failing !== null && failing !== first;
  // After an error or an interrupt, the suspect stays, and the report names it.
  const isOrderly = round.found.failure === null && (round.found.stopped?.by ?? "seconds") === "seconds";
  if (isOvertaken && isOrderly) state.settleSuspect();
  const suspect = first && suspectOf(first, keepsIgnored);
  if (suspect !== null && "guide" in suspect.key && (isOrderly || !isOvertaken)) {
    const caused = first?.route?.caused;
    await (caused ? confirmCause(state, suspect, caused) : confirm(state, suspect, suspect.key));
  }
  noteEndOfRound(state, round, first !== null && first.route !== null);
  // Without a time limit, the next round reaches the overtaken walk, unless that walk lies beyond the budget.
  if (isOvertaken && state.last === null && options.search.secondsMax !== null)
    await takeRound(
      state,
      { firstWalk: failing.walk, statesMax: 1, endsIfStale: false },
      state.confirmUntil,
      keepsIgnored,
    );
  return walk !== null;
}

/**
 * Ends the simulation if an error or a limit has ended a round of walks. An error counts even beside a violation.
 * `hasRoute`: whether the route of a failure has ended the round instead.
 */
function noteEndOfRound(state: SimulationState, round: Searched, hasRoute: boolean): void {
  const { failure, stopped } = round.found;
  const ended = state.last ?? (hasRoute ? state.latest! : round);
  if (failure !== null) state.last = { ...ended, found: { ...ended.found, verdict: "failed", failure } };
  if (failure !== null || hasRoute) return;
  const isStopped = stopped !== null && (stopped.by !== "seconds" || stopped.unended !== undefined);
  if (isStopped || state.findings.suspect !== null)
    state.last = { ...round, found: withoutVerdict((state.widest ?? round).found, stopped) };
}

/** The rounds of random walks of a simulation. A round ends at a limit or at its first failure. */
import type { WalksKind } from "../../search/kind/search-kind.ts";
import {
  type Candidate,
  ROUND_STATES_MAX,
  type WalkReport,
  type WalkRound,
} from "../../search/walks/round.ts";
import { confirm } from "./confirm.ts";
import { confirmCause } from "./confirm-cause.ts";
import type { Suspect } from "./findings.ts";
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

/** Takes walks until one fails, and confirms that failure. Returns whether a walk has ended the round. */
export async function takeRound(
  state: SimulationState,
  walks: Pick<WalkRound, "firstWalk" | "statesMax" | "endsIfStale">,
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
  const walkRound: WalkRound = {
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
  const kind: WalksKind = { name: "walks", round: walkRound, keepsIgnored };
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
    await (caused ? confirmCause(state, suspect, suspect.key, caused) : confirm(state, suspect, suspect.key));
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

/** `keepsIgnored`: whether all walks of the candidate's round kept the messages that `m.ignore` drops. */
function suspectOf({ walk, failure, route }: Candidate, keepsIgnored: boolean): Suspect {
  if (route === null) return { failure, key: { walk, keepsIgnored }, parameters: {} };
  return {
    failure,
    key: {
      guide: route.guide,
      keepsIgnored: route.keepsIgnored,
      ...(route.testsProgress && { testsProgress: true }),
    },
    parameters: route.parameters,
  };
}

/** Ends the simulation if an error or a limit has ended a round of walks. An error counts even beside a violation. */
function noteEndOfRound(state: SimulationState, round: Searched, hasRoute: boolean): void {
  const { failure, stopped } = round.found;
  const ended = state.last ?? (hasRoute ? state.latest! : round);
  if (failure !== null) state.last = { ...ended, found: { ...ended.found, verdict: "failed", failure } };
  if (failure !== null || hasRoute) return;
  const isStopped = stopped !== null && (stopped.by !== "seconds" || stopped.unended !== undefined);
  if (isStopped || state.findings.suspect !== null)
    state.last = { ...round, found: withoutVerdict((state.widest ?? round).found, stopped) };
}

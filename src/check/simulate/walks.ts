/** The rounds of random walks of a simulation. A round ends at a limit or at its first failure. */
import type { WalksKind } from "../../search/kind/search-kind.ts";
import {
  type Candidate,
  ROUND_STATES_MAX,
  type WalkReport,
  type WalkRound,
} from "../../search/walks/round.ts";
import { confirm } from "./confirm.ts";
import type { Suspect } from "./findings.ts";
import { withoutVerdict } from "./outcome.ts";
import { searchWith } from "./round.ts";
import type { Searched, SimulationState } from "./state.ts";

/** The shrinker has its own limit on steps. This one is for specs with slow steps, and applies only with a time limit. */
const SHRINK_SECONDS_MAX = 20;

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

/** Takes walks until one fails, and confirms that failure. Returns whether a walk has failed. */
export async function takeRound(
  state: SimulationState,
  walks: Pick<WalkRound, "firstWalk" | "statesMax" | "endsIfStale">,
  until: number,
  keepsIgnored: boolean,
): Promise<boolean> {
  const { options, findings } = state;
  const failed: Candidate[] = [];
  const onWalks = (report: WalkReport): void => {
    const { candidate } = report;
    state.totals.add(report, state.seconds);
    state.nextWalk += report.walks;
    if (candidate === undefined || failed.some(({ walk }) => walk < candidate.walk)) return;
    failed.unshift(candidate);
    state.noteSuspect(suspectOf(candidate, keepsIgnored), "shrinking");
  };
  const walkRound: WalkRound = {
    ...walks,
    seed: state.seed,
    shrinkSecondsMax: options.search.secondsMax === null ? null : SHRINK_SECONDS_MAX,
    varies: options.varies === true,
    known: findings.names,
    seen: state.seen,
    walking: new SharedArrayBuffer(4 * options.search.workers),
  };
  const kind: WalksKind = { name: "walks", round: walkRound, keepsIgnored };
  const round = await searchWith(state, { kind }, until, { onWalks });
  const [first] = failed;
  if (first !== undefined) state.nextWalk = first.walk + 1;
  const { suspect } = findings;
  if (suspect !== null && "guide" in suspect.key) await confirm(state, suspect, suspect.key);
  noteEndOfRound(state, round, first !== undefined && first.route !== null);
  return first !== undefined;
}

/** `keepsIgnored`: whether all walks of the candidate's round kept the messages that `m.ignore` drops. */
function suspectOf({ walk, failure, route }: Candidate, keepsIgnored: boolean): Suspect {
  if (route === null) return { failure, key: { walk, keepsIgnored }, parameters: {} };
  return {
    failure,
    key: { guide: route.guide, keepsIgnored: route.keepsIgnored },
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

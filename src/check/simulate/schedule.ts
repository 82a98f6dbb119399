/**
 * Alternates between walks, the bug finder and sampled levels. With a time limit, the first two get three quarters of the
 * time. Without one, only counts of states decide what runs next, so the result is the same on every machine.
 *
 * With `--vary`, both kinds of limit give the same order: a few walks, the finder, and then walks and samples
 * in turn. Without a time limit, the finder takes no steps from the walks' budget.
 */
import type { StageResult } from "./ending.ts";
import { canFind, confirmUnexpected, findUntil } from "./finder.ts";
import { sampleLevels, WIDENING } from "./levels.ts";
import type { SimulationState } from "./state.ts";
import { walkUntil } from "./walks.ts";

/** The share of the time that walks get. Sampled levels get the rest. */
const WALK_SHARE = 0.75;

/** Walks and sampled levels share this time first. Each further cycle is twice as long as the last. */
const CYCLE_SECONDS = 60;

/** Without a time limit, the first sample follows this many states of walks. The number grows like the samples. */
const CYCLE_STATES = 100_000;

/** With `--vary`, this many states of walks come first. They find the shallow bugs. */
const OPENING_STATES = 1000;

/**
 * The finder's part under each kind of limit. `time` is its share of a cycle or, at a fixed size, of the
 * walks' time. `work` is its work for each state of the walks, which takes as long as about 10 units. So both
 * give it four times as much as the walks, or as much. It gets the smaller part if the walks matter more, as
 * when they test temporal properties, or if only nodes are varied.
 */
const FINDER_SHARE = {
  raised: { time: 0.7, work: 40 },
  besideWalks: { time: 0.45, work: 10 },
  fixed: { time: 0.5, work: 10 },
} as const;

/**
 * With a lower `--max-states`, the finder is not worth its start. If limits are raised, it has more sizes to
 * cover.
 */
const FINDER_STATES_MIN = { raised: 3334, fixed: 20_000 } as const;

/** A library's model seems large if its walks have found this many views, and one for each so many steps. */
const MANY_VIEWS = 1_000;
const STEPS_PER_VIEW_MAX = 100;

/**
 * If more than this share of the walks' steps led to new states, the model has more states than the walks had steps. With
 * only as many, at most 63 % are expected to be new (1 - 1/e), and 65 % for as few as OUTGROWN_WALKS_MIN walks.
 */
const NEW_STATE_SHARE = 0.75;
const OUTGROWN_WALKS_MIN = 8;

/** On a library, a sample that cannot end gets this share of `--max-states`. Each of its states costs about one step of a walk. */
const ENDLESS_SAMPLE_SHARE = 0.05;

export async function alternate(state: SimulationState): Promise<StageResult> {
  const ending = await (state.options.search.secondsMax === null
    ? alternateByStates(state)
    : alternateByTime(state));
  return ending ?? confirmUnexpected(state);
}

/**
 * With `--vary`, no search gives a verdict, so the finder comes first. But a check may expect a failure that
 * the walks find.
 */
async function alternateByStates(state: SimulationState): Promise<StageResult> {
  const isFinderFirst = state.options.varies === true && !state.expectsFailure;
  const early = isFinderFirst ? await openAndFind(state) : null;
  if (early !== null) return early;
  for (let states = CYCLE_STATES; hasWork(state); states *= WIDENING) {
    const findsNow = state.canWalk && !state.expectsFailure && WIDENING * states <= state.statesMax;
    const finderStates = isFinderFirst ? statesOfFinder(state, WIDENING * states) : states;
    const outcome =
      (await walkByStates(state, states)) ??
      (await sampleByStates(state)) ??
      (findsNow ? await findWithin(state, finderStates) : null);
    if (outcome !== null) return outcome;
  }
  return isFinderFirst ? null : findWithin(state, state.totals.stateCount);
}

async function openAndFind(state: SimulationState): Promise<StageResult> {
  return (await open(state, state.secondsMax)) ?? findWithin(state, statesOfFinder(state, CYCLE_STATES));
}

/**
 * The finder's searches start from the beginning in each cycle. So one of the last cycles gets the whole
 * budget.
 */
function statesOfFinder({ statesMax }: SimulationState, statesOfCycle: number): number {
  return WIDENING * statesOfCycle <= statesMax ? statesOfCycle : statesMax;
}

/** Gives the finder the work that goes with `states` states of walks, which may be infinitely many. */
async function findWithin(
  state: SimulationState,
  states: number,
  until = state.secondsMax,
): Promise<StageResult> {
  if (states < FINDER_STATES_MIN[state.raisesLimits ? "raised" : "fixed"]) return null;
  return findUntil(state, until, Number.isFinite(states) ? states * shareOfFinder(state).work : null);
}

function shareOfFinder(state: SimulationState): { readonly time: number; readonly work: number } {
  if (!state.options.varies) return FINDER_SHARE.fixed;
  const needsWalks = state.totals.scope.temporal.length > 0;
  return needsWalks || !state.raisesLimits ? FINDER_SHARE.besideWalks : FINDER_SHARE.raised;
}

/** Takes the few walks that come before the finder, at most until the time `end`. */
function open(state: SimulationState, end: number): Promise<StageResult> {
  return walkUntil(state, { until: end, untilStates: OPENING_STATES });
}

/** Walks until all walks have visited `states` states, or to the end of their budget if no search waits. */
function walkByStates(state: SimulationState, states: number): Promise<StageResult> {
  const isAwaited = state.width !== null || canFind(state);
  return walkUntil(state, { until: state.secondsMax, ...(isAwaited && { untilStates: states }) });
}

async function alternateByTime(state: SimulationState): Promise<StageResult> {
  for (let seconds = CYCLE_SECONDS; hasWork(state); seconds *= 2) {
    const end = Math.min(state.seconds + seconds, state.secondsMax);
    const outcome = (await beginWithFinder(state, end)) ?? (await runCycle(state, end - state.seconds));
    if (outcome !== null) return outcome;
  }
  return null;
}

/** `end` is the end of the cycle. */
async function beginWithFinder(state: SimulationState, end: number): Promise<StageResult> {
  if (!state.options.varies || !mayHaveFinder(state)) return null;
  const opening = await open(state, end);
  const { time } = state.expectsFailure ? FINDER_SHARE.besideWalks : shareOfFinder(state);
  const until = state.seconds + time * (end - state.seconds);
  return opening ?? findWithin(state, state.statesMax, until);
}

/** Whether the finder may get some of a limited time. Unlike `canFind`, this needs no walk. */
function mayHaveFinder(state: SimulationState): boolean {
  const isOtherExpected = state.expectsFailure && state.options.expect!.outcome !== "violated";
  return !isOtherExpected && !isOnLibrary(state) && state.widest!.loadedInfo?.declared.notation === undefined;
}

/** Walks until the time `until`, unless they become stale. The finder takes the second part of that time. */
async function walkAndFind(
  state: SimulationState,
  until: number,
  endsIfStale: boolean,
): Promise<StageResult> {
  if (state.options.varies || !mayHaveFinder(state)) return walkUntil(state, { until, endsIfStale });
  const middle = until - FINDER_SHARE.fixed.time * (until - state.seconds);
  const outcome = await walkUntil(state, { until: middle, endsIfStale });
  if (outcome !== null || (endsIfStale && state.seconds < middle)) return outcome;
  return (await findWithin(state, state.statesMax, until)) ?? walkUntil(state, { until, endsIfStale });
}

function hasWork(state: SimulationState): boolean {
  return state.seconds < state.secondsMax && (wantsSample(state) || state.canWalk);
}

function isOnLibrary({ widest }: SimulationState): boolean {
  return widest!.loadedInfo?.implementation !== undefined;
}

/**
 * A sample rebuilds a node for each step. On a large model, it costs more than the walks, and stays near the start.
 * But only a sample can give HOLDS, so it is left out only if the exit code does not depend on that verdict.
 */
function wantsSample(state: SimulationState): boolean {
  const { newValues: views, steps } = state.totals.sum;
  const isLarge = views >= MANY_VIEWS && views * STEPS_PER_VIEW_MAX >= steps;
  const needsNoVerdict = state.options.expect?.outcome === "nothing-found" || !state.findings.isEmpty;
  return state.width !== null && !(isLarge && needsNoVerdict && isOnLibrary(state));
}

/** Whether the walks show that the model has more states than they have visited. Only those on a library count states. */
function isLargerThanWalks({ totals }: SimulationState): boolean {
  return totals.sum.walks >= OUTGROWN_WALKS_MIN && totals.sum.newStates > NEW_STATE_SHARE * totals.stateCount;
}

/**
 * While the model of a library seems larger than the walks, the sample waits for them. If that is still so when they have
 * spent `--max-states`, no sample can end within that limit. But a check may expect a failure that the sample finds.
 */
async function sampleByStates(state: SimulationState): Promise<StageResult> {
  if (!wantsSample(state)) return null;
  if (!isLargerThanWalks(state) || state.expectsFailure)
    return sampleLevels(state, state.width!, state.secondsMax);
  if (state.canWalk) return null;
  const statesMax = Math.ceil(ENDLESS_SAMPLE_SHARE * state.statesMax);
  const isAlreadySearched = statesMax <= state.widest!.found.states.distinct;
  const outcome = isAlreadySearched
    ? null
    : await sampleLevels(state, state.width!, state.secondsMax, { statesMax });
  state.width = null;
  return outcome;
}

/** The times of the simulation at which a cycle is half over, at which the walks' share of it ends, and at which it ends. */
interface Cycle {
  readonly middle: number;
  readonly shareEnd: number;
  readonly end: number;
}

async function runCycle(state: SimulationState, seconds: number): Promise<StageResult> {
  if (!hasWork(state)) return null;
  // Each batch starts new driver processes, and levels are slow on a library. So only stale walks give way to them.
  const isFirstOnLibrary = isOnLibrary(state) && state.nextWalk === 0;
  if (isFirstOnLibrary) return walkUntil(state, { until: state.secondsMax, endsIfStale: true });
  const start = state.seconds;
  const cycle = { middle: start + seconds / 2, shareEnd: start + WALK_SHARE * seconds, end: start + seconds };
  return (
    (state.width === null ? null : await walkAndFind(state, cycle.shareEnd, true)) ??
    (await sampleUntil(state, endOfLevels(state, cycle))) ??
    (await walkAndFind(state, cycle.end, false))
  );
}

async function sampleUntil(state: SimulationState, until: number): Promise<StageResult> {
  while (state.width !== null && state.seconds < until) {
    const outcome = await sampleLevels(state, state.width, until);
    if (outcome !== null) return outcome;
  }
  return null;
}

/** Returns the time until which the levels run, after the first walks of a cycle have ended. */
function endOfLevels(state: SimulationState, { middle, shareEnd, end }: Cycle): number {
  if (!state.canWalk) return state.secondsMax;
  // Walks end early if the model seems small. The levels then get the rest of their share, and walks the last quarter.
  return state.seconds < middle ? shareEnd : end;
}

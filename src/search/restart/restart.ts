/**
 * A search that uses a reduction can find that the reduction does not fit the spec. It then ends with a restart instead of
 * a result. The restarts so far add up to the adjustments, which change the options of the next search.
 *
 * The main thread imports this file, so it must not load the engine.
 */
import type { Plans } from "../../engine/split/plan.ts";
import type { SourceLocation } from "../../spec/call-site.ts";
import type { IgnoreOff, Learned } from "../../spec/state/ignoring.ts";
import { LEVELS } from "../kind/search-kind.ts";
import type { Remark, SearchFailure, SearchOptions, SearchResult } from "../result.ts";
import type { BoundedCheck, PileUp, Relaxed } from "./relaxed.ts";

export type Restart =
  /** Sets and Maps are to be stored by these plans (bfs/slow-collections.ts). */
  | { readonly reason: "split"; readonly plans: Plans }
  /** A search with split variables has failed, perhaps because of the split. */
  | { readonly reason: "unsplit"; readonly failure: SearchFailure }
  /** `m.ignore` could change a verdict on these networks (engine/ignore/ignore-off.ts). */
  | { readonly reason: "ignore-off"; readonly networks: readonly IgnoreOff[] }
  /** The written test of an `m.ignore` is false. The next search looks for a violation, in at most `statesMax` states. */
  | { readonly reason: "ignore-false"; readonly network: IgnoreOff; readonly statesMax: number }
  /** A learned test has dropped a message that matters (engine/ignore/learner.ts). */
  | { readonly reason: "learned"; readonly learned: Learned }
  /** A TLA+ spec is not symmetric. The remark is the warning to print. */
  | { readonly reason: "symmetry-off"; readonly remark: Remark }
  /** Skipping idle steps could change a verdict (engine/idle/idle-steps.ts). */
  | { readonly reason: "idle-off"; readonly because: string }
  /** The reduced search does not apply to the spec (reduce/reduce-off.ts). */
  | { readonly reason: "reduce-off"; readonly because: string }
  /** A test that ran apart from the compact search has failed, or has read more (reduce/rounds/apart). */
  | { readonly reason: "own-tests" }
  /** The compact search for any number of rounds has no verdict (reduce/rounds/compact/fallback.ts). */
  | { readonly reason: "compact-off"; readonly because: string; readonly property: string | null }
  /** A search for any number of rounds has no verdict, but this relaxed one may have (reduce/rounds/relaxed). */
  | { readonly reason: "relax"; readonly relaxed: Relaxed }
  /** Messages pile up in an exact search for any number of rounds (reduce/rounds/relaxed/pile-up.ts). */
  | { readonly reason: "pile-up" }
  /** The spec breaks a condition of `m.rounds` (reduce/rounds), perhaps in a `property`. */
  | {
      readonly reason: "rounds-off";
      readonly because: string;
      readonly property?: string;
      /** The declaration of the action or property that breaks the condition, in the bundle. */
      readonly location?: SourceLocation;
      readonly bounded?: BoundedCheck;
    };

/** The error that has ended a worker's search. If `restart` is set, the spec may be fine. */
export interface Halt extends SearchFailure {
  readonly restart?: Restart;
}

export interface Restarting {
  readonly restart: Restart;
  /** A failed result, for a caller that cannot restart. Its failure says why the search has ended. */
  readonly abandoned: SearchResult;
}

export type SearchOutcome = SearchResult | Restarting;

/** Returns the outcome of a search that has this result, and that `halt` has ended unless it is null. */
export function outcomeOf(result: SearchResult, halt: Halt | null): SearchOutcome {
  if (halt === null) return result;
  const { restart, ...failure } = halt;
  return restart === undefined ? result : { restart, abandoned: { ...result, failure } };
}

/** Returns the result of a search that is not restarted. If the search has asked for a restart, it counts as failed. */
export function withoutRestart(outcome: SearchOutcome): SearchResult {
  return "restart" in outcome ? outcome.abandoned : outcome;
}

/** The decisions of all restarts so far. The first search has none. */
export interface Adjustments {
  readonly reduceOff?: string | undefined;
  readonly roundsOff?: string | undefined;
  readonly roundsObstacle?: string | undefined;
  readonly roundsLocation?: SourceLocation | undefined;
  readonly runsOwnTests?: true | undefined;
  readonly compactOff?: SearchOptions["compactOff"];
  readonly relaxed?: Relaxed | undefined;
  readonly pileUp?: PileUp | undefined;
  readonly idleOff?: string | undefined;
  readonly symmetryOff?: Remark | undefined;
  readonly ignoreOff?: readonly IgnoreOff[] | undefined;
  readonly learned?: Learned | undefined;
  readonly plans?: Plans | undefined;
  /** Applies if the user has given no limit on states. A checkpoint does not store it. */
  readonly statesMax?: number | undefined;
  /** Set if splitting has failed. */
  readonly staysWhole?: true | undefined;
  /** The failure of the split search. A checkpoint does not store it. */
  readonly whyWhole?: SearchFailure | undefined;
}

/**
 * Applies a restart. A search with other states decides again about splitting, and a search with idle steps or without
 * `--reduce` decides everything again.
 * Idle steps and symmetry are switched off only once, and `m.ignore` is never switched on again.
 */
export function afterRestart(earlier: Adjustments, restart: Restart): Adjustments {
  const { plans, staysWhole, whyWhole, ...kept } = earlier;
  switch (restart.reason) {
    case "split":
      return { ...kept, plans: restart.plans };
    case "unsplit":
      return { ...kept, staysWhole: true, whyWhole: restart.failure };
    case "ignore-off":
      return { ...kept, ignoreOff: [...(kept.ignoreOff ?? []), ...restart.networks] };
    case "ignore-false":
      return {
        ...kept,
        ignoreOff: [...(kept.ignoreOff ?? []), restart.network],
        statesMax: restart.statesMax,
      };
    case "learned":
      return { ...kept, learned: restart.learned };
    case "symmetry-off":
      return { ...kept, symmetryOff: restart.remark };
    case "idle-off":
      return { idleOff: restart.because };
    case "own-tests":
      return { ...kept, runsOwnTests: true };
    case "compact-off":
      return { ...kept, compactOff: { because: restart.because, property: restart.property } };
    case "relax":
      return { ...kept, relaxed: restart.relaxed };
    case "pile-up":
      return kept.pileUp === undefined
        ? { ...kept, pileUp: "found", relaxed: "with-early-sends" }
        : { pileUp: "ignored" };
    case "rounds-off":
      return {
        ...kept,
        roundsOff: restart.because,
        roundsObstacle: restart.property,
        roundsLocation: restart.location,
      };
    case "reduce-off":
      return { reduceOff: restart.because };
  }
}

/** Returns the options of the next search. */
export function adjusted(options: SearchOptions, adjustments: Adjustments): SearchOptions {
  const {
    reduceOff,
    roundsOff,
    roundsObstacle,
    compactOff,
    relaxed,
    pileUp,
    runsOwnTests,
    idleOff,
    symmetryOff,
    ignoreOff = [],
    learned,
    plans,
    staysWhole,
    statesMax,
  } = adjustments;
  // A checkpoint stores these decisions, or a resumed search would try the reduction again.
  const marks = {
    ...(idleOff !== undefined && { idleOff }),
    ...(symmetryOff && { symmetryOff }),
    ...(staysWhole && { staysWhole }),
  };
  return {
    ...options,
    ignoreOff: [...(options.ignoreOff ?? []), ...ignoreOff],
    ...(statesMax !== undefined && { statesMax: options.statesMax ?? statesMax }),
    ...(reduceOff !== undefined && { kind: LEVELS }),
    ...(roundsOff !== undefined && { roundsOff: true }),
    ...(roundsObstacle !== undefined && { roundsObstacle }),
    ...(runsOwnTests && { ownTestsMax: Number.POSITIVE_INFINITY }),
    ...(compactOff && { compactOff }),
    ...(relaxed && { relaxed }),
    ...(pileUp && { pileUp }),
    ...(idleOff !== undefined && { skipsIdle: false }),
    ...(symmetryOff && { symmetry: false }),
    ...(learned && { learned }),
    ...(plans && { plans }),
    ...(staysWhole && { split: false }),
    ...(options.checkpoint && { checkpoint: { ...options.checkpoint, ...marks } }),
  };
}

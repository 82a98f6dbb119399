/**
 * What a search is asked and what it answers, as plain data that crosses threads and can be printed.
 */

import type { Plans } from "../engine/split/plan.ts";
import type { WholeReader } from "../engine/split/whole-reads.ts";
import type { PropertyKind } from "../spec/model/definitions.ts";
import type { Remark } from "../spec/model/front-end.ts";
import type { Dump, Walks } from "../spec/model/ordered.ts";
import type { IgnoreOff } from "../spec/state/ignoring.ts";
import type { Place, Violation } from "../walk/trace.ts";

export interface SearchOptions {
  /** Worker threads, at most; at least 1. */
  readonly workers: number;
  /** When the others come: with the first, as soon as they are ready, or (unless given) when there is much to do. */
  readonly others?: "together" | "ready" | "needed";
  readonly symmetry: boolean;
  readonly deadlock: boolean;
  /** Check only these properties (by name); null for all. */
  readonly properties: readonly string[] | null;
  /** Stop when this many distinct states are stored. */
  readonly statesMax: number | null;
  /** Do not expand states at this depth. */
  readonly depthMax: number | null;
  readonly secondsMax: number | null;
  /** Resident memory of the process. */
  readonly memoryBytesMax: number;
  /** Go on after a violation, until every property is decided. */
  readonly keepGoing: boolean;
  /** Whether the spec is shown to be pure and symmetric; "full": by every run that is remembered. */
  readonly audit: boolean | "full" | "sample";
  /** False keeps Sets and Maps whole. */
  readonly split?: false;
  /** Whether the view of a spec in TLA+ applies even if it may hide a violation. */
  readonly trustsView?: boolean;
  /** Whether the SYMMETRY of a spec in TLA+ applies without an audit. */
  readonly trustsSymmetry?: boolean;
  /** False for tests that show what one of two ways finds alone. */
  readonly secondOpinion?: boolean;
  /** Go on from some states of each level only, chosen at random; absent for all. */
  readonly sample?: Sample;
  /** The networks on which ignored messages are kept; absent for none. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** The variables that are split; absent for none. */
  readonly plans?: Plans;
  /** The search rejects with a SplitWanted if Sets and Maps have so many values in a level; absent for never. */
  readonly splitFrom?: number;
  /** For a spec in TLA+. Either makes the search an ordered one. */
  readonly walks?: Walks | undefined;
  readonly dump?: Dump | undefined;
  /** Absent where none is written. */
  readonly checkpoint?: CheckpointOptions;
}

export interface CheckpointOptions {
  readonly directory: string;
  /** At most one in so many seconds. */
  readonly everySeconds: number;
  /** Whether the search goes on from the one that is there. */
  readonly resume: boolean;
  /**
   * State files with numbers up to this one are those of another search. They stay until there is a checkpoint of this one. 0
   * unless given.
   */
  readonly filesBefore?: number;
  /** Set if split variables have failed. The checkpoints record it, so that a resumed search does not try them again. */
  readonly staysWhole?: true;
  /** Why SYMMETRY is not applied. The checkpoints record it. */
  readonly symmetryOff?: Remark;
  /** Set if the user has not asked for it, so that a search which cannot write one is not refused. */
  readonly isOptional?: true;
  /** Whether states go there for which memory has no room. */
  readonly isDisk: boolean;
  /** Then at most so many are in memory, if less than there is room for. */
  readonly statesInMemory?: number;
}

/** Which states of a level a search goes on from: about `width`, chosen by their content and the seed. */
export interface Sample {
  readonly width: number;
  readonly seed: number;
  /** Set for random walks, which store no states: how many there were, and their most steps. */
  readonly walks?: { readonly count: number; readonly depth: number };
}

export type Verdict = "holds" | "holds-within" | "violated" | "deadlock" | "unreached" | "stopped" | "failed";

export type PropertyVerdict =
  | "holds"
  | "violated"
  | "vacuous"
  | "reached"
  | "unreached"
  | "not-checked"
  | "undecided";

export interface PropertyResult {
  readonly name: string;
  readonly kind: PropertyKind;
  readonly verdict: PropertyVerdict;
  /** Why a property is vacuous, if that is not a premise that was never true: `its range q has no members`. */
  readonly why?: string;
  /** Set for a state predicate under PROPERTY in TLA+: it is checked in the initial states only. */
  readonly isInitial?: true;
  /** Set for a POSTCONDITION or a _POSSIBLE of TLA+. */
  readonly role?: "postcondition" | "possible";
}

/** The name of the bound by which a spec in TLA+ has ended its own search. */
export const EXIT_BOUND = 'TLCSet("exit")';

export interface BoundResult {
  readonly name: string;
  readonly kind: "bound" | "budget" | "fault" | "constraint";
  readonly limit: number | null;
  /** Whether it cut something off. */
  readonly hit: boolean;
}

export interface SearchFailure {
  /** `action`, `property`: a spec function threw; `assertion`: an `assert` in it failed; `condition`: a POSTCONDITION, _POSSIBLE or _PERIODIC of TLA+ failed; `rule`: impure or asymmetric; `internal`: a bug of dscheck. */
  readonly kind: "action" | "property" | "assertion" | "condition" | "rule" | "spec" | "system" | "internal";
  readonly message: string;
  readonly action: string | null;
  /** What it is about, where that is known. */
  readonly location: Place | null;
  /** Set if the checkpoint is damaged or does not fit, so that it is useless to resume it again. */
  readonly isCheckpointUnusable?: true;
  /** Set if nothing is wrong with the spec, and the search must begin anew with these added to its options. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** Set if a spec in TLA+ is not symmetric: the warning for a search without symmetry reduction. */
  readonly symmetryOff?: Remark;
}

export interface SearchResult {
  readonly verdict: Verdict;
  /** The id sets that symmetry reduction permuted. */
  readonly symmetry: readonly string[];
  readonly workers: number;
  readonly states: {
    readonly generated: number;
    readonly distinct: number;
    readonly queued: number;
    readonly boundTerminal: number;
    readonly depth: number;
  };
  /** States from which nothing but another fault leads on, and which the spec does not call final; left out if none. */
  readonly waitingForFaults?: number;
  /** States in which something can happen and nothing changes by it, and which the spec does not call final; left out if none. */
  readonly idle?: number;
  /** Distinct states of each depth. */
  readonly levels: readonly number[];
  readonly properties: readonly PropertyResult[];
  readonly bounds: readonly BoundResult[];
  /** Ordered by length, kind and name. */
  readonly violations: readonly Violation[];
  readonly reached: readonly { readonly property: string; readonly steps: number | null }[];
  readonly coverage: {
    readonly actions: Readonly<Record<string, { readonly enabled: number; readonly generated: number }>>;
  };
  /**
   * For how many of the remembered runs of actions it was shown that they are pure and symmetric. Runs that are alike but for
   * the names of interchangeable ids are one. Other functions are audited alike, and not counted. Left out where the search was
   * not audited.
   */
  readonly audit?: { readonly runs: number; readonly audited: number };
  /**
   * For how many states the spec's functions said the same when they were asked without the search; null where they could not be,
   * as not all states were in memory. Left out where the search did not come to its end.
   */
  readonly secondOpinion?: { readonly states: number } | null;
  /** Variables that have so many values that remembered runs are seldom found again. */
  readonly slowVariables?: readonly string[];
  /** Split variables with a bucket that has so many values, as their members do not name nodes. */
  readonly crowdedVariables?: readonly string[];
  /** Functions that go through all of a split variable in many states; left out if none. */
  readonly wholeReaders?: readonly WholeReader[];
  /** The networks on which `m.ignore` was switched off; left out if none. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** The construct of a spec in TLA+ for which the search had one worker, no cache and the order of TLC; left out if none. */
  readonly inOrder?: string;
  /** Why the SYMMETRY of a spec in TLA+ was not applied; left out if it was. */
  readonly symmetryOff?: Remark;
  /** The variables that were split; left out if none. */
  readonly splitVariables?: readonly string[];
  /** What ended a search with split variables, so that this one was made on whole values. */
  readonly whyWhole?: SearchFailure;
  /** What may be misspelt or forgotten, by the values that were seen; see src/engine/evaluation/spec-warnings.ts. */
  readonly specWarnings: readonly {
    readonly kind: "field" | "unreceived" | "unsent" | "outside" | "mailbox";
    readonly name: string;
    readonly message: string;
    readonly location: Place | null;
  }[];
  /** Why each action that was enabled in no state was not, as the end of a sentence; left out where it is not known. */
  readonly whyNever?: Readonly<Record<string, string>>;
  readonly seconds: number;
  /** `diskBytes`: what the states take on disk, if they are there; then `bytesPerState` is about that. */
  readonly memory: {
    readonly peakBytes: number;
    readonly bytesPerState: number;
    readonly diskBytes?: number;
  };
  /** Why a search stopped without a verdict: `states`, `depth`, `seconds`, `memory`, `interrupt`. */
  readonly stopped: {
    readonly by:
      | "states"
      | "depth"
      | "seconds"
      | "memory"
      | "interrupt"
      | "capacity"
      | "sample"
      | "bounds"
      | "disk";
    readonly message: string;
    /** Which variables kept growing up to the end, and what to do about it; empty when none did. */
    readonly growing: string;
    /** By `bounds`: temporal properties, each with the bounds, budgets and constraints without which it might be broken. */
    readonly undecided?: readonly { readonly property: string; readonly bounds: readonly string[] }[];
    /** The function of the spec that did not return, so that its thread was ended: `action Timeout`, `model()`. */
    readonly unended?: string;
    /** Networks for which there was no time to show that the messages of `m.ignore` are ignored. */
    readonly unshown?: readonly string[];
  } | null;
  readonly failure: SearchFailure | null;
  /** How states were left out, if any were: a trace is then perhaps not a shortest one. */
  readonly sampled?: Sample;
}

export interface Progress {
  readonly depth: number;
  /** Distinct states of each depth up to this one. */
  readonly levels: readonly number[];
  readonly generated: number;
  readonly distinct: number;
  readonly queued: number;
  readonly seconds: number;
  readonly memoryBytes: number;
  /** All states are known, and temporal properties are being decided. */
  readonly isDeciding?: boolean;
  /** Which variables have kept growing, where a long search was looked at for that; else empty. */
  readonly growing: string;
}

/** A spec as workers load it: the URL of its bundled module, and the checked parameter values. */
export interface LoadedSpec {
  readonly moduleUrl: string;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
}

/**
 * A spec that the first worker has yet to load. The function `prepare` of a module does it, and is given what `ask`
 * resolves to; see worker-thread.ts. The thread starts meanwhile.
 */
export interface UnloadedSpec {
  /** URL of the module. */
  readonly preparedBy: string;
  readonly ask: Promise<unknown>;
}

export interface SearchHooks {
  /** Called with what `prepare` tells, once the spec is loaded. */
  readonly onLoaded?: (told: unknown) => void;
  readonly onProgress?: (progress: Progress) => void;
  /** Aborting ends the search with what it has so far (`stopped` by `interrupt`). */
  readonly signal?: AbortSignal;
  /** When the time of this search began, by `performance.now()`, if that was before the call. */
  readonly startedAt?: number;
  /** Resident memory of other processes that counts as this one's. */
  readonly bytesBeside?: () => number;
  /** What is to be known, as JSON, of the search that a checkpoint belongs to. */
  readonly aboutCheckpoint?: unknown;
  /** Called when the search was to go on from a checkpoint and begins anew. `why`: a clause. */
  readonly onBegunAnew?: (why: string) => void;
  /** Called when a checkpoint cannot be written; the search goes on, unless `isOver`: then it is lost. */
  readonly onCheckpointFailed?: (why: string, isOver: boolean) => void;
}

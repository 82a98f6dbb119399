/** The options and the result of a search, as plain data that can cross threads and be printed. */

import type { WholeReader } from "../engine/split/whole-reads.ts";
import type { Suspicion } from "../plan/objection.ts";
import type { Attempt, Method, Plan } from "../plan/plan.ts";
import type { AppliedFault } from "../spec/faults/applied.ts";
import type { PropertyKind } from "../spec/model/definitions.ts";
import type { Remark } from "../spec/model/front-end.ts";
import type { Note, Observation } from "../spec/notes.ts";
import type { PropertySelection } from "../spec/selection.ts";
import type { IgnoreOff, MessagesToKeep } from "../spec/state/ignoring.ts";
import type { Place, Violation } from "../step/trace.ts";
import type { AddedBehaviour } from "./attempt/relaxed.ts";
import type { CheckpointOptions } from "./checkpoint/options.ts";
import type { Sample, SearchKind } from "./kind/search-kind.ts";
import type { FixedSizes, WalkReport } from "./walks/batch.ts";
import type { ExplainedFailure } from "./walks/dependencies/dependencies.ts";
import type { RepairSearch } from "./walks/lowering/needed.ts";
import type { ProgressObstacle } from "./walks/progress/answers.ts";

// Reports may import types from this file, but not from the spec layer.
export { addedInWords } from "./attempt/relaxed.ts";
export type { AppliedFault, Note, Remark, Sample };

export interface SearchOptions {
  readonly kind: SearchKind;
  /** The maximum number of worker threads; at least 1. */
  readonly workers: number;
  /**
   * When the other workers join the first one. "together": at the start of the search. "ready": as soon as each has
   * loaded the spec. "large": once the search is known to be large. "needed" (the default): as the work pays for each.
   */
  readonly others?: "together" | "ready" | "large" | "needed";
  readonly symmetry: boolean;
  readonly deadlock: boolean;
  readonly properties: PropertySelection;
  /** Stop when this many distinct states are stored. */
  readonly statesMax: number | null;
  /** Do not expand states at this depth. */
  readonly depthMax: number | null;
  readonly secondsMax: number | null;
  /** The limit on the resident memory of the process. */
  readonly memoryBytesMax: number;
  /** Continue after a violation, until every property is decided. */
  readonly keepGoing: boolean;
  /** Whether the audit checks that the spec is pure and symmetric; "full" audits every memoized evaluation. */
  readonly audit: boolean | "full" | "sample";
  /** Tests the claims of `m.ignore`, although `audit` is false. */
  readonly auditsIgnore?: true;
  /** False disables the splitting of Sets and Maps. */
  readonly split?: false;
  /** Whether to skip idle steps (engine/idle). `deadlock` must then be false. */
  readonly skipsIdle?: boolean;
  /** How many cases a compact search tests itself, if not the default of reduce/rounds/apart/tests-apart.ts. */
  readonly ownTestsMax?: number;
  /** Whether the VIEW of a TLA+ spec applies even if it may hide a violation. */
  readonly trustsView?: boolean;
  /** Whether the SYMMETRY of a spec in TLA+ applies without an audit. */
  readonly trustsSymmetry?: boolean;
  /** False disables the cross-check, so that tests can show what the search and the audit find without it. */
  readonly crossCheck?: boolean;
  /** False: a search that stops at a limit does not look for violations of temporal properties in its states. */
  readonly checksAtLimit?: false;
  /** The name of the failure that the user expects, or "deadlock". A search does not end early at another lasso. */
  readonly expectedFailure?: string;
  /** The time limit that messages name, if `secondsMax` is only this search's share of it. */
  readonly secondsGiven?: number | null;
  /** The networks on which `m.ignore` is switched off; absent for none. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** Read it with `planOf`, which supplies the first plan. Set it with `withPlan`, which also adapts the other options. */
  readonly plan?: Plan;
  /** The search asks for a split if Sets and Maps have this many values in a level. If absent, it never does. */
  readonly splitFrom?: number;
  /** Absent if no checkpoint is written. */
  readonly checkpoint?: CheckpointOptions;
}

export type Verdict =
  | "holds"
  | "holds-within"
  | "violated"
  | "deadlock"
  | "no-progress"
  | "unreached"
  | "stopped"
  | "failed";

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
  /** Why a property is vacuous, e.g. `its range q has no members`. Absent if the reason is an always-false premise. */
  readonly why?: string;
  /** Set for a state predicate under PROPERTY in TLA+: it is checked in the initial states only. */
  readonly isInitial?: true;
  /** Set for a POSTCONDITION or a _POSSIBLE of TLA+. */
  readonly role?: "postcondition" | "possible";
}

/** The name of the bound that is reported when a TLA+ spec has ended its own search. */
export const EXIT_BOUND = 'TLCSet("exit")';

export const UNDECLARED_ROUNDS = "the spec does not declare it";

export interface BoundResult {
  readonly name: string;
  readonly kind: "bound" | "budget" | "fault" | "constraint";
  readonly limit: number | null;
  /** Whether the bound has blocked a step or excluded a state. */
  readonly hit: boolean;
}

export interface SearchFailure {
  /**
   * `action`, `property`: a spec's function threw. `assertion`: an `assert` in it failed. `condition`: a POSTCONDITION,
   * _POSSIBLE or _PERIODIC of TLA+ failed. `rule`: the spec is impure or asymmetric. `internal`: a bug in dscheck.
   */
  readonly kind: "action" | "property" | "assertion" | "condition" | "rule" | "spec" | "system" | "internal";
  readonly message: string;
  readonly action: string | null;
  readonly location: Place | null;
  readonly suspicion?: Suspicion;
  /** Set if the checkpoint is damaged or incompatible, so that another attempt to resume it would fail too. */
  readonly isCheckpointUnusable?: true;
  /** Set if the spec stored a plain object or an array in a state. */
  readonly isPlainValue?: true;
  /** The network whose written `m.ignore` test is false, if that is the failure. */
  readonly falseIgnore?: string;
  /** The shortcut that this test belongs to, if the spec has named one. */
  readonly falseShortcut?: string;
  /** Set if a POSTCONDITION has the value FALSE; absent if it cannot be evaluated. */
  readonly isFalsePostcondition?: true;
}

/** A violation without a trace. `steps` is the length that its trace would have; Infinity for a lasso. */
export interface UntracedViolation extends Pick<Violation, "kind" | "property" | "isInitial"> {
  readonly steps: number;
}

/** The counts of a reduced search. The sets may overlap. */
export interface SetCounts {
  readonly generated: number;
  readonly stored: number;
  readonly queued: number;
}

export type StateCounts = SearchResult["states"];

export interface SearchResult {
  readonly verdict: Verdict;
  /** The method of this search; absent if it has ended before the spec was loaded. */
  readonly method?: Method;
  /** The searches of the whole check, in order. The last one has given this result. */
  readonly attempts?: readonly Attempt[];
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
  /** The number of non-final states in which only faults are enabled; absent if 0. */
  readonly waitingForFaults?: number;
  /** The number of non-final states that have steps, but only stuttering steps; absent if 0. */
  readonly idle?: number;
  /** Distinct states of each depth. */
  readonly levels: readonly number[];
  readonly properties: readonly PropertyResult[];
  readonly bounds: readonly BoundResult[];
  /** Ordered by length, kind and name. */
  readonly violations: readonly Violation[];
  /** TLA+ only: the other properties that were violated when the search ended at a violation; absent if none. */
  readonly untraced?: readonly UntracedViolation[];
  readonly reached: readonly { readonly property: string; readonly steps: number | null }[];
  readonly coverage: {
    readonly actions: Readonly<Record<string, { readonly enabled: number; readonly generated: number }>>;
  };
  /**
   * `runs` counts the memoized evaluations of actions, up to symmetry. `audited` counts how many of them were checked
   * for purity and symmetry. Audits of other functions are not counted. Absent if the audit is off.
   */
  readonly audit?: { readonly runs: number; readonly audited: number };
  /**
   * The number of states in which the cross-check evaluated the spec directly and agreed with the search. Null if it
   * could not run, e.g. because states were on disk. Absent if the workers did not finish.
   */
  readonly crossCheck?: { readonly states: number } | null;
  /** Variables that have so many values that memoized evaluations are seldom reused. */
  readonly slowVariables?: readonly string[];
  /** Variables that are split by node, but are still slow: the part for elements without a node has too many values. */
  readonly crowdedVariables?: readonly string[];
  /** Functions that read a whole split variable in many states; absent if none. */
  readonly wholeReaders?: readonly WholeReader[];
  /** Unchecked claims on which the verdict depends, and which only the search could reveal; absent if none. */
  readonly assumed?: readonly string[];
  /** The networks on which `m.ignore` was switched off; left out if none. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** Present with `--skip-idle`. `because` says why the option was not applied. */
  readonly skipIdle?: {
    readonly applied: boolean;
    readonly because?: string;
    readonly deadlockChecked: false;
  };
  /**
   * Present with `--reduce`. If it was applied, `sets` counts sets of states, and `states`, `levels` and `reached` are
   * empty. Otherwise `because` says why not.
   */
  readonly reduce?: {
    readonly applied: boolean;
    readonly because?: string;
    readonly sets?: SetCounts;
    /** Whether the steps were taken in the order of `m.rounds`, or why not. */
    readonly rounds?: {
      readonly applied: boolean;
      readonly because?: string;
      /** The declaration of the action or property that prevents the rounds. */
      readonly location?: Place;
      /** The kinds of behaviour that the search has added. Each violation and each reached goal still has a real trace. */
      readonly added?: readonly AddedBehaviour[];
      /** The call of `m.rounds` that dscheck has inferred, as source code. */
      readonly inferred?: string;
    };
    /** Explains why the search was slow, with advice. */
    readonly whySlow?: string;
    readonly deadlockChecked: false;
  };
  readonly obstacles?: Obstacles | undefined;
  /** Set if a search has stopped, and a node answers a broadcast with a broadcast. `--reduce` would gain little. */
  readonly isAllToAll?: true;
  /** The networks whose `m.ignore` test was learned, in `rounds` searches, except for `keptTypes`; absent if none. */
  readonly ignoreLearned?: Pick<MessagesToKeep, "rounds" | "keptTypes"> & {
    readonly networks: readonly string[];
  };
  /** The TLA+ construct that required the ordered search (one worker, no cache, TLC's order); absent if none. */
  readonly inOrder?: string;
  /** Set after a depth-first search. Traces, `depth` and `levels` then follow its paths, which need not be shortest. */
  readonly isDepthFirst?: true;
  /** Why the SYMMETRY of a spec in TLA+ was not applied; left out if it was. */
  readonly symmetryOff?: Remark;
  /** The variables that were split; left out if none. */
  readonly splitVariables?: readonly string[];
  /** Set if this search is a retry without splitting: the failure of the earlier search with split variables. */
  readonly whyWhole?: SearchFailure;
  /** Likely typos and omissions, judged by the values that occurred; see src/engine/evaluation/spec-warnings.ts. */
  readonly specWarnings: readonly (Remark & {
    readonly kind: "field" | "unreceived" | "unsent" | "outside";
  })[];
  /** For each action that was never enabled: the reason, as the end of a sentence. Absent if not known. */
  readonly whyNever?: Readonly<Record<string, string>>;
  readonly seconds: number;
  /** `diskBytes` is set if the states are on disk. `bytesPerState` then measures disk space instead of memory. */
  readonly memory: {
    readonly peakBytes: number;
    readonly bytesPerState: number;
    readonly diskBytes?: number;
  };
  /** Why the search stopped without a verdict; null if it did not stop early. */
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
    /** Names the variables that kept growing, with advice; empty if none did. */
    readonly growing: string;
    /** For `bounds`: the temporal properties that might be violated without the listed bounds and constraints. */
    readonly undecided?: readonly { readonly property: string; readonly bounds: readonly string[] }[];
    /** Names a spec function that never returned, such as `action Timeout` or `model()`. Its thread was terminated. */
    readonly unended?: string;
    /** The networks whose `m.ignore` the audit had no time to check. */
    readonly unshown?: readonly string[];
    /** For `memory`: the advice to lower `--workers`, if the workers took a notable part of the memory. */
    readonly fewerWorkers?: string;
  } | null;
  readonly failure: SearchFailure | null;
  /** The properties and actions that failed, if the run ended before their traces were built and checked. */
  readonly unconfirmed?: readonly string[];
  /** Set if a simulation found nothing, but must not count as a pass. It follows the word "because". */
  readonly noEvidence?: string;
  /** The stalls that a simulation has found, but that do not fail it; absent if none. */
  readonly noProgress?: readonly ToleratedStall[];
  /** The broken rules of a library that only warn. */
  readonly ruleWarnings?: readonly ToleratedStall[];
  /** With `--simulate --continue` on a library: the failures by cause. `violations` has only those that fail the run. */
  readonly findings?: readonly Finding[];
  /** The entries of `--known` that cover no finding; absent if none. */
  readonly unmatchedKnown?: readonly string[];
  /** Set if the search skipped states. A trace may then not be the shortest. */
  readonly sampled?: Sample;
  /** Set if `--simulate` did not search the whole model. */
  readonly simulation?: WalkCoverage & {
    /** With violations: the value for `--repeat`, and how much of each budget the traces spend. */
    readonly repeat?: string;
    readonly spent?: Readonly<Record<string, number>>;
    // The members are spelled out, because the recorded types of the releases list them here.
    /** The lowest parameters that show the violation, and the command that searches with them. */
    readonly exhaustive?: { readonly [Field in keyof RepairSearch]: RepairSearch[Field] };
    /** With `--vary`: the exhaustive searches with one parameter raised by one. */
    readonly neighbours?: readonly SearchedNeighbour[];
    /** With `--vary`: the failures that are only warnings; absent if none. */
    readonly explained?: readonly ExplainedFailure[];
    /** Set if a trace keeps the messages that `m.ignore` drops. */
    readonly keepsIgnored?: true;
    /** Set if `--repeat` was given, but led to no violation. */
    readonly isNotRepeated?: true;
    /** A failure of a walk, if the run ended before a search had confirmed it. */
    readonly unconfirmed?: string;
  };
}

/** A finding of the kind "no-progress" that does not affect the verdict. */
export interface ToleratedStall {
  readonly violation: Violation;
  /** The values of all parameters. With `--vary`, they may differ from those of the run. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The command that repeats the finding, and fails. */
  readonly command: string;
}

/** The coverage of the random walks of `--simulate`. */
export interface WalkCoverage {
  readonly walks: number;
  readonly steps: number;
  /** The number of walks that `--max-depth` ended. */
  readonly cutWalks: number;
  /** The failing walks on a library that resembled a finding, and were not shrunk for lack of time; absent if 0. */
  readonly skippedWalks?: number;
  /** The invariants and step properties that walks check, including the safety parts of TLA+ formulas. */
  readonly checked: readonly string[];
  /** The test of temporal properties: the walks that got a result, and the steps of its runs. Absent if none did. */
  readonly progress?: {
    readonly properties: readonly string[];
    readonly walks: number;
    readonly steps: number;
  };
  /** The fair runs that the spec has ended while a goal was open. Absent if there are none. */
  readonly unfinishedRuns?: readonly UnfinishedRuns[];
  /** The number of distinct values that steps gave to variables other than networks, counted by their hashes. */
  readonly values: number;
  /** When the last of these values was reported. */
  readonly lastNew: { readonly walk: number; readonly seconds: number } | null;
  /** The actions and goals that neither a walk nor the search of levels has covered. */
  readonly neverTaken: readonly string[];
  readonly neverReached: readonly string[];
  /** In TLA+: the actions whose inner actions walks cannot count, so that `neverTaken` may lack some of those. */
  readonly undivided?: readonly string[];
  /** With `--vary`: the values that each varied parameter had. */
  readonly varied?: Readonly<Record<string, readonly (number | boolean | string)[]>>;
  /** With `--vary`: the sizes that were the same in all walks. */
  readonly fixed?: FixedSizes;
  /** With `--vary`: the parameters that were varied like a number of nodes, with their given values. */
  readonly givenSizes?: Readonly<Record<string, number>>;
}

/** The failures of a library that have one cause. */
export interface Finding {
  readonly name: string;
  /** Set if `--known` covers `name`, but the finding is new all the same: the name of the failure that is not covered. */
  readonly newName?: string;
  /** Set if the shrinking of `violation` was cut short. */
  readonly isHalfShrunk?: true;
  /** Only a new finding fails the run. A warning has shown no harm. */
  readonly status: "new" | "known" | "warning";
  /** The names that `--known` must cover: the finding's own, and those of the violations that follow its violation. */
  readonly names: readonly string[];
  readonly violation: Violation;
  /** The traces of its other harms. */
  readonly others: readonly Violation[];
  /** The command that repeats `violation`. */
  readonly command: string;
  /** The time from the start of the simulation to its first confirmed harm; without a harm, to its warning. */
  readonly seconds: number;
}

export interface SearchedNeighbour {
  readonly parameter: string;
  readonly value: number;
  /** Set if the neighbour has fewer faults: its other changed parameters. */
  readonly others?: Readonly<Record<string, number>>;
  /** "failed": the search found a violation or an error. The other values besides "complete" say what stopped it. */
  readonly outcome: "complete" | "failed" | "states" | "depth" | "seconds" | "memory" | "interrupt";
  /** With fewer faults: the states in which a fault, or its spent budget, may still hide a deadlock; absent if none. */
  readonly waitingForFaults?: number;
  /** The distinct states and the depth that the search has reached. */
  readonly states: number;
  readonly depth: number;
}

/** A failure that a run has found, but not reported yet. */
export interface FoundFailure {
  /** The name of the property or action, or "deadlock". */
  readonly name: string;
  /**
   * "confirming" includes building the trace. "continuing": the run looks for further violations. "lowering": it looks
   * for smaller bounds that show the failure.
   */
  readonly stage: "shrinking" | "confirming" | "continuing" | "lowering";
  /** The command that repeats the failure. */
  readonly command: string;
  readonly isInterrupted?: true;
}

export interface Progress extends Omit<StateCounts, "boundTerminal"> {
  /** Distinct states of each depth up to this one. */
  readonly levels: readonly number[];
  readonly seconds: number;
  readonly memoryBytes: number;
  /** Set if the counts are those of sets of states (`--reduce`). `depth` is then 0. */
  readonly countsSets?: true;
  /** Temporal properties are being decided, on all states or on the first levels. */
  readonly isDeciding?: boolean;
  /** Set while the states of a library's nodes are audited. */
  readonly audited?: { readonly done: number; readonly count: number };
  /** Set while `--simulate` takes random walks, which store no states. */
  readonly walks?: WalkCoverage;
  /** Set while a walk on a library is shrunk to learn whether this failure has a new cause. */
  readonly shrinking?: string;
  /** Set while `--vary` searches a neighbour: the changed parameters, as in `requests=2`. */
  readonly neighbour?: string;
  readonly found?: FoundFailure;
  /** Set in a large search if the user can switch on a shortcut of the spec: how to do that. */
  readonly advice?: string;
  /** Names the variables that keep growing in a long search, or says why a reduced search is slow; may be empty. */
  readonly growing: string;
}

/** A spec as workers load it: the URL of its bundled module, and the checked parameter values. */
export interface LoadedSpec {
  readonly moduleUrl: string;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
}

/**
 * A spec that the first worker has yet to load. This lets the worker's thread start before the spec is ready. When
 * `ask` resolves, the worker passes its value to the function `prepare`; see worker-thread.ts.
 */
export interface UnloadedSpec {
  /** The URL of the module that exports `prepare`. */
  readonly preparedBy: string;
  readonly ask: Promise<unknown>;
}

export interface SearchHooks {
  /** Called once the spec is loaded, with the data that `prepare` returned for the caller. */
  readonly onLoaded?: (told: unknown) => void;
  readonly onProgress?: (progress: Progress) => void;
  readonly onWalks?: (report: WalkReport) => void;
  /** Called with the lasso or stall of a guided search, before that search has audited the spec. */
  readonly onStuck?: (violation: Violation) => void;
  /** Called with the names of all failures so far, when the workers have found another. Traces follow later. */
  readonly onFound?: (names: readonly string[]) => void;
  /** Called for each new observation of each thread that runs the spec. Locations refer to the bundle. */
  readonly onObserved?: (observation: Observation) => void;
  /** Aborting ends the search with its results so far (`stopped` by `interrupt`). */
  readonly signal?: AbortSignal;
  /** True ends the search as its time limit does. Unlike `signal`, that leaves time to build all traces. */
  readonly isTimeUp?: () => boolean;
  /** The `performance.now()` from which the search is timed, if that is before the call. */
  readonly startedAt?: number;
  /** Returns the resident memory of other processes that counts towards the memory limit. */
  readonly bytesBeside?: () => number;
  /** JSON data that identifies the search. It is stored in each checkpoint. */
  readonly aboutCheckpoint?: unknown;
  /** Called when the search restarts instead of resuming. `why` completes the sentence "the checkpoint ...". */
  readonly onRestart?: (why: string) => void;
  /** Called when a checkpoint cannot be written. With `isOver` the search has ended, and its progress is lost. */
  readonly onCheckpointFailed?: (why: string, isOver: boolean) => void;
}

export type { ProgressObstacle };

export interface UnfinishedRuns {
  readonly property: string;
  readonly obstacle: ProgressObstacle;
  readonly runs: number;
}

/** The properties that prevent `m.rounds`, or the learning of an `m.ignore`. A check can leave out all of them. */
export interface Obstacles {
  readonly reduction: "rounds" | "learning";
  readonly properties: readonly string[];
}

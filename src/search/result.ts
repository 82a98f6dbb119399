/** The result of a search, as plain data that can cross threads and be printed. */

import type { Objection, Suspicion } from "../engine/objections/objection.ts";
import type { PathCounts } from "../engine/objections/paths.ts";
import type { WholeReader } from "../engine/split/whole-reads.ts";
import type { ItfState, Place, Violation } from "../engine/step/trace.ts";
import type { DeclaredCheck } from "../spec/checks.ts";
import type { Doubt } from "../spec/doubts.ts";
import type { AppliedFault } from "../spec/faults/applied.ts";
import type { StandardFaultName } from "../spec/faults/index.ts";
import type { PropertyKind } from "../spec/model/definitions.ts";
import type { FrontEndRemark, Subformula } from "../spec/model/front-end.ts";
import type { IgnoreOff, MessagesToKeep } from "../spec/state/ignoring.ts";
import type { Census } from "./census/census-data.ts";
import type { AddedBehaviour } from "./methods/relaxed.ts";
import type { Sample } from "./methods/search-kind.ts";
import type {
  LibraryFinding,
  RepairCheckSearch,
  SearchedNeighbour,
  ToleratedStall,
  WalkCoverage,
} from "./methods/simulation-result.ts";
import type { Attempt, Method } from "./plan/plan.ts";

// Reports may import types from this file, but not from the spec layer.
export { addedInWords } from "./methods/relaxed.ts";
export type {
  AppliedFault,
  Census,
  DeclaredCheck,
  Doubt,
  FrontEndRemark,
  PathCounts,
  Sample,
  StandardFaultName,
  Subformula,
};

export type Verdict =
  "holds" | "holds-within" | "violated" | "deadlock" | "no-progress" | "unreached" | "stopped" | "failed";

export type PropertyVerdict =
  "holds" | "violated" | "vacuous" | "reached" | "unreached" | "not-checked" | "undecided";

export interface PropertyResult {
  readonly name: string;
  readonly kind: PropertyKind;
  readonly verdict: PropertyVerdict;
  /**
   * Why a property is vacuous, e.g. `its range q has no members`. Absent if the reason is an always-false premise.
   * Also why a check for any number of rounds does not cover the property.
   */
  readonly why?: string;
  /** Set for a state predicate under PROPERTY in TLA+: it is checked in the initial states only. */
  readonly isInitial?: true;
  /** Set for a POSTCONDITION or a _POSSIBLE of TLA+. */
  readonly role?: "postcondition" | "possible";
}

/** The search in memory that audits a spec before a search on Spark. */
export interface ShortAudit {
  /** The number of distinct states that it has found. */
  readonly states: number;
  /** Whether it has explored all states of the model. */
  readonly isComplete: boolean;
}

/** An executor of Spark that ended although Spark had not released it. */
export interface LostExecutor {
  readonly id: string;
  readonly host: string;
  /** The reason, in the words of Spark. */
  readonly reason: string;
}

/** The Spark application that ran a search, or its last attempt. */
export interface SparkRun {
  /** The id under which the cluster lists the application and its logs. */
  readonly application: string;
  /** Spark repeats the work of these executors, so they change neither the counts nor the verdict. */
  readonly lostExecutors: readonly LostExecutor[];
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
  /** Set for a limit of `m.limit`. `hit` then says that it may have cut off a behaviour. */
  readonly isDeclared?: true;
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

/** The most states, and the most sets of states, that an attempt has stored, and the actions that any had enabled. */
export interface Effort {
  readonly states: number;
  readonly sets: number;
  readonly actions: readonly string[];
}

/** An action or a variable, and the time that its evaluations took. */
export interface TimeSpent {
  readonly name: string;
  readonly location: Place | null;
  readonly seconds: number;
}

/** A measurement, which differs between runs. No verdict depends on it. */
export interface Bottleneck {
  /** The time of the search. */
  readonly seconds: number;
  readonly action?: TimeSpent;
  /** An evaluation counts for the variable with the most values among those that it read. `values` includes renamed ones. */
  readonly variable?: TimeSpent & { readonly values: number };
}

export type StateCounts = SearchResult["states"];

/** The result as a search returns it. `judged` in report/conclusion.ts gives it a verdict. */
export interface Unjudged extends Omit<SearchResult, "verdict"> {
  /** Whether the workers have finished, and no limit has stopped them. */
  readonly isAtEnd: boolean;
  /** The objections after which the program has begun another attempt by itself; absent if none. */
  readonly beganAgain?: readonly Objection[];
}

export interface SearchResult {
  readonly verdict: Verdict;
  /** The method of this search; absent if it has ended before the spec was loaded. */
  readonly method?: Method;
  /** The searches of the whole check, in order. The last one has given this result. */
  readonly attempts?: readonly Attempt[];
  /** Set if the check has stopped: the effort of its attempts. */
  readonly effort?: Effort;
  /** Set if a large exhaustive search has stopped. */
  readonly census?: Census;
  /** Set if one action or variable has taken most of the time of a slow search. */
  readonly bottleneck?: Bottleneck;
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
  /** The number of stuck states that are not final, and no deadlocks only because of a bound or budget; absent if 0. */
  readonly excused?: number;
  /** Set if it is not known whether every state can reach a final state; see engine/stuck/stuck-rule.ts. */
  readonly mayBeStuck?: true;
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
  /** Present for a TypeScript spec on Spark. */
  readonly shortAudit?: ShortAudit;
  /** Present for a search on Spark. */
  readonly spark?: SparkRun;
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
    /** Set if the last attempt was a search by paths. `sets` then counts its cases. */
    readonly paths?: PathCounts;
    /** Set if a search of sets has stopped at a limit, after a search by paths had given way to it. */
    readonly earlierPaths?: PathCounts;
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
  /** The errors that have cut the file of `tlc -dump` short. */
  readonly unwritten?: readonly string[];
  /** Set after a depth-first search. Traces, `depth` and `levels` then follow its paths, which need not be shortest. */
  readonly isDepthFirst?: true;
  /** Why the SYMMETRY of a spec in TLA+ was not applied; left out if it was. */
  readonly symmetryOff?: FrontEndRemark;
  /** The variables that were split; left out if none. */
  readonly splitVariables?: readonly string[];
  /** Set if this search is a retry without splitting: the failure of the earlier search with split variables. */
  readonly whyWhole?: SearchFailure;
  /** Likely typos and omissions, judged by the values that occurred; see src/engine/evaluation/spec-warnings.ts. */
  readonly specWarnings: readonly (FrontEndRemark & {
    readonly kind: "field" | "unreceived" | "unsent" | "outside";
  })[];
  /** For each action that was never enabled: the reason, as the end of a sentence. Absent if not known. */
  readonly whyNever?: Readonly<Record<string, string>>;
  /** In the result of a finished check, this covers the whole command. `searchSeconds` then has the time of the search. */
  readonly seconds: number;
  readonly searchSeconds?: number;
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
    readonly undecided?: readonly {
      readonly property: string;
      readonly bounds: readonly string[];
      /** The steps to a state in which the property waits, and such a bound refuses a fair action. A large search may lack them. */
      readonly steps?: readonly string[];
      /** The state after these steps. */
      readonly state?: ItfState;
    }[];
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
  readonly findings?: readonly LibraryFinding[];
  /** The entries of `--known` that cover no finding; absent if none. */
  readonly unmatchedKnown?: readonly string[];
  /** Set if the search skipped states. A trace may then not be the shortest. */
  readonly sampled?: Sample;
  /** Set if `--simulate` did not search the whole model. */
  readonly simulation?: WalkCoverage & {
    /** With violations: the value for `--repeat`, and how much of each budget the traces spend. */
    readonly repeat?: string;
    readonly spent?: Readonly<Record<string, number>>;
    /** The lowest parameters that show the violation, and the command that searches with them. */
    readonly exhaustive?: RepairCheckSearch;
    /** Only in reports of 0.10.0 and earlier: the exhaustive searches of `--vary`. */
    readonly neighbours?: readonly SearchedNeighbour[];
    /** Set if a trace keeps the messages that `m.ignore` drops. */
    readonly keepsIgnored?: true;
    /** Set if `--repeat` was given, but led to no violation. */
    readonly isNotRepeated?: true;
    /** A failure of a walk, if the run ended before a search had confirmed it. */
    readonly unconfirmed?: string;
  };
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
  /** Set if these sets are the cases of the search by paths. */
  readonly countsCases?: true;
  /** In that search, no behaviour with at most this many steps that spend a budget has a violation. */
  readonly completeSpends?: number;
  /** Temporal properties are being decided, on all states or on the first levels. */
  readonly isDeciding?: boolean;
  /** Set while a resumed search reads its checkpoint. The counts and the depth are incomplete until then. */
  readonly isRestoring?: true;
  /** Set while the states of a library's nodes are audited. */
  readonly audited?: { readonly done: number; readonly count: number };
  /** Set while `--simulate` takes random walks, which store no states. */
  readonly walks?: WalkCoverage;
  /** Set while a walk on a library is shrunk to learn whether this failure has a new cause. */
  readonly shrinking?: string;
  readonly found?: FoundFailure;
  /** Set in a large search: how to make it smaller. */
  readonly advice?: string;
  /** Set in a check of several sizes: "main size", or the values of another one, as in `requests=2`. */
  readonly row?: string;
  /** Names the variables that keep growing in a long search, or says why a reduced search is slow; may be empty. */
  readonly growing: string;
}

/** The properties that prevent `m.rounds`, or the learning of an `m.ignore`. A check can leave out all of them. */
export interface Obstacles {
  readonly reduction: "rounds" | "learning";
  readonly properties: readonly string[];
}

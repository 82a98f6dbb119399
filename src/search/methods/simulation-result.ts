/** The parts of a result that only a simulation has, as plain data. */
import type { Violation } from "../../engine/step/trace.ts";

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
  /** Set if the bug finder has run. Its walks are not among `walks`. */
  readonly finder?: FinderCoverage;
  /** In TLA+: the actions whose inner actions walks cannot count, so that `neverTaken` may lack some of those. */
  readonly undivided?: readonly string[];
  /** With `--vary`: the values that each varied parameter had. */
  readonly varied?: Readonly<Record<string, readonly (number | boolean | string)[]>>;
  /** With `--vary`: the sizes that were the same in all walks. */
  readonly fixed?: FixedSizes;
  /** With `--vary`: the parameters that were varied like a number of nodes, with their given values. */
  readonly givenSizes?: Readonly<Record<string, number>>;
}

export type FinderMethod = "delays" | "paced-walks";

/** The work of the bug finder: its searches with few delays, and its paced walks. */
export interface FinderCoverage {
  readonly walks: number;
  readonly steps: number;
  /** The states that the searches have stored. Several searches may have stored the same state. */
  readonly states: number;
  readonly undelayed: readonly UndelayedCoverage[];
  /** Set if the finder has found a failure. The counts then lack the batch that has found it. */
  readonly foundBy?: FinderMethod;
}

/** The runs that a search has followed in which each message arrives once, before the next local step, and in one fixed order. */
export interface UndelayedCoverage {
  /** The number of members of the largest set of ids that receives messages. */
  readonly nodes: number;
  /** The searched model: its sets of ids with their numbers of members. Absent in reports of 0.9.0. */
  readonly idSets?: Readonly<Record<string, number>>;
  /** The searched model: the values of all its parameters. Absent in reports of 0.9.0. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>;
  /** The actions whose steps spend a budget, use a bound, or are faults. */
  readonly events: readonly string[];
  /** For each of `events`: the runs have up to this many such steps. Absent in reports of 0.9.0. */
  readonly stepsUpTo?: Readonly<Record<string, number>>;
  /** Set if the search has not ended: it has followed the runs of that model with at most this many such steps of each action. */
  readonly eachUpTo?: number;
  /** Set if the search has ended: the values of all its parameters. */
  readonly endedWith?: Readonly<Record<string, number | boolean | string>>;
}

/** The failures of a library that have one cause. */
export interface LibraryFinding {
  readonly name: string;
  /** Set if `--known` covers `name`, but the finding is new all the same: the name of the failure that is not covered. */
  readonly newName?: string;
  /** Set if the shrinking of `violation` was cut short. */
  readonly isHalfShrunk?: true;
  /** Only a new finding fails the run. A warning is a mistake that has led to no violation. */
  readonly status: "new" | "known" | "warning";
  /** The names that `--known` must cover: the finding's own, and those of the violations that follow its violation. */
  readonly names: readonly string[];
  readonly violation: Violation;
  /** The traces of the other violations that have this cause, without warnings. */
  readonly others: readonly Violation[];
  /** The command that repeats `violation`. */
  readonly command: string;
  /** The time from the start of the simulation until it confirmed a violation with this cause, or else the warning. */
  readonly seconds: number;
}

export interface SearchedNeighbour {
  readonly parameter: string;
  readonly value: number;
  /** Set if the neighbour has fewer faults: its other changed parameters. */
  readonly others?: Readonly<Record<string, number>>;
  /** "failed": the search found a violation or an error. The other values besides "complete" say what stopped it. */
  readonly outcome: "complete" | "failed" | "states" | "depth" | "seconds" | "memory" | "interrupt";
  /** Set if `--reduce` has searched it. That checks no deadlock, and `states` may count sets of states. */
  readonly isReduced?: true;
  /** The distinct states and the depth that the search has reached. */
  readonly states: number;
  readonly depth: number;
}

/** Why a fair run has no result: the spec fails or is slow beyond its bounds, or the run's sweeps are too large. */
export type ProgressObstacle = "error" | "slow" | "large";

export interface UnfinishedRuns {
  readonly property: string;
  readonly obstacle: ProgressObstacle;
  readonly runs: number;
}

/** The sizes that `--vary` has left as they were given. */
export interface FixedSizes {
  /** The integer parameters with their values, except faults and those of a module that is off. */
  readonly parameters: Readonly<Record<string, number>>;
  /** The sets of ids, with their numbers of members. */
  readonly idSets: Readonly<Record<string, number>>;
  /** The budgets and bounds that none of `parameters` sets, with their limits, except faults. Absent if there are none. */
  readonly limits?: Readonly<Record<string, number>>;
}

// This type extends no other, because the generator of docs/schemas would make inherited fields required.
/** The exhaustive search with which a user checks a repair. */
export interface RepairCheckSearch {
  /** The lowest parameters of budgets and bounds that the traces allow. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The spent budgets that depend on no parameter. */
  readonly fixedBudgets: readonly string[];
  readonly command: string;
}

/** The result of lowering a failure's parameters. */
export type Needed = Omit<RepairCheckSearch, "command">;

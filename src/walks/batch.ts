/** The plain data that the main thread and the workers exchange for one batch of walks. */

import type { ParameterAssignment } from "../search/bounds/declare.ts";
import type { VariedChoice } from "../search/bounds/space.ts";
import type { FinderMethod, FixedSizes } from "../search/methods/simulation-result.ts";
import type { ParameterValue } from "../spec/parameters.ts";
import type { CausedFailure, KnownCauses } from "./causes/traced.ts";
import type { FinderOrder, TrackReport } from "./finder/order.ts";
import type { FairRunTally } from "./progress/answers.ts";

/** A property that an exhaustive search has found to hold with these parameters. */
export interface Holding {
  readonly property: string;
  readonly parameters: ParameterAssignment;
}

/** Returns the properties that are known to hold with these parameters. */
export function holdingWith(holding: readonly Holding[], values: ParameterAssignment): string[] {
  return holding
    .filter(({ parameters }) =>
      Object.keys({ ...parameters, ...values }).every((name) => parameters[name] === values[name]),
    )
    .map(({ property }) => property);
}

/** A progress test that a limit has ended while these properties had overdue goals. */
export interface CutTest {
  readonly walk: number;
  readonly patience: number;
  readonly properties: readonly string[];
  readonly fairSteps: number;
}

/** Bitmaps with a bit for the hash of each value, and of each state of a library, that a walk of any batch has seen. */
export interface SeenHashes {
  readonly values: SharedArrayBuffer;
  readonly states: SharedArrayBuffer;
}

export interface WalkBatch {
  readonly seed: number;
  /** The number of the batch's first walk. A walk depends only on the seed and on its number. */
  readonly firstWalk: number;
  /** The batch ends with the walk that reaches this many states, at most BATCH_STATES_MAX; null for no limit. */
  readonly statesMax: number | null;
  /** The time for shrinking a failure; null if only the shrinker's limit on steps applies. */
  readonly shrinkSecondsMax: number | null;
  /** Whether the batch ends when walks seldom find a new value, which is a sign of a small model. */
  readonly endsIfStale: boolean;
  /** Whether the walks vary the spec's parameters; see varied-models.ts. */
  readonly varies: boolean;
  readonly choice?: VariedChoice;
  /** Whether some of the varied walks have fewer faults; see fewer-faults.ts. */
  readonly dropsFaults?: boolean;
  /** Set to repeat a walk of a release in which no walk had turns; see turns/. */
  readonly omitsTurns?: boolean;
  /** If set, the batch runs the bug finder instead of the numbered walks; see finder/finder.ts. */
  readonly finder?: FinderOrder;
  /** The progress test takes this many times its usual steps, on as many times fewer walks. */
  readonly patience: number;
  /** The names of the failures that are already reported. */
  readonly known: readonly string[];
  /** A stall of one of these properties would be a false alarm. */
  readonly holding: readonly Holding[];
  /** The stalls that a search has refuted once. Their parameters are not lowered, which could turn a real stall into that one. */
  readonly refuted: readonly string[];
  /** Set if the simulation reports each cause separately; see causes/examiner.ts. */
  readonly causes?: KnownCauses;
  /**
   * Set if the batch continues after a failure: the name of its CauseChannel. Its workers and their drivers then stay
   * warm, but a walk also depends on what the other workers have traced so far.
   */
  readonly channel?: string;
  readonly seen: SeenHashes;
  /** An Int32 for each worker: 1 + the number of its running walk, or 0. It is new in each batch. */
  readonly walking: SharedArrayBuffer;
}

/** The workers count a batch's states in 32 bits. */
export const BATCH_STATES_MAX = 2 ** 30;

/** The facts that are the same for all walks of a batch. */
export interface WalkScope {
  /** The parameters that are varied, with their values. */
  readonly varied: Readonly<Record<string, readonly ParameterValue[]>>;
  readonly fixed?: FixedSizes | undefined;
  /** The parameters that are varied like a number of nodes, with their given values. */
  readonly givenSizes?: Readonly<Record<string, number>> | undefined;
  /** In TLA+: the names under which walks count the alternatives inside an action, by the name of that action. */
  readonly alternatives?: ReadonlyMap<string, readonly string[]> | undefined;
  /** In TLA+: the actions and alternatives whose inner actions walks cannot count. */
  readonly undivided?: readonly string[] | undefined;
  /** The invariants and step properties that walks check. In TLA+, these may be the safety parts of temporal formulas. */
  readonly checked: readonly string[];
  /** The rules of a library that only warn. */
  readonly warnings: readonly string[];
  /** The temporal properties that the progress test checks. */
  readonly temporal: readonly string[];
  /** The networks from which walks drop messages by a written `m.ignore` test. */
  readonly dropping: readonly string[];
  /** Whether the model is written in TypeScript, and its nodes exchange messages through a network. */
  readonly suitsFinder?: boolean;
}

/** The work of one worker since its last report. */
export interface WalkReport {
  walks: number;
  steps: number;
  /** The number of walks that ended because they had the greatest length. */
  cutWalks: number;
  /** The number of walks with a failure whose cause was not determined. */
  skippedWalks: number;
  /** Set while the worker shrinks a walk to learn the cause of this failure. */
  shrinking?: string;
  /** The number of values of variables, other than networks, that no earlier walk has seen. */
  newValues: number;
  /** On a library: a lower bound for the number of states that no earlier walk has seen. Otherwise 0. */
  newStates: number;
  /** The number of walks on which the progress test had a result, and the steps of all its fair runs. */
  progressTests: number;
  fairSteps: number;
  readonly answers: FairRunTally;
  cutTests: CutTest[];
  /** The number of steps of each action. */
  readonly taken: Map<string, number>;
  readonly reached: Set<string>;
  /** Set in a worker's first report. */
  scope?: WalkScope;
  /** Only the bug finder sets this, and leaves the counts at 0. */
  track?: TrackReport;
  /** It replaces an earlier candidate of the same walk. */
  candidate?: WalkFailure;
  /** The number of a walk that has ended the batch because its progress test needs more patience. */
  impatientWalk?: number;
}

/** The failure of a walk, which a search has yet to confirm. */
export interface WalkFailure {
  /** The number of the walk or, in the bug finder, the rank of the slice. */
  readonly walk: number;
  /** Set by the bug finder. */
  readonly method?: FinderMethod;
  readonly failure: string;
  /** Null until the worker has converted the path. On a library, that takes driver commands. */
  readonly route: GuidedSearchInput | null;
}

/** The input of a guided search. */
export interface GuidedSearchInput {
  /** The path; see guide.ts. */
  readonly guide: string;
  /** Whether the path keeps the messages that a written `m.ignore` test drops. */
  readonly keepsIgnored: boolean;
  /** Set if the progress test has found the failure. */
  readonly testsProgress?: true;
  /** The parameters whose values differ from the given ones. */
  readonly parameters: ParameterAssignment;
  /** Set if the batch names causes. */
  readonly caused?: CausedFailure;
}

export function emptyReport(): WalkReport {
  return {
    walks: 0,
    steps: 0,
    cutWalks: 0,
    skippedWalks: 0,
    newValues: 0,
    newStates: 0,
    progressTests: 0,
    fairSteps: 0,
    answers: new Map(),
    cutTests: [],
    taken: new Map(),
    reached: new Set(),
  };
}

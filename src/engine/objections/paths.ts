/** The data that a plan keeps between the turns of the search by paths (reduce/paths/turns.ts). */

/** The counts of the search by paths. A case has the behaviours that spend the budgets in the same ways. */
export interface PathCounts {
  /** The cases that are solved, and those that are known but not solved. */
  readonly done: number;
  readonly waiting: number;
  /** The solved cases whose formula a real walk has tested. */
  readonly walked: number;
  /** The vertices of all graphs. `--max-states` limits them. */
  readonly localStates: number;
  /** All behaviours that spend budgets at most this often are searched; -1 if none are. */
  readonly completeSpends: number;
}

export interface PathsProgress {
  /** The results of the solved cases, so that the next turn can continue. Only the search reads them. */
  readonly solved: readonly object[];
  readonly counts: PathCounts;
}

export interface PathsTurn {
  /** The search of sets may give way when it has this many sets; null for never. */
  readonly setsMin: number | null;
  /** The work that the search by paths may do in all its turns so far. */
  readonly workMax: number;
  /** The work that it has cost to give way so often: that of the repeated sets, and of starting the attempts. */
  readonly lostWork: number;
}

export interface PlanOfPaths extends PathsTurn {
  /** False after the objection "asymmetric-instance". The search of sets keeps its symmetry. */
  readonly allowsSymmetry: boolean;
  readonly solved: PathsProgress["solved"];
  /** Null until the search by paths has solved or refused a case. */
  readonly counts: PathCounts | null;
  /** Set after the objection "unfit-paths". */
  readonly advice?: string;
}

/** A search of sets below this size ends within a second or two. */
const FIRST_SETS_MIN = 5000;

/** `isAsked`: the plan begins with the method "paths", which then has no limit on its work. Only tests make such a plan. */
export function firstPlanOfPaths(isAsked: boolean): PlanOfPaths {
  return {
    setsMin: FIRST_SETS_MIN,
    workMax: isAsked ? Number.POSITIVE_INFINITY : 0,
    lostWork: 0,
    allowsSymmetry: true,
    solved: [],
    counts: null,
  };
}

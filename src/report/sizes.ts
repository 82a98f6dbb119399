/** The rows of a check that has searched several sizes of its model. Each row claims only what its own search has shown. */
import type { AppliedFault } from "../search/result.ts";
import type { Doubt } from "./doubts.ts";

/** The results of one complete search. */
export interface RowChecks {
  /** The properties that hold, and the goals that are reached. */
  readonly holding: readonly string[];
  readonly reached: readonly string[];
  /** Whether deadlocks were checked. */
  readonly deadlocks: boolean;
  /** The faults that were on. Without a budget, they have the names of their actions. */
  readonly faults: readonly string[];
  /** The nodes, networks and variables that each of those faults affects. */
  readonly faultScopes: readonly AppliedFault[];
  /** Whether a state at a bound may be a deadlock all the same. */
  readonly mayHideDeadlock: boolean;
  /** The unchecked claims of the spec on which the row rests. */
  readonly assumed: readonly string[];
  /** Whether a bound has cut off some behaviours. */
  readonly isBounded: boolean;
}

/** One search of one size. */
export interface SizeRow {
  /**
   * Why the size was searched. `main`: the command asks for it. `declared`: it is in the spec's `checks`. `fault`: the spec
   * implies that fault. `larger`: the main size holds. `smaller`, `reduced`, `bug-finder`: the main size is large. `omitted`:
   * another row checks no deadlock or temporal property. `progress`: a temporal property is undecided.
   */
  readonly role:
    | "main"
    | "declared"
    | "fault"
    | "larger"
    | "smaller"
    | "reduced"
    | "bug-finder"
    | "omitted"
    | "progress";
  /** The name of the entry in `checks`, or of the implied fault. */
  readonly name?: string;
  /** The values of all parameters. A skipped row may lack those that have their defaults. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The sizes of its sets of ids, as in `node ids`, its bounds and its faults. Absent for a skipped row. */
  readonly limits?: Readonly<Record<string, number | "any">>;
  /** Such as `nodes=3, restart=1`: the number of nodes, and the values that neither the command nor a default gives. */
  readonly label: string;
  /** `holds` means within the row's bounds, and without the properties of `notChecked`. */
  readonly outcome:
    | ("holds" | "violated" | "deadlock" | "no-progress" | "failed" | "unreached")
    | ("undecided" | "unfinished" | "nothing-found" | "skipped");
  /** Why the row was skipped. */
  readonly because?: string;
  /** What the search has stored. A simulation counts its steps. Absent for a skipped row. */
  readonly size?: { readonly count: number; readonly unit: "state" | "set" | "case" | "step" };
  /** Set if a limit on its states or work has ended the search. */
  readonly reachedLimit?: true;
  /** The faults that dscheck has switched on together, in a smaller size or for the bug finder. A failed row has those of its trace. */
  readonly impliedFaults?: readonly string[];
  /** Set if the row covers only the behaviours in which at most this many steps spend a budget. It has no command. */
  readonly spendsMax?: number;
  /** Set for a skipped size of a check of `ci` that has fallen back. */
  readonly isLost?: true;
  /** What the search has left out. Absent for a skipped row. */
  readonly notChecked?: { readonly properties: readonly string[]; readonly deadlocks: boolean };
  /** Set if the whole size holds. */
  readonly checks?: RowChecks;
  /** The checks of a row that holds, such as "safety only"; absent if it has all checks. */
  readonly scope?: string;
  /** The command that searches only this size. Absent for a skipped row. */
  readonly command?: string;
  /** Set for the row that the rest of the report describes. */
  readonly isReported?: true;
}

export interface SizeTable {
  readonly rows: readonly SizeRow[];
  /** The ids of the doubts of the reported row that another row has removed, such as an action that runs only there. */
  readonly settled: readonly string[];
  /** The open doubts of the other rows, and one for each class of properties that no row has checked. */
  readonly doubts: readonly Doubt[];
  /** If the main size may be out of reach: the code that rules out a faster method. */
  readonly obstacle?: string;
}

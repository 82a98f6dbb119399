/** The result of `--max-nodes`, and of `diff` with a known trace. Both check a bug and its repair in the same models. */

import { isPassing } from "../../../report/conclusion.ts";
import type { DoubtFields } from "../../../report/doubts.ts";
import type { ReportedError } from "../../../report/formats/json.ts";
import type { Verdict } from "../../../search/result.ts";

/**
 * A kind of search: the ordinary one, `--reduce`, that of any number of rounds, `--simulate`, or the steps of an earlier
 * trace. The last two can refute a repair, but never confirm one.
 */
export type RepairSearch = "ordinary" | "reduced" | "any-rounds" | "walks" | "trace";

/** One check of the bug or the repair. */
export interface RepairCheck {
  /** The verdict of the check. */
  readonly verdict: Verdict;
  /** Set if the verdict is "stopped" only because the bounds leave a temporal property undecided. */
  readonly isUndecided?: true;
  /** The first failure, or null. */
  readonly failure: {
    /** The property, the action of an assertion or error, or "deadlock". */
    readonly name: string;
    /** The length of the trace. Only the ordinary search finds a shortest one. */
    readonly steps: number;
  } | null;
  /** The goals that no state reaches; absent unless the verdict is "unreached". */
  readonly unreached?: readonly string[];
  /** The search that gave the verdict; absent in the reports of 0.7.0. */
  readonly search?: RepairSearch;
  /** A search that ran first, but stopped or refused the model; absent if there was none. */
  readonly earlierSearch?: RepairSearch;
  /** Whether `--reduce` applied, which checks no deadlock and no temporal property. */
  readonly isReduced: boolean;
  /** The entries of the spec's `checks` that have no verdict, because a method refuses them or they are too large. */
  readonly lost?: readonly string[];
  /** The unchecked claims on which a pass depends. */
  readonly assumed: readonly string[];
  /** The command that repeats the check; null for a version from git. */
  readonly command: string | null;
}

/** One model: a size, and values for the budgets. */
export interface RepairRow {
  /** The value of `sizeParameter`. */
  readonly size: number;
  /** The budgets that are higher than the given ones, with their values. */
  readonly raised: Readonly<Record<string, number>>;
  /** The budgets and the numbers of other ids that are lower than the given ones, with their values; absent if there are none. */
  readonly lowered?: Readonly<Record<string, number>>;
  /** Set if the verdict needs no evidence for this size, as for the model of a known trace. A failure here still matters. */
  readonly isOptional?: true;
  /** The check of the bug. */
  readonly bug: RepairCheck;
  /** The check of the repair; null if the bug did not fail. */
  readonly repair: RepairCheck | null;
  /** Why a pass of the repair is, or would be, no evidence, although the bug failed; else null. */
  readonly doubt: string | null;
  /** The actions of the bug's trace that the repair never enables; absent if there are none, or if the repair did not pass. */
  readonly disabledActions?: readonly string[];
  /** The properties, constraints and final states that read a parameter in which the versions differ; absent if there are none. */
  readonly switchedChecks?: readonly string[];
  /** Set if short searches have found the bug's failure in no mutant of the repair. The check may then be unable to fail. */
  readonly hasNoFailingMutant?: true;
  /** The checks that the repair's pass does not cover; absent if the repair did not pass. */
  readonly notChecked?: {
    /** The properties of either version that no full search has checked in the repair. */
    readonly properties: readonly string[];
    /** Whether no full search has checked deadlocks. */
    readonly deadlocks: boolean;
  };
  /** Why a failure of the repair is no evidence against it; absent if it is, or if the repair did not fail. */
  readonly unrelated?: string;
  /** The first step of the bug's trace that differs in the repair. At most one row has it. */
  readonly cause?: RepairCause;
}

/** A step of the bug's trace that the repair takes differently, or cannot take. */
export interface RepairCause {
  /** The number of the step. */
  readonly step: number;
  /** Sentences that name the step, and say what each version does in it. */
  readonly story: readonly string[];
  /** The messages and changes of the step in the bug, such as `["server[n1].term", "1 -> 2"]`. */
  readonly effects: readonly (readonly string[])[];
  /** Set if the versions differ in this step only in these histories. */
  readonly histories?: readonly string[];
}

export interface RepairTable {
  /** The parameter that sets the number of nodes. */
  readonly sizeParameter: string;
  /** Set if the spec has no such parameter. `size` is then the size of its largest set of ids, or 1 if it has none. */
  readonly isSizeFixed?: true;
  /** The models, in the order of their checks. */
  readonly rows: readonly RepairRow[];
  /** The sizes that one of the specs does not accept. */
  readonly refusedSizes: readonly number[];
  /** The size at which an interrupt ended the check; absent if there was none. */
  readonly interruptedSize?: number;
}

export interface RepairOutcome {
  /** True if every accepted size is counted; false if the repair has a failure that is not `unrelated`; else null. */
  readonly repaired: boolean | null;
  /** The sizes at which the bug fails and the repair holds. */
  readonly countedSizes: readonly number[];
  /** The other accepted sizes. If a size is counted, this omits the optional rows in which the repair has no failure. */
  readonly uncountedSizes: readonly number[];
}

/** The JSON report of `dscheck diff` with `--max-nodes` or a known trace, and of `dscheck reproduce --max-nodes`. */
export interface RepairReport extends RepairTable, RepairOutcome, DoubtFields {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** While this is 1, fields may be added, but never change. */
  readonly schemaVersion: number;
  /** Identifies this kind of report. */
  readonly kind: "diff-repair";
  /** An interrupt, the failure because of a doubt, or null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

/** The values of `unrelated` for a repair that may fail only because dscheck has lowered the model. */
export const OF_LOWERING = {
  goal: "a goal may need the given model",
  progress: "the same steps do not fail with the given budgets",
  nodes: "a correct protocol may fail with so few nodes",
};

/** The value of `unrelated` for a goal that the bug may or may not reach. */
export const GOAL_UNKNOWN = "the search of the bug for that goal has stopped";

export function isCounted({ repair, doubt }: RepairRow): boolean {
  if (repair === null || repair.search === "walks" || repair.search === "trace") return false;
  return isPassing(repair.verdict) && doubt === null;
}

export function refutesRepair({ repair, unrelated }: RepairRow): boolean {
  return (
    unrelated === undefined && repair !== null && !isPassing(repair.verdict) && repair.verdict !== "stopped"
  );
}

export function sizesOf(rows: readonly RepairRow[]): number[] {
  return [...new Set(rows.map(({ size }) => size))].sort((a, b) => a - b);
}

/** A lack of progress is due to the lowered budgets only if a search that would find it has passed in another model. */
function isExplained({ unrelated, size }: RepairRow, rows: readonly RepairRow[]): boolean {
  return (
    unrelated === OF_LOWERING.progress &&
    rows.some((row) => isCounted(row) && row.size >= size && row.repair!.search === "ordinary")
  );
}

export function repairOutcome({ rows, interruptedSize }: RepairTable): RepairOutcome {
  // A failure that is not counted may still be the bug, so no other model of its size makes up for it.
  const failingSizes = sizesOf(rows.filter((row) => row.repair?.failure != null && !isExplained(row, rows)));
  const countedSizes = sizesOf(rows.filter(isCounted)).filter((size) => !failingSizes.includes(size));
  const needed = rows.filter(
    ({ isOptional, size }) => !isOptional || failingSizes.includes(size) || countedSizes.length === 0,
  );
  const uncountedSizes = sizesOf(needed).filter((size) => !countedSizes.includes(size));
  const isShown = countedSizes.length > 0 && uncountedSizes.length === 0 && interruptedSize === undefined;
  return { repaired: rows.some(refutesRepair) ? false : isShown || null, countedSizes, uncountedSizes };
}

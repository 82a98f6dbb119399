/** The result of `--max-nodes`, which checks a bug and its repair in the same models. */

import { isPassing } from "../../report/conclusion.ts";
import type { ReportedError } from "../../report/formats/json.ts";
import type { NoteFields } from "../../report/notes.ts";
import type { Verdict } from "../../search/result.ts";

/**
 * A kind of search: the ordinary one, `--reduce`, that of any number of rounds, `--simulate`, or the steps of an earlier
 * trace. The last two can refute a repair, but never confirm one.
 */
export type RepairSearch = "ordinary" | "reduced" | "any-rounds" | "walks" | "trace";

/** One check of the bug or the repair. */
export interface RepairCheck {
  /** The verdict of the check. */
  readonly verdict: Verdict;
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
  /** The number of states in which only a fault is possible, and which may be deadlocks; absent if 0. */
  readonly waitingForFaults?: number;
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
  /** The check of the bug. */
  readonly bug: RepairCheck;
  /** The check of the repair; null if the bug did not fail. */
  readonly repair: RepairCheck | null;
  /** Why a pass of the repair is no evidence, although the bug failed; else null. */
  readonly doubt: string | null;
  /** The actions of the bug's trace that the repair never enables; absent if there are none, or if the repair did not pass. */
  readonly disabledActions?: readonly string[];
  /** The properties, constraints and final states that read a parameter in which the versions differ; absent if there are none. */
  readonly switchedChecks?: readonly string[];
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
}

export interface RepairTable {
  /** The parameter that sets the number of nodes. */
  readonly sizeParameter: string;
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
  /** The other accepted sizes. */
  readonly uncountedSizes: readonly number[];
}

/** The JSON report of `dscheck diff --max-nodes` and `dscheck reproduce --max-nodes`. */
export interface RepairReport extends RepairTable, RepairOutcome, NoteFields {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** While this is 1, fields may be added, but never change. */
  readonly schemaVersion: number;
  /** Identifies this kind of report. */
  readonly kind: "diff-repair";
  /** An interrupt, the failure under `--strict`, or null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

export function isCounted({ repair, doubt }: RepairRow): boolean {
  return repair !== null && isPassing(repair.verdict) && doubt === null;
}

export function refutesRepair({ repair, unrelated }: RepairRow): boolean {
  return (
    unrelated === undefined && repair !== null && !isPassing(repair.verdict) && repair.verdict !== "stopped"
  );
}

export function repairOutcome({ rows, interruptedSize }: RepairTable): RepairOutcome {
  const countedSizes = rows.filter(isCounted).map(({ size }) => size);
  const uncountedSizes = [...new Set(rows.map(({ size }) => size))].filter(
    (size) => !countedSizes.includes(size),
  );
  const isShown = countedSizes.length > 0 && uncountedSizes.length === 0 && interruptedSize === undefined;
  return { repaired: rows.some(refutesRepair) ? false : isShown || null, countedSizes, uncountedSizes };
}

/** A row is one search of one size of the model. This file has the facts that the scheduler reads from a result. */

import { conclusionOf, judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { SearchResult } from "../../search/result.ts";
import { isAny } from "../../spec/faults/amounts.ts";
import type { FailureProgress } from "../attempts/failure-progress.ts";
import type { LastSearch } from "../attempts/reach-verdict.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";

export interface PlannedRow extends Pick<SizeRow, "role" | "name" | "impliedFaults"> {
  readonly options: CheckedOptions;
  /** The limit on its work (search/work.ts). Such a row has one worker. */
  readonly workMax?: number;
  /** Set if the row only looks for a counterexample. Nothing else of its result counts. */
  readonly claimsNothing?: boolean;
  /** Set if the row replaces the search of a size, but checks less. */
  readonly standsFor?: SizedCheck;
  /** Set if a search by paths gets a listed row for each number of spends from `from` to before `end`. */
  readonly steps?: { readonly from: number; readonly end: number };
  /** An undecided row whose place this one takes. */
  readonly decides?: SearchedRow;
}

/** A model, and what to check in it. */
export interface SizedCheck {
  readonly run: RunInfo;
  readonly options: CheckedOptions;
}

export interface SearchedRow extends PlannedRow {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly last: LastSearch;
  readonly progress: FailureProgress;
  /** The work of all its attempts. */
  readonly work: number;
  /** Set if the count of the result depends on the moment at which the search was ended. */
  readonly listedStates?: number | undefined;
}

export interface SkippedRow
  extends Pick<SizeRow, "role" | "name" | "isLost">,
    Pick<RunInfo, "parameters" | "atDefault"> {
  readonly because: string;
  /** Set if the spec does not accept the values. */
  readonly isRefusedBySpec?: true;
}

export type EndedRow = SearchedRow | SkippedRow;

export function hasAnyRounds(parameters: readonly GivenParameter[]): boolean {
  return parameters.some(({ by, value }) => by !== "faults" && isAny(value));
}

export function valuesOf(parameters: readonly GivenParameter[]): ParameterAssignment {
  return Object.fromEntries(parameters.map(({ name, value }) => [name, value]));
}

/** Returns a row whose result does not count. */
export function skippedRow(
  { role, name, run: { parameters, atDefault = [] } }: SearchedRow,
  because: string,
): SkippedRow {
  return { role, ...(name !== undefined && { name }), parameters, atDefault, because };
}

export function isSearched(row: EndedRow): row is SearchedRow {
  return "result" in row;
}

/** Whether the command has no verdict without this row's. */
export function isRequired({ role, claimsNothing }: Pick<PlannedRow, "role" | "claimsNothing">): boolean {
  return role === "main" || role === "reduced" || (role === "declared" && !claimsNothing);
}

/** Whether the row has a replayed counterexample. A spec that breaks a rule may cause false ones. */
export function hasFinding(row: EndedRow): boolean {
  return isSearched(row) && row.result.violations.length > 0 && row.result.failure === null;
}

/** Whether the search has explored its whole model, and no property has failed. A goal may be unreached. */
export function holds(row: EndedRow): boolean {
  return isSearched(row) && judgementOf(row.result).isComplete;
}

export function stopOf(row: EndedRow): NonNullable<SearchResult["stopped"]>["by"] | undefined {
  return isSearched(row) && judgementOf(row.result).verdict === "stopped"
    ? row.result.stopped?.by
    : undefined;
}

/** Whether the row ends the command: it has a counterexample, or an error. */
export function hasFailed(row: EndedRow): boolean {
  return isSearched(row) && (row.result.violations.length > 0 || row.result.failure !== null);
}

/** Whether a row has the same flags and choices as another. Other values select another protocol. */
export function isSameProtocol({ run }: SearchedRow, other: SearchedRow): boolean {
  return differsOnlyInSize(run.parameters, other.run.parameters);
}

/** "any" may also be the name of a choice, so it counts as a size only beside a number. A missing fault is 0. */
export function differsOnlyInSize(values: ParameterAssignment, others: ParameterAssignment): boolean {
  return Object.entries(values).every(
    ([name, value]) =>
      value === others[name] || [value, others[name] ?? 0].some((one) => typeof one === "number"),
  );
}

/** Returns the refusal or the limit in counts that has ended a search; null if it has found something wrong, or has another end. */
export function whyOutOfReach({ run, result }: Pick<SearchedRow, "run" | "result">): string | null {
  const { violations, unconfirmed, attempts = [], failure, stopped } = result;
  if (violations.length > 0 || unconfirmed !== undefined) return null;
  const isRefused = attempts.at(-1)?.objection !== undefined && run.unlimitedRounds !== undefined;
  if (failure !== null) return isRefused ? failure.message : null;
  return stopped?.by === "states" ? stopped.message : null;
}

/** The exit code cannot tell a refusal from an impure spec, but the attempts can. */
export function specErrorOf({ attempts }: SearchResult): string | undefined {
  return attempts?.find((one) => one.specError !== undefined)?.specError;
}

/** Returns the number of states or sets. */
export function countOf({ result }: SearchedRow): number {
  return result.reduce?.sets?.stored ?? result.states.distinct;
}

/** Returns the faults that are on. */
export function faultsOf({ run, result }: SearchedRow): string[] {
  return Object.keys(conclusionOf(run, result).faults);
}

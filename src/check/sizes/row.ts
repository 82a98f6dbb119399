/** A row is one search of one size of the model. This file has the facts that the scheduler reads from a result. */

import { judgementOf } from "../../report/conclusion.ts";
import { isTemporal } from "../../report/lasso.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { SearchResult } from "../../search/result.ts";
import { isNameList } from "../../spec/selection.ts";
import type { FailureProgress } from "../attempts/failure-progress.ts";
import type { LastSearch } from "../attempts/reach-verdict.ts";
import { withValues } from "../options/changes.ts";
import { decisive } from "../options/check-words.ts";
import { allowingReduce } from "../options/implied-reduce.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { type CheckedOptions, checkOptions } from "../options/options.ts";

export interface PlannedRow extends Pick<SizeRow, "role" | "name"> {
  readonly options: CheckedOptions;
  /** The limit on its work (search/work.ts). Such a row has one worker. */
  readonly workMax?: number;
  /** Set if the row replaces the search of a size, but checks less. */
  readonly standsFor?: SizedCheck;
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
}

export interface SkippedRow
  extends Pick<SizeRow, "role" | "name">,
    Pick<RunInfo, "parameters" | "atDefault"> {
  readonly because: string;
  /** Set if the search has not begun, because the spec does not accept the values. */
  readonly isRefusedBySpec?: true;
  /** Set if the command has stopped before this required row. It then cannot pass. */
  readonly isNotBegun?: true;
}

export type EndedRow = SearchedRow | SkippedRow;

export function valuesOf(parameters: readonly GivenParameter[]): ParameterAssignment {
  return Object.fromEntries(parameters.map(({ name, value }) => [name, value]));
}

/** Returns a row whose result does not count. */
export function skippedRow(
  { role, run: { parameters, atDefault = [] } }: SearchedRow,
  because: string,
): SkippedRow {
  return { role, parameters, atDefault, because };
}

export function isSearched(row: EndedRow): row is SearchedRow {
  return "result" in row;
}

/** Whether the command has no verdict without this row's. */
export function isRequired({ role }: Pick<PlannedRow, "role">): boolean {
  return role === "main" || role === "declared" || role === "reduced";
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

/** Returns the options of another size. It shares the files, the resources and the output of the command. */
export function optionsOfRow(
  asked: CheckedOptions,
  given: CheckedOptions["given"],
  parameters: readonly GivenParameter[],
): CheckedOptions {
  const { caller, files, texts, holding, printsText, skipsLowering, sizes, search } = asked;
  const { maxSeconds, maxStates } = given;
  const options = checkOptions({ ...decisive(given), maxSeconds, maxStates }, caller);
  const { workers, others, memoryBytesMax } = search;
  return allowingReduce({
    ...options,
    ...{ parameters, files, hasOtherParameters: true, sizes: sizes! },
    ...(texts && { texts }),
    ...(holding !== undefined && { holding }),
    ...(printsText && { printsText }),
    ...(skipsLowering && { skipsLowering }),
    search: { ...options.search, workers, ...(others && { others }), memoryBytesMax },
  });
}

/** Returns the options of a size with other values. `faults` names those of them that are faults. */
export function resized(
  { options }: SizedCheck,
  given: CheckedOptions["given"],
  values: ParameterAssignment,
  faults: readonly string[] = [],
): CheckedOptions {
  const parameters = Object.entries(values).reduce(
    (before, [name, value]) =>
      withValues(before, { [name]: value }, faults.includes(name) ? "faults" : "set"),
    options.parameters,
  );
  return optionsOfRow(options, given, parameters);
}

/** Returns the selected properties that are temporal, or the others. */
export function selectedNames({ run, options }: SizedCheck, areTemporal: boolean): string[] {
  const selection = options.search.properties;
  const isSelected = (name: string): boolean =>
    isNameList(selection) ? selection.includes(name) : !run.selected?.leftOut?.includes(name);
  return run.declared.properties.flatMap(({ name, kind }) =>
    isSelected(name) && isTemporal(kind) === areTemporal ? name : [],
  );
}

/** Whether the check of a size has an invariant, a step property or an assertion. */
export function hasSafety(size: SizedCheck): boolean {
  const goals = size.run.declared.properties
    .filter(({ kind }) => kind === "reachable")
    .map(({ name }) => name);
  const hasOnlyAssertions = size.run.hasAssertions === true && size.run.selected === null;
  return hasOnlyAssertions || selectedNames(size, false).some((name) => !goals.includes(name));
}

/** Returns the options of a size without its limits, its deadlock check and its temporal properties. */
export function onlySafety(size: SizedCheck): CheckedOptions["given"] {
  const { only, properties, skipProperties, ...given } = decisive(size.options.given);
  const hasTemporal = selectedNames(size, true).length > 0;
  if (properties !== undefined || (only !== undefined && hasTemporal))
    return { ...given, deadlock: false, properties: selectedNames(size, false) };
  const isNeeded = only !== undefined || size.run.declared.properties.some(({ kind }) => isTemporal(kind));
  return { ...given, deadlock: false, skipProperties, only: isNeeded ? (only ?? "safety") : undefined };
}

/** Converts a row into the data that reports show. */

import { listed } from "../../base/text/layout.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { storedOf } from "../../report/counts.ts";
import { checksOf } from "../../report/coverage.ts";
import { isTemporal } from "../../report/lasso.ts";
import { limitsIn } from "../../report/limits.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type EndedRow, hasFailed, isSearched, type PlannedRow, type SearchedRow, stopOf } from "./row.ts";

/** A row names at most this many properties. */
const NAMES_MAX = 2;

/** `--only safety` checks deadlocks too. */
const WITHOUT_DEADLOCKS = "safety; deadlocks unchecked";

/** Another of the `rows` may declare more temporal properties, or reach further bounds. */
export function listedRow(row: EndedRow, asked: CheckedOptions, rows: readonly EndedRow[] = [row]): SizeRow {
  const { role, name } = row;
  const about = { role, ...(name !== undefined && { name }), label: labelOf(row, asked) };
  if (!isSearched(row))
    return {
      ...about,
      parameters: row.parameters,
      outcome: "skipped",
      because: row.because,
      ...(row.isLost && { isLost: true }),
    };
  const { run, result } = row;
  const { properties, deadlocks } = conclusionOf(run, result).notChecked;
  const results = rows.filter(isSearched).map((one) => one.result);
  const outcome = outcomeOf(row);
  const scope = outcome === "holds" ? scopeOf(row, temporalIn(rows)) : null;
  return {
    ...about,
    parameters: run.parameters,
    limits: limitsIn(run, result, results),
    outcome,
    size: sizeOf(row),
    notChecked: { properties, deadlocks },
    ...(outcome === "holds" && { checks: checksOf(run, result) }),
    ...(scope !== null && { scope }),
    ...(stopOf(row) === "states" && { reachedLimit: true }),
    ...(row.impliedFaults?.length && { impliedFaults: row.impliedFaults }),
    command: run.command,
  };
}

/** Returns a row for each number of spends for which a search by paths is complete. It counts all budgets, even a constant one. */
export function listedSteps(
  { role, steps }: PlannedRow,
  run: RunInfo,
  completeSpends: number,
  asked: CheckedOptions,
): SizeRow[] {
  if (steps === undefined) return [];
  const length = Math.max(0, Math.min(steps.end, completeSpends + 1) - steps.from);
  return Array.from({ length }, (_, at) => ({
    role,
    parameters: run.parameters,
    label: valuesInWords(run, asked.parameters),
    outcome: "holds",
    spendsMax: steps.from + at,
    scope: `up to ${steps.from + at} ${listed(run.budgets)} in all; ${WITHOUT_DEADLOCKS}`,
  }));
}

export function completeSpendsOf(row: SearchedRow): number {
  const { paths, earlierPaths } = row.result.reduce ?? {};
  return hasFailed(row) ? -1 : ((paths ?? earlierPaths)?.completeSpends ?? -1);
}

/** A row of another size omits the values that the command gives to all rows. */
export function labelOf(row: EndedRow, asked: CheckedOptions): string {
  const { parameters, atDefault = [] } = isSearched(row) ? row.run : row;
  return valuesInWords({ parameters, atDefault }, row.role === "main" ? [] : asked.parameters);
}

export function valuesInWords(
  { parameters, atDefault = [] }: Pick<RunInfo, "parameters" | "atDefault">,
  common: readonly GivenParameter[],
): string {
  const isShown = (name: string): boolean => {
    const given = common.find((one) => one.name === name);
    if (name === "nodes") return true;
    return given === undefined ? !atDefault.includes(name) : String(given.value) !== String(parameters[name]);
  };
  const shown = Object.keys(parameters).filter(isShown);
  if (shown.length > 0) return shown.map((name) => `${name}=${parameters[name]}`).join(", ");
  return common.length === 0 ? "the defaults" : "the given values";
}

/** Only the main size must reach all its goals by itself. */
function outcomeOf(row: SearchedRow): SizeRow["outcome"] {
  const { role, run, result, claimsNothing } = row;
  const { verdict, kind } = conclusionOf(run, result);
  const hasLooked = [undefined, "states", "bounds"].includes(stopOf(row));
  if (claimsNothing && hasLooked && !hasFailed(row)) return "nothing-found";
  if (verdict === "holds-within" || (verdict === "unreached" && role !== "main")) return "holds";
  if (verdict !== "stopped") return verdict;
  return kind === "undecided" || kind === "nothing-found" ? kind : "unfinished";
}

function sizeOf({ result, steps, listedStates }: SearchedRow): NonNullable<SizeRow["size"]> {
  if (listedStates !== undefined) return { count: listedStates, unit: "state" };
  const { simulation, reduce } = result;
  if (steps !== undefined && reduce?.earlierPaths) return { count: reduce.earlierPaths.done, unit: "case" };
  if (simulation === undefined) return storedOf(result);
  return { count: simulation.steps + (simulation.finder?.steps ?? 0), unit: "step" };
}

function temporalIn(rows: readonly EndedRow[]): string[] {
  const declared = rows.filter(isSearched).flatMap(({ run }) => run.declared.properties);
  return [...new Set(declared.filter(({ kind }) => isTemporal(kind)).map(({ name }) => name))];
}

/** Says what a pass has checked; null if that is everything. A goal makes no claim about all states, so it does not count. */
function scopeOf({ run, result }: SearchedRow, temporal: readonly string[]): string | null {
  const { properties: notChecked } = conclusionOf(run, result).notChecked;
  const declared = run.declared.properties.filter(({ kind }) => kind !== "reachable").map(({ name }) => name);
  const checked = declared.filter((name) => !notChecked.includes(name));
  const omitted = [...new Set([...declared, ...temporal])].filter((name) => !checked.includes(name));
  const butDeadlocks = run.deadlockChecked ? " only" : "; deadlocks unchecked";
  if (omitted.length === 0 && (run.deadlockChecked || temporal.length > 0))
    return run.deadlockChecked ? null : "all but deadlocks";
  const isSame = (names: readonly string[]): boolean =>
    new Set(names).symmetricDifference(new Set(omitted)).size === 0;
  if (isSame(temporal)) return `safety${butDeadlocks}`;
  if (checked.length === 0) return run.deadlockChecked ? "deadlocks only" : "no property";
  if (checked.length === temporal.length && checked.every((name) => temporal.includes(name)))
    return `liveness${butDeadlocks}`;
  if (run.selected?.filter?.only === "guarantees" && run.selected.filter.skipped.length === 0)
    return `guarantees${butDeadlocks}`;
  if (checked.length <= NAMES_MAX) return listed(checked) + butDeadlocks;
  const names = omitted.length > NAMES_MAX ? [`${omitted.length} properties`] : omitted;
  return `all but ${listed([...names, ...(run.deadlockChecked ? [] : ["deadlocks"])])}`;
}

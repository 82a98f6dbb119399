/** Converts a row into the data that reports show. */

import { listed } from "../../base/text/layout.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { storedOf } from "../../report/counts.ts";
import { checksOf } from "../../report/coverage.ts";
import { isTemporal } from "../../report/lasso.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type EndedRow, hasFailed, isSearched, type PlannedRow, type SearchedRow, stopOf } from "./row.ts";

/** A row names at most this many properties. */
const NAMES_MAX = 2;

export function listedRow(row: EndedRow, asked: CheckedOptions): SizeRow {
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
  const outcome = outcomeOf(row);
  const scope = outcome === "holds" ? scopeOf(row, properties) : null;
  return {
    ...about,
    parameters: run.parameters,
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
    scope: `safety only, up to ${steps.from + at} ${listed(run.budgets)} in all`,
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

function sizeOf({ result, steps }: SearchedRow): NonNullable<SizeRow["size"]> {
  const { simulation, reduce } = result;
  if (steps !== undefined && reduce?.earlierPaths) return { count: reduce.earlierPaths.done, unit: "case" };
  if (simulation === undefined) return storedOf(result);
  return { count: simulation.steps + (simulation.finder?.steps ?? 0), unit: "step" };
}

/** Says what a pass has left out. A goal makes no claim about all states, so it does not count. */
function scopeOf({ run }: SearchedRow, notChecked: readonly string[]): string | null {
  const omitted = run.declared.properties.filter(
    (one) => notChecked.includes(one.name) && one.kind !== "reachable",
  );
  const temporal = run.declared.properties.filter(({ kind }) => isTemporal(kind));
  const isSafety = !run.deadlockChecked && temporal.every((one) => omitted.includes(one));
  const others = isSafety ? omitted.filter((one) => !temporal.includes(one)) : omitted;
  if (isSafety && others.length === 0) return "safety only";
  if (isSafety && run.selected?.filter?.only === "guarantees") return "guarantees only";
  const names = others.length > NAMES_MAX ? [`${others.length} properties`] : others.map(({ name }) => name);
  if (isSafety) return `safety only, without ${listed(names)}`;
  const all = [...(run.deadlockChecked ? [] : ["deadlocks"]), ...names];
  return all.length === 0 ? null : `${listed(all)} not checked`;
}

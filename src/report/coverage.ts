/** Joins the coverage of the rows of a check. Only a complete search counts, and each only for its own size. */

import type { SearchResult } from "../search/result.ts";
import { conclusionOf } from "./conclusion.ts";
import type { RunInfo } from "./run-info.ts";
import type { RowChecks, SizeRow } from "./sizes.ts";

export interface RowsCoverage {
  /** The number of sizes that were searched completely, without a failure. The other fields describe only these. */
  readonly sizeCount: number;
  /** The properties that hold in all of them, those that hold in only some, and those that none has decided. */
  readonly properties: {
    readonly inAll: readonly string[];
    readonly inSome: readonly string[];
    readonly inNone: readonly string[];
  };
  /** The goals that some size has reached. */
  readonly reached: readonly string[];
  /** In which sizes deadlocks were checked. */
  readonly deadlocks: "all" | "some" | "none";
  /** The faults that were on in some size, and those that the spec declares or implies, but that were on in none. */
  readonly faults: { readonly on: readonly string[]; readonly neverOn: readonly string[] };
}

/** Returns what one complete search has shown. */
export function checksOf(run: RunInfo, result: SearchResult): RowChecks {
  const { faults, notChecked, bounds } = conclusionOf(run, result);
  const named = (verdict: string): string[] =>
    result.properties.flatMap((one) => (one.verdict === verdict ? one.name : []));
  const budgets = [...new Set([...Object.keys(faults), ...(run.faultsOn ?? [])])];
  const actions = run.declared.actions.filter(
    ({ name, fault }) => fault && result.coverage.actions[name]?.enabled,
  );
  return {
    holding: named("holds"),
    reached: named("reached"),
    deadlocks: !notChecked.deadlocks,
    faults: budgets.length > 0 ? budgets : actions.map(({ name }) => name),
    faultScopes: run.faults ?? [],
    mayHideDeadlock: result.excused !== undefined || result.mayBeStuck === true,
    assumed: [...(run.assumed ?? []), ...(result.assumed ?? [])],
    isBounded: bounds !== null && bounds.length > 0,
  };
}

/** Returns the rows that make a claim about their whole size. */
export function completeRows(rows: readonly SizeRow[]): SizeRow[] {
  return rows.filter(({ outcome, checks }) => outcome === "holds" && checks !== undefined);
}

/** Several methods may have searched one size. */
export function bySize(rows: readonly SizeRow[]): SizeRow[][] {
  const keyOf = ({ parameters }: SizeRow): string => JSON.stringify(Object.entries(parameters).sort());
  return [...Map.groupBy(rows, keyOf).values()];
}

export function coverageOf(run: RunInfo, result: SearchResult): RowsCoverage {
  const own = conclusionOf(run, result).isComplete ? [checksOf(run, result)] : [];
  const all = run.sizes === undefined ? own : completeRows(run.sizes.rows).map(({ checks }) => checks!);
  const inAny = (field: "holding" | "reached" | "faults"): string[] => [
    ...new Set(all.flatMap((one) => one[field])),
  ];
  const [holding, on] = [inAny("holding"), inAny("faults")];
  const isInAll = (name: string): boolean => all.every((one) => one.holding.includes(name));
  const claims = run.declared.properties.filter(({ kind }) => kind !== "reachable").map(({ name }) => name);
  const deadlockCount = all.filter(({ deadlocks }) => deadlocks).length;
  return {
    sizeCount: run.sizes === undefined ? own.length : bySize(completeRows(run.sizes.rows)).length,
    properties: {
      inAll: holding.filter(isInAll),
      inSome: holding.filter((name) => !isInAll(name)),
      inNone: claims.filter((name) => !holding.includes(name)),
    },
    reached: inAny("reached"),
    deadlocks: deadlockCount === 0 ? "none" : deadlockCount === all.length ? "all" : "some",
    faults: { on, neverOn: faultsOffIn(run).filter((name) => !on.includes(name)) },
  };
}

/** Returns the faults that the spec declares or implies, and that are off in this size. */
export function faultsOffIn({ faultsOff = [], impliedFaults = [] }: RunInfo): string[] {
  return [...new Set([...faultsOff, ...impliedFaults])];
}

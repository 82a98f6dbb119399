/** The cells of the table of sizes, for the terminal and the pages. */

import { grouped, plural } from "../../base/text/layout.ts";
import type { SizeRow } from "../sizes.ts";

export interface SizeCells {
  readonly head: string[];
  readonly rows: string[][];
}

const METHODS: Partial<Record<SizeRow["role"], string>> = {
  "bug-finder": "in random runs",
  progress: "in random runs",
};

/** Each parameter that differs has a column. Beyond `columnsMax`, those that the fewest rows change share one, but `nodes` never does. */
export function sizeTable(rows: readonly SizeRow[], columnsMax = Infinity): SizeCells {
  const differing = differingParameters(rows);
  const changeCount = (name: string): number => rows.filter((row) => isUnusual(row, name, rows)).length;
  const rankOf = (name: string): number => (name === "nodes" ? rows.length : changeCount(name));
  const byChanges = differing.toSorted((a, b) => rankOf(b) - rankOf(a));
  const shared = differing.filter((name) => byChanges.indexOf(name) >= columnsMax);
  const own = differing.filter((name) => !shared.includes(name));
  const sharedCell = (row: SizeRow): string =>
    shared.flatMap((name) => (isUnusual(row, name, rows) ? `${name}=${valueIn(row, name)}` : [])).join(" ");
  return {
    head: [...own, ...(shared.length === 0 ? [] : ["also with"]), "states", "checked"],
    rows: rows.map((row) => [
      ...own.map((name) => valueIn(row, name)),
      ...(shared.length === 0 ? [] : [sharedCell(row)]),
      countInWords(row),
      checkedInRow(row) + (row.role === "main" || row.role === "reduced" ? " (main)" : ""),
    ]),
  };
}

/** Returns the parameters and limits that differ. A bound that always has the value of such a parameter adds nothing. */
export function differingParameters(rows: readonly SizeRow[]): string[] {
  const valuesOf = (name: string): string[] =>
    rows.map((row) => valueIn(row, name)).filter((value) => value !== "");
  const differing = (names: readonly string[]): string[] =>
    [...new Set(names)].filter((name) => new Set(valuesOf(name)).size > 1);
  const parameters = differing(rows.flatMap((row) => Object.keys(row.parameters)));
  const isNew = (name: string): boolean =>
    rows.some(({ checks }) => checks?.faults.includes(name) && !parameters.includes(name)) ||
    !parameters.some((other) =>
      rows.every((row) => !row.limits || valueIn(row, name) === valueIn(row, other)),
    );
  return [...parameters, ...differing(rows.flatMap(({ limits = {} }) => Object.keys(limits))).filter(isNew)];
}

/** A standard fault is a parameter only where the row sets it. A skipped row has only the values that it changes. */
export function valueIn({ parameters, outcome, limits }: SizeRow, name: string): string {
  return String(parameters[name] ?? limits?.[name] ?? (outcome === "skipped" ? "" : 0));
}

/** Whether a value differs from that of the main size. */
function isUnusual(row: SizeRow, name: string, rows: readonly SizeRow[]): boolean {
  const main = rows.find(({ role }) => role === "main" || role === "reduced") ?? rows[0];
  return valueIn(row, name) !== "" && valueIn(row, name) !== valueIn(main, name);
}

function countInWords({ size }: SizeRow): string {
  if (size === undefined) return "";
  return size.unit === "state" ? grouped(size.count) : plural(size.count, size.unit);
}

/** Says what a row has checked if it holds, and otherwise how it has ended. */
function checkedInRow({ outcome, scope, role, because, reachedLimit }: SizeRow): string {
  if (outcome === "holds") return scope ?? "everything";
  if (outcome === "skipped") return `skipped: ${because}`;
  if (outcome !== "nothing-found") return outcome.replace("-", " ").toUpperCase();
  return `no bug found${METHODS[role] ? ` ${METHODS[role]}` : reachedLimit ? ", unfinished" : ""}`;
}

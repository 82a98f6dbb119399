/** The cells of the table of sizes, for the terminal and the pages. */

import { grouped, plural } from "../../base/text/layout.ts";
import { areAlike, LIMIT } from "../limits.ts";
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
    shared
      .flatMap((name) => (isUnusual(row, name, rows) ? `${name}=${cellOf(row, name, rows)}` : []))
      .join(" ");
  return {
    head: [...own, ...(shared.length === 0 ? [] : ["also with"]), "states", "checked"],
    rows: rows.map((row) => [
      ...own.map((name) => cellOf(row, name, rows)),
      ...(shared.length === 0 ? [] : [sharedCell(row)]),
      countInWords(row),
      checkedInRow(row) + (row.role === "main" || row.role === "reduced" ? " (main)" : ""),
    ]),
  };
}

/** Returns the parameters and limits that differ. A bound that always has the value of such a parameter adds nothing. */
export function differingParameters(rows: readonly SizeRow[]): string[] {
  const valuesOf = (name: string): string[] => rows.flatMap((row) => cellOf(row, name, rows) || []);
  const differing = (names: readonly string[]): string[] =>
    [...new Set(names)].filter((name) => new Set(valuesOf(name)).size > 1);
  const parameters = differing(rows.flatMap((row) => Object.keys(row.parameters)));
  const isFault = (name: string): boolean => rows.some(({ checks }) => checks?.faults.includes(name));
  const follows = (name: string, parameter: string): boolean =>
    (areAlike(parameter, name) || !isFault(name)) &&
    rows.every((row) => {
      const [limit, value] = [valueIn(row, name), valueIn(row, parameter)];
      return limit === value || limit === "" || (limit === NONE && (value === "0" || value === "any"));
    });
  const limits = differing(limitNames(rows)).filter((name) => !parameters.some((one) => follows(name, one)));
  return [...new Set([...parameters, ...limits])];
}

export function limitNames(rows: readonly SizeRow[]): string[] {
  return [...new Set(rows.flatMap(({ limits = {} }) => Object.keys(limits)))];
}

/** The value of a bound, a set of ids or a fault that a row does not have. */
const NONE = "none";

/** A standard fault is a parameter only where the row sets it. A skipped row has only the values that it changes. */
export function valueIn({ parameters, outcome, limits }: SizeRow, name: string): string {
  const value = parameters[name] ?? limits?.[name] ?? parameters[name.replace(LIMIT, "")];
  return String(value ?? (outcome === "skipped" ? "" : NONE));
}

/** A parameter that a row lacks is a standard fault that is off. */
function cellOf(row: SizeRow, name: string, rows: readonly SizeRow[]): string {
  const value = valueIn(row, name);
  return value === NONE && !(name in row.parameters) && rows.some(({ parameters }) => name in parameters)
    ? "0"
    : value;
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

/** The words for the rows of several sizes. No sentence joins the bounds of two rows. */
import { columns, listed, plural } from "../../base/text/layout.ts";
import type { SearchResult } from "../../search/result.ts";
import { bySize, completeRows, coverageOf } from "../coverage.ts";
import { areAlike, IDS } from "../limits.ts";
import type { RunInfo } from "../run-info.ts";
import type { SizeRow, SizeTable } from "../sizes.ts";
import { labelled } from "./labels.ts";
import { differingParameters, limitNames, sizeTable, valueIn } from "./size-table.ts";

/** The room beside a label. `--verbose` lists the sizes that do not fit. */
const LINE_LENGTH = 70;

const METHODS: Partial<Record<SizeRow["role"], string>> = {
  reduced: "--reduce",
  "bug-finder": "the bug finder",
  progress: "the test of progress",
};

/** Returns the rows of the short table: those that hold, and the reported one. It has none for a failure, or a single row. */
export function tabledRows({ sizes }: RunInfo, { violations, failure }: SearchResult): SizeRow[] {
  if (sizes === undefined || violations.length > 0 || failure !== null) return [];
  const rows = telling(sizes.rows);
  return rows.length > 1 ? rows : [];
}

/** Omits each smaller size that a later row contains. */
function telling(rows: readonly SizeRow[]): SizeRow[] {
  const holding = rows.filter(({ outcome }) => outcome === "holds");
  const isOutdone = (row: SizeRow): boolean =>
    row.role === "smaller" && holding.slice(holding.indexOf(row) + 1).some((later) => outdoes(later, row));
  return rows.filter((row) => row.isReported || (holding.includes(row) && !isOutdone(row)));
}

/** Whether a row has at least the values of another one, and checks as much. */
function outdoes(row: SizeRow, other: SizeRow): boolean {
  if (!contains(row, other)) return false;
  if (other.spendsMax !== undefined) return true;
  return row.spendsMax === undefined && (row.scope === undefined || row.scope === other.scope);
}

function contains({ parameters }: SizeRow, other: SizeRow): boolean {
  const amountOf = (value: unknown): number => (value === "any" ? Infinity : Number(value));
  return Object.entries(other.parameters).every(
    ([name, value]) =>
      parameters[name] === value || (typeof value === "number" && amountOf(parameters[name]) > value),
  );
}

/** Gives as many parameters a column as the width allows. */
export function sizeTableLines(run: RunInfo, rows: readonly SizeRow[], width: number): string[] {
  const linesWith = (columnsMax: number, room: number): string[] => {
    const { head, rows: cells } = sizeTable(rows, columnsMax);
    const countWidth = Math.max(...[head, ...cells].map((row) => row.at(-2)!.length));
    const aligned = [head, ...cells].map((row) => row.with(-2, row.at(-2)!.padStart(countWidth)));
    return columns(aligned, "  ", room, Infinity);
  };
  const counts = differingParameters(rows).map((_, at, all) => all.length - at);
  const widthWith = (columnsMax: number): number =>
    Math.max(...linesWith(columnsMax, Infinity).map(({ length }) => length));
  const best =
    counts.find((count) => widthWith(count) <= width) ??
    counts.toSorted((a, b) => widthWith(a) - widthWith(b)).at(0) ??
    0;
  const common = commonInWords(run, rows);
  const caption = common.length === 0 ? run.file : `${run.file}, each with ${common.join(", ")}`;
  return [...labelled("Sizes", [caption], width), ...linesWith(best, width)];
}

/** Returns the limits that all rows share, and the other values that are not the defaults. */
export function commonInWords({ parameters, atDefault = [] }: RunInfo, rows: readonly SizeRow[]): string[] {
  const differing = differingParameters(rows);
  const values = Object.entries(parameters).filter(
    ([name, value]) =>
      !differing.includes(name) && (!atDefault.includes(name) || (typeof value === "number" && value > 0)),
  );
  const limits = limitNames(rows)
    .map((name) => [name, valueIn(rows[0], name)] as const)
    .filter(([name, limit]) => rows.every((row) => valueIn(row, name) === limit))
    .filter(([name, limit]) => !values.some(([one, value]) => areAlike(one, name) && String(value) === limit))
    .filter(([name, limit]) => String(parameters[name]) !== limit || limit !== "0");
  return [
    ...new Set(
      [...values, ...limits].map(([name, value]) =>
        name.endsWith(IDS) ? `${value} ${name}` : `${name}=${value}`,
      ),
    ),
  ];
}

/** Returns a row as one sentence, for the formats that have no table. */
export function sizeRowText(row: SizeRow): string {
  const count = row.size === undefined ? "" : ` (${plural(row.size.count, row.size.unit)})`;
  return `${row.outcome.replaceAll("-", " ")}${count}: ${rowInWords(row)}`;
}

function rowInWords(row: SizeRow): string {
  const { role, name, scope, because } = row;
  const remarks = [
    role === "main" ? "main size" : undefined,
    role === "fault" ? undefined : name,
    role === "reduced" && row.size?.unit === "state" ? undefined : METHODS[role],
    scope,
    because,
  ];
  const text = remarks.filter((one) => one !== undefined).join("; ");
  return text === "" ? row.label : `${row.label} (${text})`;
}

/** Names the sizes that were searched without a verdict, by their differences from the main one. */
export function triedInWords({ rows }: SizeTable): string[] {
  const main = rows.findLast(({ role }) => role === "main" || role === "reduced") ?? rows[0];
  const isDecided = (row: SizeRow): boolean =>
    rows.some((other) => (other.isReported || other.checks) && differences(row, other) === "");
  const tried = rows
    .filter((row) => ["nothing-found", "unfinished"].includes(row.outcome) && !isDecided(row))
    .map((row) => differences(row, main) || "the main size");
  const all = [...new Set(tried)];
  const textOf = (count: number): string => {
    const more = count < all.length ? `, and in ${plural(all.length - count, "more size")}` : "";
    return `no bug in a short search with ${all.slice(0, count).join("; with ")}${more}`;
  };
  const texts = all.map((_, at) => textOf(at + 1));
  return texts.length === 0 ? [] : [texts.findLast(({ length }) => length <= LINE_LENGTH) ?? texts[0]];
}

function differences(row: SizeRow, other: SizeRow): string {
  const isSet = (name: string): boolean => name in row.parameters || name in other.parameters;
  return listed(
    differingParameters([row, other])
      .filter(isSet)
      .map((name) => `${name}=${valueIn(row, name)}`),
  );
}

/** Says what no row of a pass has searched. A report without a table has a line for its faults. */
export function leftOutInWords(run: RunInfo, result: SearchResult): string[] {
  const { faults, deadlocks } = coverageOf(run, result);
  const skipped = Map.groupBy(
    run.sizes!.rows.filter(({ outcome }) => outcome === "skipped"),
    ({ because }) => because,
  );
  const ofTable = [
    ...(deadlocks === "none" ? ["deadlocks"] : []),
    faults.on.length === 0 && !run.hasByzantineQuorum
      ? "all faults"
      : listed([...faults.neverOn, "other faults"]),
    "a full search of larger sizes",
  ];
  const parts = [
    ...(tabledRows(run, result).length === 0 ? [] : ofTable),
    ...[...skipped].map(([because, rows]) => `${listed(rows.map(nameOf))} (${because})`),
  ];
  return parts.length === 0 ? [] : [parts.join("; ")];
}

function nameOf({ role, name, label }: SizeRow): string {
  return role === "declared" && name !== undefined ? `"${name}"` : label;
}

/** The verdict of a pass with a table. It claims for each size only what that row says. */
export function passInWords(rows: readonly SizeRow[]): string {
  const sizes = bySize(rows);
  const { length } = sizes.filter((same) => same.every(({ scope }) => scope !== undefined));
  const some = length < sizes.length ? ` ${length}` : length > 1 ? " each" : "";
  return `no violation in ${plural(sizes.length, "size")}${length === 0 ? "" : `,${some} checked only in part`}`;
}

/** Returns the sentences that a failure or a missing verdict needs about its size. */
export function originInWords({ rows }: SizeTable, isPass: boolean): string[] {
  const reported = rows.find(({ isReported }) => isReported)!;
  if (reported.outcome === "holds") return isPass ? [] : largestInWords(rows);
  const others = rows.filter((row) => row !== reported);
  const isOpen = reported.outcome === "unfinished" || reported.outcome === "failed";
  return [...sizeOfResult(reported), ...(isOpen ? largestInWords(others) : [])];
}

export function sizeOfResult({ role, name, label }: SizeRow): string[] {
  if (role === "main" || role === "reduced" || role === "bug-finder") return [];
  if (role === "progress") return [`The search with ${label} has left that property undecided.`];
  if (role === "fault") return [`dscheck has added a fault that the spec implies: ${label}.`];
  if (role === "larger") return [`This result is for a larger size than the main one: ${label}.`];
  if (role === "smaller") return [`This result is for a smaller size than the main one: ${label}.`];
  if (role !== "declared" || name === undefined) return [`This result is for the size with ${label}.`];
  return [`This result is for the size "${name}": ${label}.`];
}

/** A later row counts as the larger one, unless an earlier one contains it. */
export function largestRow(rows: readonly SizeRow[]): SizeRow | undefined {
  const holding = completeRows(rows);
  const main = holding.find(({ role }) => role === "main" || role === "reduced");
  const smaller = holding.filter(({ role }) => role === "smaller");
  return main ?? smaller.findLast((row, at) => !smaller.slice(0, at).some((other) => contains(other, row)));
}

export function largestInWords(rows: readonly SizeRow[]): string[] {
  const largest = largestRow(rows);
  if (largest === undefined) return [];
  if (largest.role !== "smaller") return [`The main size holds (${largest.label}).`];
  return [`The largest size that holds is ${rowInWords(largest)}.`];
}

/** For the gate, which prints no table: names the other sizes of a pass. */
export function alsoHoldingInWords({ rows }: SizeTable): string[] {
  const others = telling(rows).filter(({ isReported }) => !isReported);
  return others.map((row) => `Also holds: ${rowInWords(row)}.`);
}

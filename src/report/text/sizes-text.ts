/** The words for the rows of several sizes. No sentence joins the bounds of two rows. */
import { grouped, hang, listed, plural } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import type { SizeRow, SizeTable } from "../sizes.ts";

/** The outcome and the count share this width. */
const COLUMNS_WIDTH = 20;
const UNIT_WIDTH = 6;

const METHODS: Partial<Record<SizeRow["role"], string>> = {
  reduced: "--reduce",
  "bug-finder": "the bug finder",
  progress: "the test of progress",
};

/** Returns the lines of one row of the table. Its columns have fixed widths, because later rows are not known yet. */
export function sizeRowLines(row: SizeRow, isFirst: boolean, width: number): string[] {
  const { size } = row;
  const unit = size === undefined ? "" : `${size.unit}${size.count === 1 ? "" : "s"}`;
  const cells = [
    (isFirst ? "Sizes" : "").padEnd(10),
    `${outcomeInWords(row)} `,
    (size === undefined ? "" : grouped(size.count)).padStart(COLUMNS_WIDTH - outcomeInWords(row).length),
    ` ${unit.padEnd(UNIT_WIDTH)}  `,
  ];
  return hang(cells.join(""), logLine(rowInWords(row)), width);
}

/** Returns a row as one sentence, for the formats that have no table. */
export function sizeRowText(row: SizeRow): string {
  const count = row.size === undefined ? "" : ` (${plural(row.size.count, row.size.unit)})`;
  return `${outcomeInWords(row)}${count}: ${rowInWords(row)}`;
}

function outcomeInWords({ outcome }: SizeRow): string {
  return outcome.replaceAll("-", " ");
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

/** Returns the sentences of the verdict on the rows. */
export function sizesInWords({ rows }: SizeTable, isPass: boolean): string[] {
  const reported = rows.find(({ isReported }) => isReported)!;
  const others = rows.filter((row) => row !== reported);
  if (reported.outcome === "holds" && !isPass) return [...largestInWords(rows), ...othersInWords(others)];
  if (reported.outcome === "holds") return [...coveredInWords(reported, others), ...othersInWords(others)];
  if (reported.outcome === "unfinished" || reported.outcome === "failed")
    return [...originInWords(reported), ...largestInWords(others)];
  return originInWords(reported);
}

function originInWords({ role, name, label }: SizeRow): string[] {
  if (role === "main" || role === "reduced" || role === "bug-finder") return [];
  if (role === "progress") return [`The search with ${label} has left that property undecided.`];
  if (role === "fault")
    return [`This result is for the main size with a fault that the spec implies: ${label}.`];
  if (role === "larger") return [`This result is for a larger size than the main one: ${label}.`];
  if (role === "smaller") return [`This result is for a smaller size than the main one: ${label}.`];
  if (role !== "declared") return [`This result is that of the ordinary search with ${label}.`];
  return [`This result is for the spec's check ${name === undefined ? "" : `"${name}" `}with ${label}.`];
}

/** The verdict has just said which classes the reported row has not checked. */
function coveredInWords({ notChecked }: SizeRow, others: readonly SizeRow[]): string[] {
  const covering = others.findLast(
    (row) => row.outcome === "holds" && ["omitted", "smaller"].includes(row.role),
  );
  if (covering === undefined) return [];
  const covered = [
    ...(notChecked!.deadlocks && !covering.notChecked!.deadlocks ? ["deadlocks"] : []),
    ...notChecked!.properties.filter((name) => !covering.notChecked!.properties.includes(name)),
  ];
  return covered.length === 0
    ? []
    : [`The ordinary search has checked ${listed(covered)} with ${covering.label}.`];
}

/** Names each row that has not ended. */
function othersInWords(others: readonly SizeRow[]): string[] {
  const own = others.filter(({ role }) => role === "declared" || role === "fault" || role === "larger");
  const count = (outcome: SizeRow["outcome"]): number => own.filter((row) => row.outcome === outcome).length;
  const [holding, empty, skipped] = [count("holds"), count("nothing-found"), count("skipped")];
  const counts = [
    holding > 0 &&
      `${plural(holding, "other size")} ${holding === 1 ? "holds too, as its row says" : "hold too, each as its row says"}`,
    empty > 0 && `${plural(empty, "size")} ${empty === 1 ? "has" : "have"} shown no bug`,
    skipped > 0 && `${plural(skipped, "size")} ${skipped === 1 ? "was" : "were"} skipped`,
  ].filter((one) => one !== false);
  const open = own.filter(({ outcome, reachedLimit }) => reachedLimit || outcome === "unfinished");
  return [
    ...(counts.length === 0 ? [] : [`${counts.join("; ")}.`]),
    ...(open.length === 0 ? [] : [`Not searched to the end: ${open.map(({ label }) => label).join("; ")}.`]),
  ];
}

/** A later row counts as the larger one, unless an earlier one contains it. */
export function largestRow(rows: readonly SizeRow[]): SizeRow | undefined {
  const holding = rows.filter(({ outcome, spendsMax }) => outcome === "holds" && spendsMax === undefined);
  const main = holding.find(({ role }) => role === "main" || role === "reduced");
  const smaller = holding.filter(({ role }) => role === "smaller");
  return main ?? smaller.findLast((row, at) => !smaller.slice(0, at).some((other) => contains(other, row)));
}

function contains({ parameters }: SizeRow, other: SizeRow): boolean {
  return Object.entries(other.parameters).every(
    ([name, value]) =>
      parameters[name] === value || (typeof value === "number" && Number(parameters[name]) > value),
  );
}

export function largestInWords(rows: readonly SizeRow[]): string[] {
  const largest = largestRow(rows);
  if (largest === undefined) return [];
  if (largest.role !== "smaller") return [`The main size holds (${largest.label}).`];
  return [`The largest size that holds is ${rowInWords(largest)}.`];
}

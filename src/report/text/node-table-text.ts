/**
 * Prints a table of nodes (node-table.ts) within the terminal's width. If it is too wide, these remedies apply in turn: the
 * items of a list lose the names of their fields, nodes with equal columns share one, the compact form omits nodes of which
 * nothing was read, cells wrap, and the table is split.
 */

import { groups } from "../../base/maps.ts";
import { hang } from "../../base/text/layout.ts";
import { inLine, unlikeCommand } from "../../base/text/printable.ts";
import { namesText } from "../broadcasts.ts";
import type { NodeTable, NodeTableRow, TableCell } from "../node-table.ts";
import type { Paint, Style } from "./style.ts";

const INDENT = "  ";
const GAP = "  ";
/** A column is not made narrower than this by wrapping its cells. */
const WRAPPED_WIDTH_MIN = 18;
/** The names of an item's fields follow the label of its list up to this width. Otherwise they go below the table. */
const NAMED_LABEL_MAX = 20;
/** A longer label wraps. */
const LABEL_WIDTH_MAX = 26;

/** The first text is the heading. The others belong to the rows of the table. */
interface Column {
  readonly texts: readonly string[];
  readonly width: number;
}

interface NodeColumn extends Column {
  readonly nodes: readonly string[];
  /** Whether the failure read one of its values. */
  readonly isRead: boolean;
}

export function nodeTableLines(table: NodeTable, { paint, width, compact }: Style): string[] {
  const roomBeside = (labels: Column): number => width - INDENT.length - labels.width;
  const [fullLabels, fullColumns] = [labelColumn(table, false), nodeColumns(table, false)];
  if (widthOf(fullColumns) <= roomBeside(fullLabels))
    return bandLines(table, [fullLabels, ...fullColumns], paint);
  const [labels, columns] = [labelColumn(table, true), nodeColumns(table, true)];
  const room = roomBeside(labels);
  const all = widthOf(columns) <= room ? columns : merged(columns);
  const shown = compact ? readOrFitting(all, room) : all;
  const bands = bandsOf(shown, room).map((band) => bandLines(table, [labels, ...band], paint));
  const omitted = table.nodes.filter((node) => !shown.some(({ nodes }) => nodes.includes(node)));
  return [
    ...bands.flatMap((lines, at) => (at === 0 ? lines : ["", ...lines])),
    ...hang(INDENT, footnote(table, omitted), width)
      .filter((line) => line !== "")
      .map(paint.faint),
  ];
}

/** Names the fields that no label has room for, and the nodes without a column. */
function footnote({ rows }: NodeTable, omitted: readonly string[]): string {
  const unnamed = rows.filter((row) => row.fields !== undefined && namedLabel(row) === null);
  return [
    ...unnamed.map(({ label, fields }) => `An item of ${label} is ${fields}.`),
    ...(omitted.length === 0 ? [] : [`--verbose adds ${namesText(omitted)}.`]),
  ].join(" ");
}

/** Keeps the columns that were read, and as many of the others as fit beside them. */
function readOrFitting(columns: readonly NodeColumn[], room: number): NodeColumn[] {
  const kept = columns.filter(({ isRead }) => isRead);
  for (const column of columns) if (!column.isRead && widthOf([...kept, column]) <= room) kept.push(column);
  return columns.filter((column) => kept.includes(column));
}

function columnOf(given: readonly string[], widthMax = Number.POSITIVE_INFINITY): Column {
  const texts = given.map(inLine);
  return { texts, width: Math.min(widthMax, Math.max(...texts.map(({ length }) => length))) };
}

function labelColumn({ variable, rows }: NodeTable, isBrief: boolean): Column {
  const labelOf = (row: NodeTableRow): string =>
    row.cells.length === 0
      ? ""
      : INDENT.repeat(row.depth) + ((isBrief ? namedLabel(row) : null) ?? row.label);
  return columnOf([variable, ...rows.map(labelOf)], LABEL_WIDTH_MAX);
}

/** Returns a label such as `log {command, term}`; null if the row has no such fields, or if the label would be long. */
function namedLabel({ label, depth, fields }: NodeTableRow): string | null {
  const text = `${label} ${fields}`;
  return fields !== undefined && INDENT.length * depth + text.length <= NAMED_LABEL_MAX ? text : null;
}

function nodeColumns({ nodes, rows }: NodeTable, isBrief: boolean): NodeColumn[] {
  return nodes.map((node, at) => {
    const cells = rows.map((row) => row.cells[at] ?? []);
    const isRead = cells.flat().some(({ writtenAt }) => writtenAt !== undefined);
    return { ...columnOf([node, ...cells.map((cell) => cellText(cell, isBrief))]), nodes: [node], isRead };
  });
}

function cellText(cell: TableCell, isBrief: boolean): string {
  const parts = cell.map(({ text, brief = text, writtenAt }) =>
    `${isBrief ? brief : text}${writtenAt === undefined ? "" : ` @${writtenAt}`}`.trimStart(),
  );
  return parts.join(" -> ");
}

function widthOf(columns: readonly Column[]): number {
  return columns.reduce((sum, { width }) => sum + GAP.length + width, 0);
}

function merged(columns: readonly NodeColumn[]): NodeColumn[] {
  return groups(columns, ({ texts }) => JSON.stringify(texts.slice(1))).map((equal) => {
    const [{ texts, isRead }] = equal;
    const nodes = equal.flatMap((one) => one.nodes);
    return { ...columnOf([namesText(nodes), ...texts.slice(1)]), nodes, isRead };
  });
}

/** Divides the columns evenly among as few tables as possible. */
function bandsOf(columns: readonly Column[], room: number): Column[][] {
  for (let count = 1; ; count++) {
    const size = Math.ceil(columns.length / count);
    const bands = groups(columns, (_, at) => String(Math.floor(at / size))).map((band) =>
      narrowed(band, room),
    );
    if (size === 1 || bands.every((band) => widthOf(band) <= room)) return bands;
  }
}

/** Narrows the widest columns until all fit, or until they reach WRAPPED_WIDTH_MIN. */
function narrowed(columns: readonly Column[], room: number): Column[] {
  const within = (limit: number) => columns.map((one) => ({ ...one, width: Math.min(one.width, limit) }));
  let limit = Math.max(WRAPPED_WIDTH_MIN, ...columns.map(({ width }) => width));
  while (limit > WRAPPED_WIDTH_MIN && widthOf(within(limit)) > room) limit--;
  return within(limit);
}

function bandLines({ rows }: NodeTable, columns: readonly Column[], paint: Paint): string[] {
  const linesAt = (at: number): string[] => {
    const cells = columns.map(({ texts, width }) => wrapped(texts[at], width));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) => {
      const padded = cells.map((cell, column) => (cell[line] ?? "").padEnd(columns[column].width));
      return unlikeCommand((INDENT + padded.join(GAP)).trimEnd());
    });
  };
  const body = rows.flatMap(({ label, depth, cells, index }, at) => {
    if (cells.length === 0) return paint.faint(INDENT.repeat(depth + 1) + label);
    const isBeyondEnd = index !== undefined && columns.slice(1).every(({ texts }) => texts[at + 1] === "");
    return isBeyondEnd ? [] : linesAt(at + 1);
  });
  return [...linesAt(0).map(paint.strong), ...body];
}

/** Breaks a text after a comma, else at a space, else anywhere. Further lines are indented by one more space. */
function wrapped(text: string, width: number): string[] {
  const indent = " ".repeat(text.length - text.trimStart().length + 1);
  const lines: string[] = [];
  let rest = text;
  while (rest.length > width) {
    const start = rest.slice(0, width + 1);
    const end =
      [start.lastIndexOf(", ") + 1, start.lastIndexOf(" ")].find((at) => at > indent.length) ?? width;
    lines.push(rest.slice(0, end));
    rest = indent + rest.slice(end).trimStart();
  }
  return [...lines, rest];
}

/**
 * Arranges the end of a trace as a table, with a column for each node and a row for each field that the failure read. A list
 * gets a row for each index, so that logs are aligned as in figure 7 of the Raft paper. The terminal and the viewer draw it.
 *
 * A row also has the values of the nodes whose field was not read. Only a value that was read has a `writtenAt`.
 */

import { groups } from "../base/maps.ts";
import { plural } from "../base/text/layout.ts";
import type { Itf, ReadValue, Violation } from "../engine/step/trace.ts";
import { fieldText, format, listItems, mapEntries, recordFields, same } from "./itf.ts";
import { isOfView } from "./library.ts";
import { notation, position } from "./notation.ts";
import type { DeclaredModel } from "./run-info.ts";

/** A value in one state. */
export interface CellPart {
  readonly text: string;
  /** For a record in a list: the text without the names of its fields, which `NodeTableRow.fields` has. */
  readonly brief?: string;
  /** Set if the failure read the value: the step that last wrote it. */
  readonly writtenAt?: number;
}

/** Two parts are the values before and after the last step. A cell beyond the end of a list has none. */
export type TableCell = readonly CellPart[];

export interface NodeTableRow {
  /** A field such as `log`, or a part of the row above such as `[2]`. */
  readonly label: string;
  /** 0 for a field, and 1 or more for its parts. */
  readonly depth: number;
  /** One for each node. A row without cells stands for omitted rows, and its label says so. */
  readonly cells: readonly TableCell[];
  /** For a list of records: the names of their fields, such as `{command, term}`. */
  readonly fields?: string;
  /** For an item of a list: its index, from 0. */
  readonly index?: number;
  /** Set for an index at which two nodes have different items. */
  readonly conflicts?: true;
}

export interface NodeTable {
  /** The variable, if all rows are its fields. Otherwise empty. */
  readonly variable: string;
  readonly nodes: readonly string[];
  readonly rows: readonly NodeTableRow[];
}

type Ended = Pick<Violation, "kind" | "reads" | "trace">;
type Variable = DeclaredModel["variables"][number];

/** A node's value before and after the last step, or only the latter. `undefined` is a missing field, key or index. */
type Sides = readonly (Itf | undefined)[];

/** A per-node variable, or one field of it. */
interface Field {
  readonly variable: Variable;
  readonly name: string | null;
  readonly reads: readonly PlacedRead[];
}

interface PlacedRead {
  readonly read: ReadValue;
  readonly variable: Variable;
  /** Null if the failure read the values of all nodes. */
  readonly node: string | null;
  readonly name: string | null;
}

/** A longer record or map gets a row for each of its parts. */
const WHOLE_LENGTH_MAX = 24;
const DEPTH_MAX = 2;
/** A field with a longer cell, or with more parts, is of no use in a narrow column. It stays among the other reads. */
const CELL_LENGTH_MAX = 120;
const PARTS_MAX = 24;
/** The rows for the items of one list. */
const ITEMS_MAX = { compact: 8, full: 100 } as const;

/** Returns a table for each set of nodes whose values were read, and the reads that are in no table. */
export function nodeTables(
  ended: Ended,
  declared: Pick<DeclaredModel, "idSets" | "variables"> | undefined,
  compact: boolean,
): { readonly tables: readonly NodeTable[]; readonly others: readonly ReadValue[] } {
  const nodesOf = ({ owners }: Variable) =>
    declared?.idSets.find(({ name }) => name === owners[0])?.members ?? [];
  const variables = (declared?.variables ?? []).filter((one) => isOfNodes(one) && nodesOf(one).length > 1);
  const reads = withoutWholeViews(ended.reads);
  const placed = reads.flatMap((read) => variables.flatMap((one) => placeOf(read, one, nodesOf(one)) ?? []));
  const itemsMax = compact ? ITEMS_MAX.compact : ITEMS_MAX.full;
  const drawn = groups(placed, ({ variable, name }) => JSON.stringify([variable.name, name]))
    .map((own): Field => ({ variable: own[0].variable, name: own[0].name, reads: own }))
    .map((field) => ({ field, rows: fieldRows(ended, field, nodesOf(field.variable), itemsMax) }))
    .filter(({ rows }) => rows.length > 0 && rows.every(isNarrow));
  const tables = groups(drawn, ({ field }) => field.variable.owners[0]).map((all) =>
    tableOf(all, nodesOf(all[0].field.variable)),
  );
  const shown = new Set(drawn.flatMap(({ field }) => field.reads.map(({ read }) => read)));
  return { tables, others: reads.filter((read) => !shown.has(read)) };
}

/** Reading the view of a library's node reads all its fields, so the view itself would only repeat them. */
function withoutWholeViews(reads: readonly ReadValue[]): ReadValue[] {
  return reads.filter(({ what }) => !isOfView(what) || !reads.some((one) => one.what.startsWith(`${what}.`)));
}

function isOfNodes({ role, owners }: Variable): boolean {
  return owners.length === 1 && role !== "mailbox" && role !== "channel";
}

function isNarrow({ cells }: NodeTableRow): boolean {
  return cells.every((parts) => parts.every(({ text, brief = text }) => brief.length <= CELL_LENGTH_MAX));
}

/** Returns null if the read is not of this variable. A read below a node's map or list counts as none either. */
function placeOf(read: ReadValue, variable: Variable, nodes: readonly string[]): PlacedRead | null {
  if (read.what === variable.name) return { read, variable, node: null, name: null };
  for (const node of nodes) {
    // TLA+ quotes a node that is a string, and may use it as the field of a record.
    const path = [`[${node}]`, `["${node}"]`, `.${node}`]
      .map((key) => variable.name + key)
      .find((one) => read.what === one || read.what.startsWith(`${one}.`));
    if (path !== undefined) return { read, variable, node, name: read.what.slice(path.length + 1) || null };
  }
  return null;
}

/** Lists come last, because their rows would separate the short fields. */
function tableOf(
  all: readonly { field: Field; rows: NodeTableRow[] }[],
  nodes: readonly string[],
): NodeTable {
  const [{ field: first }] = all;
  const isOneRecord = all.every(({ field }) => field.variable === first.variable && field.name !== null);
  const rows = all
    .toSorted((a, b) => Number(a.rows.length > 1) - Number(b.rows.length > 1))
    .flatMap(({ field: { variable, name }, rows: [head, ...parts] }) => {
      const label = name === null ? variable.name : isOneRecord ? name : `${variable.name}.${name}`;
      return [{ ...head, label }, ...parts];
    });
  return { variable: isOneRecord ? first.variable.name : "", nodes, rows };
}

/** Returns no rows if the states lack a value that was read. */
function fieldRows(
  { kind, trace }: Ended,
  field: Field,
  nodes: readonly string[],
  itemsMax: number,
): NodeTableRow[] {
  const states = trace.slice(kind === "step" ? -2 : -1).map(({ state }) => state[field.variable.name]);
  const values = nodes.map((node) => states.map((whole) => valueIn(whole, node, field.name)));
  const readsOf = (node: string) =>
    field.reads.filter((one) => (one.node ?? node) === node).map(({ read }) => read);
  if (nodes.some((node, at) => readsOf(node).length > 0 && values[at].every((one) => one === undefined)))
    return [];
  // In a library's view, a list of plain values is a set of nodes or has an item for each node. It has no log indexes.
  const isWhole = isOfView(field.variable.name) && values.flat().every(isPlainList);
  const [head, ...parts] = isWhole ? [wholeRow("", values, 0)] : rowsOf("", values, 0, itemsMax);
  const isLast = ({ side }: ReadValue): boolean => kind !== "step" || side === "after";
  const cells = head.cells.map((cell, at) => withWriters(cell, readsOf(nodes[at])));
  // A read of all nodes has a list only if the nodes are its indexes.
  const lastReads = nodes.map(
    (node) => field.reads.findLast((one) => one.node === node && isLast(one.read))?.read,
  );
  return [{ ...head, cells }, ...parts.map((row) => withItemWriters(row, lastReads))];
}

function isPlainList(value: Itf = []): boolean {
  return listItems(value)?.every((item) => item === null || typeof item !== "object") === true;
}

function valueIn(whole: Itf | undefined, node: string, field: string | null): Itf | undefined {
  const [, own] = entriesByNode(whole ?? null)?.find(([owner]) => owner === node) ?? [];
  return field === null ? own : partsOf(own)?.get(`.${fieldText(field)}`);
}

/** Returns the entries of a per-node variable. In TLA+, a function of the nodes 1..n is a list. */
export function entriesByNode(value: Itf): (readonly [Itf, Itf])[] | null {
  const entries = mapEntries(value) ?? listItems(value)?.map((item, at) => [at + 1, item] as const);
  const named = entries?.map(
    ([owner, part]) => [typeof owner === "number" ? String(owner) : owner, part] as const,
  );
  const fields = recordFields(value);
  return named ?? (fields && Object.entries(fields));
}

function withWriters(cell: TableCell, reads: readonly ReadValue[]): TableCell {
  if (reads.length === 0) return cell;
  if (cell.length === 1) return [{ ...cell[0], writtenAt: Math.max(...reads.map((one) => one.writtenAt)) }];
  return cell.map((part, at) => {
    const read = reads.find(({ side }) => side === (at === 0 ? "before" : "after"));
    return read === undefined ? part : { ...part, writtenAt: read.writtenAt };
  });
}

/** `reads` has each node's read of the list in the last state, if there is one. */
function withItemWriters(row: NodeTableRow, reads: readonly (ReadValue | undefined)[]): NodeTableRow {
  const { index, depth } = row;
  if (index === undefined || depth > 1) return row;
  const cells = row.cells.map((cell, at) => {
    const writtenAt = reads[at]?.itemsWrittenAt?.[index];
    return writtenAt === undefined ? cell : cell.with(-1, { ...cell.at(-1)!, writtenAt });
  });
  return { ...row, cells };
}

/** Returns the row of a value, followed by the rows of its items or parts. */
function rowsOf(label: string, values: readonly Sides[], depth: number, itemsMax: number): NodeTableRow[] {
  const present = values.flat().filter((value) => value !== undefined);
  const lists = present.map(listItems);
  if (depth < DEPTH_MAX && lists.every((items) => items !== null) && lists.some(({ length }) => length > 0))
    return listRows(label, values, depth, itemsMax);
  const keys = [...new Set(present.flatMap((value) => [...(partsOf(value)?.keys() ?? [])]))];
  const isSplit =
    depth < DEPTH_MAX &&
    keys.length <= PARTS_MAX &&
    present.every((value) => partsOf(value) !== null) &&
    present.some((value) => format(value).length > WHOLE_LENGTH_MAX);
  if (!isSplit) return [wholeRow(label, values, depth)];
  const inner = (key: string) => values.map((sides) => sides.map((value) => partsOf(value)?.get(key)));
  return [
    { label, depth, cells: values.map(() => [{ text: "" }]) },
    ...keys.flatMap((key) => rowsOf(key, inner(key), depth + 1, itemsMax)),
  ];
}

function wholeRow(label: string, values: readonly Sides[], depth: number): NodeTableRow {
  return { label, depth, cells: cellsOf(values, (value) => ({ text: format(value) })) };
}

/** Returns the fields of a record or the entries of a map, by labels such as `.term` or `[n1]`; null for other values. */
function partsOf(value: Itf | undefined): Map<string, Itf> | null {
  const [fields, entries] = [recordFields(value ?? null), mapEntries(value ?? null)];
  if (fields !== null)
    return new Map(Object.entries(fields).map(([name, one]) => [`.${fieldText(name)}`, one]));
  return entries && new Map(entries.map(([key, one]) => [`[${format(key)}]`, one]));
}

/** A value that the last step did not change has one part. */
function cellsOf(values: readonly Sides[], partOf: (value: Itf) => CellPart): TableCell[] {
  return values.map((sides) => {
    const [first, last] = [sides[0], sides.at(-1)];
    if (first === undefined && last === undefined) return [];
    if (first !== undefined && last !== undefined && same(first, last)) return [partOf(last)];
    return sides.map((value) => (value === undefined ? { text: "(none)" } : partOf(value)));
  });
}

function listRows(label: string, values: readonly Sides[], depth: number, itemsMax: number): NodeTableRow[] {
  const lists = values.map((sides) => sides.map((value) => listItems(value ?? null) ?? []));
  const fields = commonFields(lists.flat(2));
  const itemPart = (item: Itf): CellPart => {
    if (fields === null) return { text: format(item) };
    const brief = asRecord(fields.map((name) => format(recordFields(item)![name])));
    return { text: format(item), brief };
  };
  const length = Math.max(...lists.flat().map((items) => items.length));
  const items = Array.from({ length }, (_, at): NodeTableRow => {
    const here = lists.map((sides) => sides.map((list) => list[at]));
    const distinct = new Set(
      here.flatMap((sides) => (sides.at(-1) === undefined ? [] : format(sides.at(-1)!))),
    );
    const cells = cellsOf(here, itemPart);
    return {
      label: `[${position(at)}]`,
      index: at,
      depth: depth + 1,
      cells,
      ...(distinct.size > 1 && { conflicts: true }),
    };
  });
  const cells = cellsOf(values, (list) => ({ text: plural(listItems(list)!.length, "item") }));
  const names = fields && { fields: asRecord(fields.map(fieldText)) };
  return [{ label, depth, cells, ...names }, ...abridged(items, itemsMax)];
}

/** Encloses texts in the brackets of a record. In TLA+, braces would denote a set. */
function asRecord(texts: readonly string[]): string {
  return notation() === undefined ? `{${texts.join(", ")}}` : `[${texts.join(", ")}]`;
}

/** Returns the names of the fields, if all items are records with the same fields. */
function commonFields(items: readonly Itf[]): string[] | null {
  const [first, ...others] = items.map((item) => Object.keys(recordFields(item) ?? {}));
  return first.length > 0 && others.every((names) => same(names, first)) ? first : null;
}

/** Keeps the rows at which the nodes begin or cease to agree, and the last row. Earlier places come first. */
function abridged(items: readonly NodeTableRow[], itemsMax: number): NodeTableRow[] {
  if (items.length <= itemsMax) return [...items];
  const patterns = items.map(({ cells }) => {
    const texts = cells.map((cell) => cell.map(({ text }) => text).join(" -> "));
    return texts.map((text, at) => `${cells[at].length} ${texts.indexOf(text)}`).join();
  });
  const borders = [...items.keys()].filter(
    (at) => patterns[at] !== patterns[at - 1] || patterns[at] !== patterns[at + 1],
  );
  const kept = [...new Set([...borders.slice(0, itemsMax - 1), items.length - 1])];
  return kept.flatMap((at, n): NodeTableRow[] => {
    const omitted = at - (kept[n - 1] ?? -1) - 1;
    if (omitted < 2) return items.slice(at - omitted, at + 1);
    return [{ label: `(${plural(omitted, "more row")})`, depth: items[at].depth, cells: [] }, items[at]];
  });
}

/** Inspects, compares and formats values in ITF, the Informal Trace Format of Apalache and Quint. */
import type { Itf } from "../engine/step/trace.ts";
import { type Notation, notation } from "./notation.ts";

export type ItfFields = { readonly [field: string]: Itf };
export type ItfEntries = readonly (readonly [Itf, Itf])[];

export function mapEntries(value: Itf): ItfEntries | null {
  return special(value, "#map") as ItfEntries | null;
}

export function setMembers(value: Itf): readonly Itf[] | null {
  return special(value, "#set");
}

export function tupleItems(value: Itf): readonly Itf[] | null {
  return special(value, "#tup");
}

export function listItems(value: Itf): readonly Itf[] | null {
  return Array.isArray(value) ? value : null;
}

/** Returns the fields of a record or value object; null for any other value. */
export function recordFields(value: Itf): ItfFields | null {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return null;
  return Object.keys(value).some((key) => key.startsWith("#")) ? null : (value as ItfFields);
}

/** Returns the string in `{"#bigint": "1"}` or `{"#unserializable": "x"}`; null for a record. */
export function scalarText(fields: ItfFields): string | null {
  const [first, ...more] = Object.entries(fields);
  if (first === undefined || more.length > 0 || typeof first[1] !== "string") return null;
  return first[0] === "#bigint" || first[0] === "#unserializable" ? first[1] : null;
}

function special(value: Itf, tag: "#map" | "#set" | "#tup"): readonly Itf[] | null {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return null;
  const content = Object.hasOwn(value, tag) ? (value as ItfFields)[tag] : undefined;
  return Array.isArray(content) ? content : null;
}

/** Deep equality. Sets and maps can be compared in order, because their ITF encoding is sorted. */
export function same(a: Itf, b: Itf): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b))
    return (
      Array.isArray(a) &&
      Array.isArray(b) &&
      a.length === b.length &&
      a.every((item, at) => same(item, b[at]!))
    );
  const [left, right] = [a as ItfFields, b as ItfFields];
  const keys = Object.keys(left);
  return (
    keys.length === Object.keys(right).length &&
    keys.every((key) => Object.hasOwn(right, key) && same(left[key]!, right[key]!))
  );
}

// The size limit of the table in `commonItems`. Above it, that function matches only the common prefix and suffix.
const PAIRS_MAX = 10_000;

/** Returns the lengths of the common prefix and suffix of two lists. The two do not overlap. */
export function commonEnds(before: readonly Itf[], after: readonly Itf[]): { start: number; end: number } {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && same(before[start], after[start])) start++;
  let end = 0;
  while (end < shorter - start && same(before[before.length - 1 - end], after[after.length - 1 - end])) end++;
  return { start, end };
}

/** Returns the pairs of positions of a longest common subsequence. */
export function commonItems(before: readonly Itf[], after: readonly Itf[]): (readonly [number, number])[] {
  const { start, end } = commonEnds(before, after);
  const [rows, columns] = [before.length - start - end, after.length - start - end];
  const pairs: (readonly [number, number])[] = [];
  for (let n = 0; n < start; n++) pairs.push([n, n]);
  if (rows > 0 && columns > 0 && rows * columns <= PAIRS_MAX) {
    const width = columns + 1;
    const longest = new Uint16Array((rows + 1) * width);
    const equal = (i: number, j: number): boolean => same(before[start + i]!, after[start + j]!);
    for (let i = rows - 1; i >= 0; i--)
      for (let j = columns - 1; j >= 0; j--)
        longest[i * width + j] = equal(i, j)
          ? longest[(i + 1) * width + j + 1] + 1
          : Math.max(longest[(i + 1) * width + j], longest[i * width + j + 1]);
    for (let i = 0, j = 0; i < rows && j < columns;) {
      if (equal(i, j)) pairs.push([start + i++, start + j++]);
      else if (longest[(i + 1) * width + j] >= longest[i * width + j + 1]) i++;
      else j++;
    }
  }
  for (let n = end; n > 0; n--) pairs.push([before.length - n, after.length - n]);
  return pairs;
}

const PLAIN_WORD = /^[A-Za-z_][\w.-]*$/;
const LOOKS_OTHERWISE = new Set(["true", "false", "null", "undefined", "none"]);

/**
 * Formats a value on one line: `{field: value}` for records, `[a, b]` for lists, `{a, b}` for sets, `{k => v}` for
 * maps, `(a, b)` for tuples. Plain words are not quoted. A TLA+ spec uses TLA+ syntax instead; see notation.ts.
 */
export function format(value: Itf): string {
  const tla = notation();
  if (tla !== undefined) return formatTla(value, tla);
  if (typeof value === "string")
    return PLAIN_WORD.test(value) && !LOOKS_OTHERWISE.has(value) ? value : JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const map = mapEntries(value);
  if (map !== null)
    return `{${map.map(([key, member]) => `${format(key)} => ${format(member)}`).join(", ")}}`;
  const set = setMembers(value);
  if (set !== null) return `{${set.map(format).join(", ")}}`;
  const tuple = tupleItems(value);
  if (tuple !== null) return `(${tuple.map(format).join(", ")})`;
  const list = listItems(value);
  if (list !== null) return `[${list.map(format).join(", ")}]`;
  const scalar = scalarText(value as ItfFields);
  // Print a bigint with its `n` suffix, because 5n and 5 are different values in JavaScript.
  if (scalar !== null) return Object.hasOwn(value, "#bigint") ? `${scalar}n` : scalar;
  const fields = Object.entries(value).map(([field, member]) => `${format(field)}: ${format(member as Itf)}`);
  return `{${fields.join(", ")}}`;
}

/** Formats a value in TLA+ syntax. TLA+ has no null, so null is written as the name `nullName`. */
export function formatTla(value: Itf, tla: Notation, nullName = "NULL"): string {
  if (value === null) return nullName;
  if (typeof value === "string") return tla.modelValues.includes(value) ? value : JSON.stringify(value);
  if (typeof value !== "object") return typeof value === "number" ? String(value) : value ? "TRUE" : "FALSE";
  const text = (inner: Itf): string => formatTla(inner, tla, nullName);
  const map = mapEntries(value);
  if (map !== null)
    return map.length === 0
      ? "<<>>"
      : `(${map.map(([key, item]) => `${text(key)} :> ${text(item)}`).join(" @@ ")})`;
  const set = setMembers(value);
  if (set !== null) return `{${set.map(text).join(", ")}}`;
  const items = listItems(value) ?? tupleItems(value);
  if (items !== null) return `<<${items.map(text).join(", ")}>>`;
  const fields = Object.entries(value as ItfFields);
  return (
    scalarText(value as ItfFields) ??
    `[${fields.map(([field, item]) => `${field} |-> ${text(item)}`).join(", ")}]`
  );
}

/** Returns a node's name without quotes. */
export function nodeName(node: Itf): string {
  return typeof node === "string" ? node : format(node);
}

/** Formats the sender or the receiver of a message. In TLA+, such a name may stand for a number, so it has no quotes. */
export function endText(end: string): string {
  return notation() === undefined ? format(end) : end;
}

/** Formats a field name for use in a path. */
export function fieldText(field: Itf): string {
  return notation() === undefined ? format(field) : String(field);
}

/** Formats a message with its type first. Omits sender and receiver, which the caller prints. */
export function formatMessage(message: Itf, from: string | null, to: string): string {
  const fields = recordFields(message);
  if (fields === null) return format(message);
  const kept: Record<string, Itf> = {};
  for (const [field, member] of Object.entries(fields)) {
    if (field === "type" && typeof member === "string") continue;
    if ((field === "to" && member === to) || (field === "from" && member === from)) continue;
    kept[field] = member;
  }
  if (typeof fields.type !== "string") return format(kept);
  const type = format(fields.type);
  return Object.keys(kept).length === 0 ? type : `${type} ${format(kept)}`;
}

/** Lists the messages in flight. A channel is a list. A mailbox maps messages to counts; 0 means sent but gone. */
export function copiesIn(content: Itf = null): readonly Itf[] {
  const counted = mapEntries(content);
  if (counted === null) return listItems(content) ?? setMembers(content) ?? [];
  return counted.flatMap(([message, count]) => Array(typeof count === "number" ? count : 1).fill(message));
}

/** Whether `path` is `whole`, or leads into it. */
export function isPartOf(path: string, whole: string): boolean {
  return path === whole || path.startsWith(`${whole}.`) || path.startsWith(`${whole}[`);
}

/** Returns the path of a variable's value for one node or pair of nodes: `server[n1]`, `channel[n1->n2]`. */
export function partPath(variable: string, owner: Itf): string {
  return `${variable}[${ownerText(owner)}]`;
}

export function ownerText(owner: Itf): string {
  const owners = tupleItems(owner);
  return owners === null ? format(owner) : owners.map(format).join("->");
}

/** The fields of a TraceStep that list messages, in printing order. */
export const MESSAGE_WORDS = ["received", "lost", "discarded", "sent", "doubled"] as const;

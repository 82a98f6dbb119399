/**
 * Matches values against partial patterns. Both are in ITF's encoding.
 *
 * - A pattern may omit fields of records, and nothing else. Lists, sets and tuples must have all their members, though
 *   each member may be partial. A plain list also matches a set or a tuple.
 * - A map may be written like a record, with its printed keys as fields: `{ server: { n1: { role: leader } } }`.
 */
import type { Itf } from "./trace.ts";

type Fields = { readonly [field: string]: Itf };

export function matches(pattern: Itf, value: Itf): boolean {
  if (typeof pattern !== "object" || pattern === null) return pattern === value;
  if (typeof value !== "object" || value === null) return false;
  const items = listOf(pattern);
  if (items !== null)
    return isSet(value) || isSet(pattern) ? setMatches(items, value) : listMatches(items, value);
  const entries = entriesOf(pattern);
  const owned = entriesOf(value);
  if (entries !== null)
    return (
      owned !== null &&
      owned.length === entries.length &&
      entries.every(([key, part]) => owned.some(([other, own]) => matches(key, other) && matches(part, own)))
    );
  if (listOf(value) !== null) return false;
  return Object.entries(pattern as Fields).every(([field, part]) => {
    const own = (owned ?? Object.entries(value as Fields)).find(([key]) => keyText(key) === field)?.[1];
    return own !== undefined && matches(part, own);
  });
}

function listMatches(items: readonly Itf[], value: Itf): boolean {
  const own = listOf(value);
  return own !== null && own.length === items.length && items.every((item, at) => matches(item, own[at]!));
}

/** Matches each item to a different member. Backtracks, because a partial item may match several members. */
function setMatches(items: readonly Itf[], value: Itf): boolean {
  const own = listOf(value);
  if (own === null || own.length !== items.length) return false;
  const [first, ...rest] = items;
  if (first === undefined) return true;
  return own.some(
    (member, at) => matches(first, member) && setMatches(rest, { "#set": own.filter((_, n) => n !== at) }),
  );
}

function isSet(value: Itf): boolean {
  return typeof value === "object" && value !== null && "#set" in value;
}

/** Returns the items of a list, set or tuple, or null for any other value. */
function listOf(value: Itf): readonly Itf[] | null {
  if (typeof value !== "object" || value === null) return null;
  if (Array.isArray(value)) return value;
  const { "#set": set, "#tup": tuple } = value as Fields;
  const items = set ?? tuple;
  return Array.isArray(items) ? items : null;
}

function entriesOf(value: Itf): readonly (readonly [Itf, Itf])[] | null {
  const entries = isFields<Itf>(value) ? value["#map"] : null;
  return Array.isArray(entries) ? entries.filter(isPair) : null;
}

/** Whether a value is an object other than an array. `Field` is the type of its fields, which is not checked. */
export function isFields<Field = unknown>(value: unknown): value is Readonly<Record<string, Field>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isPair(entry: Itf): entry is readonly [Itf, Itf] {
  return Array.isArray(entry) && entry.length === 2;
}

/** Returns a map key as it is printed: `n1`, `3`, or `n1->n2` for a channel. */
function keyText(key: Itf): string {
  if (typeof key !== "object" || key === null) return String(key);
  const items = listOf(key);
  return items === null ? JSON.stringify(key) : items.map(keyText).join("->");
}

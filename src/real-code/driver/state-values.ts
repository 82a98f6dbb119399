/** Converts a driver's JSON to state values: an array to a List, and an object to a value object. */
import { isList, List } from "immutable";
import { fieldNamesOf } from "../../spec/values/field-names.ts";
import { isValueObject, unfinishedValue } from "../../spec/values/value.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns the state value of `json`, which may be converted already. The result has the objects of the state value `old`
 * wherever they are equal. A step changes little of a view, and later comparisons skip what it shares with the last one.
 */
export function stateValue(json: unknown, old?: unknown): unknown {
  if (typeof json !== "object" || json === null) return json;
  if (Array.isArray(json)) return listOf(json, isList(old) ? old : null);
  return isValueObject(json) ? json : objectOf(json as Fields, isValueObject(old) ? old : null);
}

function listOf(json: readonly unknown[], old: List<unknown> | null): List<unknown> {
  const items: unknown[] = [];
  let isSame = old?.size === json.length;
  for (let at = 0; at < json.length; at++) {
    const earlier = old?.get(at);
    items.push(stateValue(json[at], earlier));
    isSame &&= items[at] === earlier;
  }
  return isSame ? old! : List(items);
}

function objectOf(json: Fields, old: Fields | null): object {
  if (old !== null && hasSamePrimitives(json, old)) return old;
  const made = unfinishedValue();
  const names = fieldNamesOf(json);
  let isSame = old !== null && names.length === fieldCount(old);
  for (const name of names) {
    const earlier = old?.[name];
    const field = stateValue(json[name], earlier);
    made[name] = field;
    isSame &&= field === earlier;
  }
  return isSame ? old! : Object.freeze(made);
}

/** Recognizes most unchanged objects, such as the entries of a log, without an allocation. */
function hasSamePrimitives(json: Fields, old: Fields): boolean {
  let count = 0;
  for (const name in json) {
    if (json[name] !== old[name]) return false;
    count++;
  }
  return count === fieldCount(old);
}

function fieldCount(fields: Fields): number {
  let count = 0;
  for (const _ in fields) count++;
  return count;
}

/**
 * Encodes a value as a short string, its *code*. Two values of one specification are equal exactly if their codes are.
 * Members and keys are written in sorted order, so decoding needs no sorting.
 *
 * - `!` is FALSE and `"` is TRUE.
 * - `{...}` is a set, `(...)` a sequence, and `&keys|values)` any other function.
 * - A natural number is written in base 32. Its last digit uses a different range of characters than the others.
 * - `-` precedes the magnitude of a negative number.
 * - `$` precedes the rank of a string, and `%` the rank of a model value.
 * - `'` precedes the length and text of a string without a rank; `#` does so for a model value.
 */
import { fail } from "../errors.ts";
import { type AtomTable, COMPUTED } from "./names.ts";
import { Atom, FiniteSet, Mapping, type TlaValue, tupleOf } from "./value.ts";

/** A placeholder in a code for a value that is stored separately. */
export const HOLE = new Atom("?", true, -1);
HOLE.code = "*";

const LAST_DIGIT = 48;
const EARLIER_DIGIT = 80;

export function codeOf(value: TlaValue): string {
  if (typeof value === "number") return value < 0 ? `-${digits(-value)}` : digits(value);
  if (typeof value === "boolean") return value ? '"' : "!";
  value.code ??= composed(value);
  return value.code;
}

/** Like `codeOf`, for a part of a state. States are decoded and printed by recursion, so their depth is limited. */
export function storedCodeOf(value: TlaValue, levelsLeft = 1000): string {
  const code = codeOf(value);
  // Each level takes two characters, so only the few values with a long code are entered.
  if (code.length <= 2 * levelsLeft || typeof value !== "object" || value instanceof Atom) return code;
  if (levelsLeft === 0) fail("a value is nested more than 1000 levels deep; use a sequence instead");
  const items = value instanceof FiniteSet ? value.members : value.values.concat(value.keys ?? []);
  for (const item of items) storedCodeOf(item, levelsLeft - 1);
  return code;
}

function digits(number: number): string {
  let text = String.fromCharCode(LAST_DIGIT + (number & 31));
  for (let left = number >>> 5; left > 0; left >>>= 5)
    text = String.fromCharCode(EARLIER_DIGIT + (left & 31)) + text;
  return text;
}

function composed(value: Atom | FiniteSet | Mapping): string {
  if (value instanceof FiniteSet) return listed("{", value.members, "}");
  if (value instanceof Atom) {
    const { rank, text, isModelValue } = value;
    if (rank !== COMPUTED) return (isModelValue ? "%" : "$") + digits(rank);
    // JSON escapes lone surrogates, which the engine cannot store.
    const written = JSON.stringify(text);
    return (isModelValue ? "#" : "'") + digits(written.length) + written;
  }
  const { keys, values } = value;
  return listed(keys === null ? "(" : listed("&", keys, "|"), values, ")");
}

function listed(opening: string, values: readonly TlaValue[], closing: string): string {
  let code = opening;
  for (let at = 0; at < values.length; at++) code += codeOf(values[at]);
  return code + closing;
}

/** Interns a list of field names; see `AtomTable.fieldLists`. */
export function sharedFields({ fieldLists }: AtomTable, fields: readonly TlaValue[]): readonly TlaValue[] {
  return fieldLists.getOrInsert(listed("", fields, ""), fields);
}

/** `share` may replace each decoded collection by an equal one. */
export function valueOfCode(
  code: string,
  names: AtomTable,
  share = (_code: string, value: TlaValue): TlaValue => value,
): TlaValue {
  let at = 0;
  const number = (): number => {
    let sum = 0;
    while (code.charCodeAt(at) >= EARLIER_DIGIT) sum = 32 * sum + code.charCodeAt(at++) - EARLIER_DIGIT;
    return 32 * sum + code.charCodeAt(at++) - LAST_DIGIT;
  };
  const text = (length: number): string => {
    at += length;
    return JSON.parse(code.slice(at - length, at)) as string;
  };
  const until = (closing: string): TlaValue[] => {
    const items: TlaValue[] = [];
    while (code[at] !== closing) items.push(read());
    at++;
    return items;
  };
  const keys = (): readonly TlaValue[] => {
    const end = code.indexOf("|", at);
    const fields = names.fieldLists.get(code.slice(at, end));
    if (fields !== undefined) at = end + 1;
    return fields ?? until("|");
  };
  /** Caches a collection's code, because a step usually changes few members, and encodes the others again. */
  const coded = (start: number, value: FiniteSet | Mapping): TlaValue => {
    value.code = code.slice(start, at);
    return start === 0 ? value : share(value.code, value);
  };
  const read = (): TlaValue => {
    switch (code[at++]) {
      case "{":
        return coded(at - 1, new FiniteSet(until("}")));
      case "(":
        return coded(at - 1, tupleOf(until(")")));
      case "&":
        return coded(at - 1, new Mapping(keys(), until(")")));
      case "!":
        return false;
      case '"':
        return true;
      case "$":
        return names.string(names.textAt(number()));
      case "%":
        return names.modelValue(names.textAt(number()));
      case "'":
        return names.string(text(number()));
      case "#":
        return names.modelValue(text(number()));
      case "*":
        return HOLE;
      case "-":
        return -number();
      default:
        at--;
        return number();
    }
  };
  return read();
}

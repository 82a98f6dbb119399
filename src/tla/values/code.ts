/**
 * The code of a value: a short text that is equal exactly for equal values of one specification. Members and keys stand in
 * their order, so reading needs no sorting.
 *
 * `!` and `"` are FALSE and TRUE; `{...}` is a set, `(...)` a sequence, `&keys|values)` another function. A number from 0 is its
 * digits of five bits, the last one from another range of characters than the others. `-` stands before the number of a
 * negative one, `$` before the rank of a string and `%` before that of a model value; `'` and `#` before the length and text of a
 * string or model value that has no rank.
 */
import { COMPUTED, type Names } from "./names.ts";
import { Atom, FiniteSet, Mapping, tupleOf, type Value } from "./value.ts";

/** Stands for a value that is stored beside the code. */
export const HOLE = new Atom("?", true, -1);
HOLE.code = "*";

const LAST_DIGIT = 48;
const EARLIER_DIGIT = 80;

const ofKeys = new WeakMap<readonly Value[], string>();

export function codeOf(value: Value): string {
  if (typeof value === "number") return value < 0 ? `-${digits(-value)}` : digits(value);
  if (typeof value === "boolean") return value ? '"' : "!";
  value.code ??= composed(value);
  return value.code;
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
    // JSON has a form for half a surrogate pair, which the engine does not store.
    const written = JSON.stringify(text);
    return (isModelValue ? "#" : "'") + digits(written.length) + written;
  }
  const { keys, values } = value;
  if (keys === null) return listed("(", values, ")");
  if (!(keys[0] instanceof Atom)) return listed(listed("&", keys, "|"), values, ")");
  if (!ofKeys.has(keys)) ofKeys.set(keys, listed("&", keys, "|"));
  return listed(ofKeys.get(keys)!, values, ")");
}

function listed(opening: string, values: readonly Value[], closing: string): string {
  if (values.length <= 3)
    return values.reduce<string>((code, value) => code + codeOf(value), opening) + closing;
  const codes = [opening];
  for (const value of values) codes.push(codeOf(value));
  codes.push(closing);
  return codes.join("");
}

export function valueOfCode(code: string, names: Names): Value {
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
  const until = (closing: string): Value[] => {
    const items: Value[] = [];
    while (code[at] !== closing) items.push(read());
    at++;
    return items;
  };
  const read = (): Value => {
    switch (code[at++]) {
      case "{":
        return new FiniteSet(until("}"));
      case "(":
        return tupleOf(until(")"));
      case "&":
        return new Mapping(until("|"), until(")"));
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

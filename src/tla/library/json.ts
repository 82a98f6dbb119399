/** The module Json. Arrays are sequences, and objects are records. */
import { fail } from "../errors.ts";
import { sharedFields } from "../values/code.ts";
import { asMapping, fromEntries, itemsOf } from "../values/functions.ts";
import { force, type Result } from "../values/lazy.ts";
import type { Names } from "../values/names.ts";
import { asSet } from "../values/sets.ts";
import { textOf } from "../values/text.ts";
import { Atom, FiniteSet, isString, Mapping, tupleOf, type Value } from "../values/value.ts";
import { MISSING, parsed, stringOf, unreadable, write, writing } from "./files.ts";
import { type Entry, type Host, having, type LibraryModule } from "./native.ts";
import { texting } from "./to-string.ts";

/** Matches the strings, numbers and nulls in valid JSON. */
const SCALARS = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?|null/g;

/** Reads a JSON file. If the working directory lacks it, TLC fails, but dscheck also looks beside the spec. */
function read(host: Host, name: Result, isByLines: boolean): Value {
  const file = stringOf(name);
  let content = host.files.read(file, false);
  if (content === MISSING) content = host.files.read(file, true);
  if (content === MISSING)
    fail(`there is no file ${file} in the working directory or beside the spec; check the name`);
  if (typeof content === "string") return unreadable(file, content);
  const { text } = content;
  return parsed(content, `JSON ${isByLines}`, () => {
    const parse = parserFor(host, file);
    if (!isByLines) return parse(text, null);
    return tupleOf(text.split("\n").flatMap((line, at) => (line.trim() === "" ? [] : [parse(line, at + 1)])));
  });
}

/** Returns a parser of one JSON value. `line` is its line in the file, or null if `text` is the whole file. */
function parserFor(host: Host, file: string): (text: string, line: number | null) => Value {
  let hasWarned = false;
  return (text, line) => {
    const mistake = host.files.jsonMistake(text);
    if (mistake !== null)
      fail(
        line === null
          ? `${file}: ${mistake}; correct the JSON, or use ndJsonDeserialize if the file has one value per line`
          : `${file}:${line}: ${mistake}; write one JSON value on each line`,
      );
    const where = (at: number): string => `${file}:${line ?? text.slice(0, at).split("\n").length}`;
    const exact = text.replace(SCALARS, (written, whole?: string, fraction = "", exponent = "0", at = 0) => {
      if (written === "null")
        fail(`${where(at)}: TLA+ has no value for null; remove the null, or replace it with a string`);
      if (whole === undefined || (whole === written && whole.length < 10)) return written;
      const number = lowBits(BigInt(whole + fraction), Number(exponent) - fraction.length);
      if (number !== Number(written) && !hasWarned)
        host.files.warn(
          `${where(at)}: ${written} is read as ${number}; as in TLC, all numbers are truncated to 32-bit integers`,
        );
      hasWarned ||= number !== Number(written);
      return String(number);
    });
    return converted(host.names, JSON.parse(exact));
  };
}

function converted(names: Names, json: unknown): Value {
  if (typeof json === "string") return names.string(json);
  if (typeof json !== "object") return typeof json === "number" ? json | 0 : json === true;
  if (Array.isArray(json)) return tupleOf(json.map((item) => converted(names, item)));
  const { keys, values } = fromEntries(
    Object.entries(json!).map(([key, one]) => [names.string(key), converted(names, one)]),
  );
  return new Mapping(keys && sharedFields(names, keys), values);
}

/** Returns the low 32 bits of the integer part of `digits * 10^exponent`. */
function lowBits(digits: bigint, exponent: number): number {
  const power = 10n ** BigInt(Math.min(Math.abs(exponent), String(digits).length + 32));
  return Number(BigInt.asIntN(32, exponent < 0 ? digits / power : digits * power));
}

/** Converts a value to JSON. Sets become arrays, and model values become strings. Non-string keys use TLA+ notation. */
function jsonOf(value: Value): string {
  if (value instanceof Atom) return JSON.stringify(value.text);
  if (typeof value !== "object") return String(value);
  if (value instanceof FiniteSet) return `[${value.members.map(jsonOf)}]`;
  return value.keys === null ? `[${value.values.map(jsonOf)}]` : objectOf(value.keys, value.values);
}

function objectOf(keys: readonly Value[], values: readonly Value[]): string {
  return `{${keys.map((key, at) => `${JSON.stringify(isString(key) ? key.text : textOf(key))}:${jsonOf(values[at])}`)}}`;
}

export function jsonLines(sequence: Result): string {
  return itemsOf(sequence)
    .map((item) => `${jsonOf(item)}\n`)
    .join("");
}

function converting(convert: (value: Value) => string): Entry {
  const hasKeys = (value: Value): boolean => value instanceof Mapping && (value.keys?.length ?? 0) > 1;
  return texting("ToJson", (value) => convert(force(value)), hasKeys);
}

const REPLACING = ["DIRECTORIES", "CREATE", "TRUNCATE_EXISTING"];

export const Json: LibraryModule = {
  hastened: "ToJson ToJsonArray ToJsonObject JsonSerialize JsonDeserialize ndJsonSerialize ndJsonDeserialize",
  operators: {
    ToJson: converting(jsonOf),
    ToJsonArray: converting((value) => jsonOf(value instanceof Mapping ? value : force(asSet(value)))),
    ToJsonObject: converting((value) => {
      const { keys, values } = asMapping(value);
      return objectOf(keys ?? [...values.keys()], values);
    }),
    JsonSerialize: writing(1, function (name, value) {
      return write(this, name, jsonOf(asMapping(value)), REPLACING);
    }),
    ndJsonSerialize: writing(1, function (name, value) {
      return write(this, name, jsonLines(value), REPLACING);
    }),
    JsonDeserialize: having(["read"], function (name) {
      return read(this, name, false);
    }),
    ndJsonDeserialize: having(["read"], function (name) {
      return read(this, name, true);
    }),
  },
};

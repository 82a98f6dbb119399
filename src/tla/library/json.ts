/** The module Json. Arrays are sequences, and objects are records. */
import { fail } from "../errors.ts";
import { EMPTY_OBJECT, JsonWriter } from "../json/text.ts";
import { sharedFields } from "../values/code.ts";
import { asMapping, fromEntries, itemsOf } from "../values/functions.ts";
import { force, type LazyValue } from "../values/lazy.ts";
import type { AtomTable } from "../values/names.ts";
import { asSet } from "../values/sets.ts";
import { Mapping, type TlaValue, tupleOf } from "../values/value.ts";
import { MISSING, parsed, stringOf, unreadable, write } from "./files.ts";
import {
  type Host,
  having,
  type LibraryModule,
  type Native,
  type NativeDefinition,
  type PlacedOrigin,
  type TlcRepresentation,
} from "./native.ts";
import { texting } from "./to-string.ts";

/** Matches the strings, numbers and nulls in valid JSON. */
const SCALARS = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?|null/g;

/** Reads a JSON file. If the working directory lacks it, TLC fails, but dscheck also looks beside the spec. */
function read(host: Host, name: LazyValue, isByLines: boolean): TlaValue {
  const file = stringOf(name);
  let content = host.files.read(file, false);
  if (content === MISSING) content = host.files.read(file, true);
  if (content === MISSING)
    fail(`there is no file ${file} in the working directory or beside the spec; check the name`);
  if (typeof content === "string") return unreadable(file, content);
  return parsed(file, content, `JSON ${isByLines}`, (text) => {
    const parse = parserFor(host, file);
    if (!isByLines) return parse(text, null);
    return tupleOf(text.split("\n").flatMap((line, at) => (line.trim() === "" ? [] : [parse(line, at + 1)])));
  });
}

/** Returns a parser of one JSON value. `line` is its line in the file, or null if `text` is the whole file. */
function parserFor(host: Host, file: string): (text: string, line: number | null) => TlaValue {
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

function converted(names: AtomTable, json: unknown): TlaValue {
  if (typeof json === "string") return names.string(json);
  if (typeof json !== "object") return typeof json === "number" ? json | 0 : json === true;
  if (Array.isArray(json)) return tupleOf(json.map((item) => converted(names, item)));
  const { keys, values } = fromEntries(
    Object.entries(json!).map(([key, one]) => [names.string(key), converted(names, one)]),
  );
  return keys === null ? EMPTY_OBJECT : new Mapping(sharedFields(names, keys), values);
}

/** Returns the low 32 bits of the integer part of `digits * 10^exponent`. */
function lowBits(digits: bigint, exponent: number): number {
  const power = 10n ** BigInt(Math.min(Math.abs(exponent), String(digits).length + 32));
  return Number(BigInt.asIntN(32, exponent < 0 ? digits / power : digits * power));
}

export function jsonLines(host: Host, sequence: LazyValue, origin: PlacedOrigin): string {
  const texts = new JsonWriter(host, origin, true).items(itemsOf(sequence), origin);
  return texts.map((text) => `${text}\n`).join("");
}

/** Whether TLC's order of the keys depends on how a function was built. */
function hasOpenKeys(value: TlaValue): boolean {
  return value instanceof Mapping && (value.keys?.length ?? 0) > 1;
}

function converting(
  convert: (writer: JsonWriter, value: TlaValue, origin: TlcRepresentation) => string,
): NativeDefinition {
  const text = (value: LazyValue, host: Host, isMessage: boolean, origin: PlacedOrigin): string =>
    convert(new JsonWriter(host, origin, isMessage), force(value), origin);
  return { ...texting("ToJson", text, hasOpenKeys), originAt: 0 };
}

/** Like `writing`, for an operator whose last parameter is the TlcRepresentation of the data. */
export function writingJson(dataAt: number, run: Native["run"]): NativeDefinition {
  const arities = Array<number>(run.length - 1).fill(0);
  return { arities, run, effects: ["write", "ordered"], messageAt: dataAt, originAt: dataAt };
}

const REPLACING = ["DIRECTORIES", "CREATE", "TRUNCATE_EXISTING"];

export const Json: LibraryModule = {
  hastened: "ToJson ToJsonArray ToJsonObject JsonSerialize JsonDeserialize ndJsonSerialize ndJsonDeserialize",
  operators: {
    ToJson: converting((writer, value, origin) => writer.text(value, origin)),
    ToJsonArray: converting((writer, value, origin) =>
      writer.text(value instanceof Mapping ? value : force(asSet(value)), origin),
    ),
    ToJsonObject: converting((writer, value, origin) => writer.object(asMapping(value), origin)),
    JsonSerialize: writingJson(1, function (name: LazyValue, value: LazyValue, origin: PlacedOrigin) {
      return write(this, name, new JsonWriter(this, origin, true).text(asMapping(value), origin), REPLACING);
    }),
    ndJsonSerialize: writingJson(1, function (name: LazyValue, value: LazyValue, origin: PlacedOrigin) {
      return write(this, name, jsonLines(this, value, origin), REPLACING);
    }),
    JsonDeserialize: having(["read"], function (name) {
      return read(this, name, false);
    }),
    ndJsonDeserialize: having(["read"], function (name) {
      return read(this, name, true);
    }),
  },
};

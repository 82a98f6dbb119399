/**
 * Finds the first field in which a value of the user's code differs from the spec's. The code's values may come from
 * another realm, as in Jest, so nothing here uses `instanceof`.
 */
import { isRecord } from "immutable";
import type { Itf } from "../../../engine/step/trace.ts";
import { type ItfFields, mapEntries } from "../../../report/itf.ts";
import { keyText, plainCopy } from "../plain-data.ts";

export interface FieldDifference {
  /** The way to the field, such as `.server[n1].log[0]`. */
  readonly path: string;
  /** Undefined if the spec has no such field. */
  readonly expected: Itf | undefined;
  readonly actual: unknown;
  /** The fields or keys that the spec has, if the code has another one. */
  readonly knownFields?: readonly string[];
}

type Found = FieldDifference | null;

/** The records at the first two levels may omit fields: the state itself, and the outermost records of a variable. */
export const PARTIAL_LEVELS = 2;

export class ValueComparison {
  /** The number of values that were compared so far. A test that compares none must not pass. */
  valueCount = 0;

  /** `partialLevels` is the number of nested records that may omit fields. A list or a set ends them. */
  difference(expected: Itf, actual: unknown, partialLevels = 0): Found {
    const here = { path: "", expected, actual };
    const fields = expected as ItfFields;
    if (
      typeof expected !== "object" ||
      expected === null ||
      "#bigint" in fields ||
      "#unserializable" in fields
    ) {
      this.valueCount++;
      return plainCopy(expected) === actual ? null : here;
    }
    if (typeof actual !== "object" || actual === null) return here;
    const isIterable = Symbol.iterator in actual && !isRecord(actual);
    const entries = mapEntries(expected);
    if (entries !== null) {
      const given = entriesOf(actual, isIterable);
      return given === null ? here : this.#ofMap(entries, given, partialLevels);
    }
    const items = Array.isArray(expected) ? expected : (fields["#set"] ?? fields["#tup"]);
    if (!Array.isArray(items)) return isIterable ? here : this.#ofRecord(fields, actual, partialLevels);
    // TLA+ has one value for the empty sequence and the empty function.
    const isEmptyMap = Array.isArray(expected) && items.length === 0 && isEmptyLiteral(actual);
    if (!isIterable) return isEmptyMap ? null : here;
    this.valueCount++;
    const given = [...(actual as Iterable<unknown>)];
    if (!("#set" in fields)) return this.#ofList(items, given);
    return this.unmatched(items, given) === null ? null : { ...here, actual: given };
  }

  /** Returns the items of each side that have no equal on the other; null if there are none. */
  unmatched(
    expected: readonly Itf[],
    actual: readonly unknown[],
  ): { expected: Itf[]; actual: unknown[] } | null {
    const left = [...actual];
    const missing = expected.filter((item) => {
      const at = left.findIndex((other) => this.difference(item, other) === null);
      if (at >= 0) left.splice(at, 1);
      return at < 0;
    });
    return missing.length + left.length === 0 ? null : { expected: missing, actual: left };
  }

  #ofList(expected: readonly Itf[], actual: readonly unknown[]): Found {
    if (expected.length !== actual.length) return { path: "", expected, actual };
    for (const [at, item] of expected.entries()) {
      const found = this.difference(item, actual[at]);
      if (found !== null) return below(`[${at}]`, found);
    }
    return null;
  }

  #ofMap(
    expected: readonly (readonly [Itf, Itf])[],
    actual: Map<string, unknown>,
    partialLevels: number,
  ): Found {
    if (expected.length === 0) this.valueCount++;
    const knownFields = expected.map(([key]) => keyText(plainCopy(key)));
    for (const [name, item] of actual)
      if (!knownFields.includes(name))
        return { path: `[${name}]`, expected: undefined, actual: item, knownFields };
    for (const [at, name] of knownFields.entries()) {
      const found = this.difference(expected[at][1], actual.get(name), partialLevels);
      if (found !== null) return below(`[${name}]`, found);
    }
    return null;
  }

  #ofRecord(expected: ItfFields, given: object, partialLevels: number): Found {
    const actual = (isRecord(given) ? given.toObject() : given) as Readonly<Record<string, unknown>>;
    // A promise, or an object with private fields, must not pass for a record that omits all fields.
    const isOpaque = Object.keys(actual).length === 0 && !isEmptyLiteral(actual);
    if (isOpaque && !Object.keys(expected).some((name) => name in actual))
      return { path: "", expected, actual };
    for (const [name, item] of Object.entries(expected)) {
      // `in` also sees the getters of a class.
      if (partialLevels > 0 && !(name in actual)) continue;
      const found = this.difference(item, actual[name], partialLevels - 1);
      if (found !== null) return below(`.${name}`, found);
    }
    // In a partial record, a misspelt field must not pass for an omitted one, even if it is undefined.
    const isExtra = (name: string): boolean =>
      !Object.hasOwn(expected, name) && (partialLevels > 0 || actual[name] !== undefined);
    const extra = Object.keys(actual).find(isExtra);
    if (extra === undefined) return null;
    return {
      path: `.${extra}`,
      expected: undefined,
      actual: actual[extra],
      knownFields: Object.keys(expected),
    };
  }
}

function isEmptyLiteral(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  return Object.keys(value).length === 0 && (prototype === null || Object.getPrototypeOf(prototype) === null);
}

function below(step: string, found: FieldDifference): FieldDifference {
  return { ...found, path: step + found.path };
}

/** Returns the entries of an object, a Map or an Immutable.js Map; null for other collections. */
function entriesOf(actual: object, isIterable: boolean): Map<string, unknown> | null {
  if (!isIterable) return new Map(Object.entries(actual));
  const entries = [...(actual as Iterable<unknown>)];
  if (!("get" in actual) || !entries.every((entry) => Array.isArray(entry))) return null;
  return new Map(entries.map(([key, item]) => [keyText(key), item]));
}

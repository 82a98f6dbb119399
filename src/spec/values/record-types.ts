/**
 * The registry of a spec's record types. It lets a thread decode a record of a type that it has seen no instance of. A
 * type is identified by its name and fields. The wrapped `Record` (immutable.ts) registers each type when it is
 * created.
 */

import { Record as ImmutableRecord, isCollection, isRecord, List, type RecordOf } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { RuleError, SpecError, ValueError } from "../errors.ts";
import { Scoped } from "../scoped.ts";
import { isValueObject } from "./value.ts";

type AnyRecord = RecordOf<Record<string, unknown>>;
type Factory = (fields: Record<string, unknown>) => AnyRecord;

export interface RecordType {
  readonly name: string;
  readonly fields: readonly string[];
  /** `fields` as a set. No field has the name of a method. */
  readonly fieldSet: ReadonlySet<string>;
  readonly make: Factory;
  /** An instance with the default values. */
  readonly sample: AnyRecord;
}

/** A record without fields, which has only the members that all records share. */
const ANY_RECORD = ImmutableRecord({})();

const byKey = specScope.collection(new Map<string, RecordType>());
const byConstructor = specScope.collection(new Map<unknown, RecordType>());
const allFields = specScope.collection(new Set<string>());

const isInstance = Function.prototype[Symbol.hasInstance];
const isCopying = new Scoped(false);

/** The factories of the second copy of the spec's module, which the cross-check loads. */
const copies = specScope.collection(new Map<RecordType, Factory>());

/** Returns a type's factory in the cross-check's copy of the spec, so that `instanceof` and defaults work there. */
export function factoryOfCopy(type: RecordType): Factory {
  return copies.get(type) ?? type.make;
}

/** Loads a second copy of a spec. Its record types count as the same types as those of the first copy. */
export async function copyingTypes<T>(load: () => Promise<T>): Promise<T> {
  isCopying.value = true;
  try {
    return await load();
  } finally {
    isCopying.value = false;
  }
}

/** Calls `run`, which evaluates the cross-check's copy of the spec. Record types created meanwhile belong to it. */
export function runningCopy<T>(run: () => T): T {
  return isCopying.during(true, run);
}

function keyOf(name: string, fields: readonly string[]): string {
  return JSON.stringify([name, ...fields]);
}

/** Registers the type of `sample`. Types with the same name and the same fields are one type. */
export function registerRecordType(sample: AnyRecord): RecordType {
  const known = byConstructor.get(sample.constructor);
  if (known !== undefined) return known;
  const name = ImmutableRecord.getDescriptiveName(sample);
  const fields = [...sample.toSeq().keySeq()];
  const hiding = fields.find((field) => field in ANY_RECORD);
  if (hiding !== undefined)
    throw new SpecError(
      `the record ${name} has a field named ${hiding}, but Immutable.js already uses that name on every record; rename the field`,
    );
  if (fields.includes("length"))
    throw new SpecError(
      `the record ${name} has a field named length, which is not supported: Immutable.js would mistake an object such as {length: 0} for an empty list; rename the field`,
    );
  const key = keyOf(name, fields);
  let type = byKey.get(key);
  if (type === undefined) {
    const make = sample.constructor as unknown as Factory;
    type = { name, fields, fieldSet: new Set(fields), make, sample: make({}) };
    byKey.set(key, type);
    for (const field of fields) allFields.add(field);
  } else if (isCopying.value) {
    if (!copies.has(type)) copies.set(type, sample.constructor as unknown as Factory);
  } else if (!sameDefaults(type, sample)) {
    throw new SpecError(
      `two record types are named ${name} and have the same fields; give them different names`,
    );
  }
  // Decoding uses the first factory of a type, so `instanceof` with a later one must accept those records too.
  if (type.make !== (sample.constructor as unknown))
    Object.defineProperty(sample.constructor, Symbol.hasInstance, {
      value(this: Factory, one: object): boolean {
        return isInstance.call(this, one) || (byConstructor.has(this) && one instanceof type.make);
      },
    });
  byConstructor.set(sample.constructor, type);
  return type;
}

function sameDefaults(type: RecordType, sample: AnyRecord): boolean {
  const ours = type.sample;
  // Call the factory without `this`, because `sample.constructor(...)` would reinitialize the sample.
  const make = sample.constructor as unknown as Factory;
  const theirs = make({});
  return List(ours.toSeq().valueSeq()).equals(List(theirs.toSeq().valueSeq()));
}

/** Returns the type of a record. Refuses subclasses, because decoding cannot restore their methods. */
export function recordTypeOf(record: AnyRecord): RecordType {
  const known = byConstructor.get(record.constructor);
  if (known !== undefined) return known;
  if (/^class\b/.test(Function.prototype.toString.call(record.constructor)))
    throw new ValueError(
      `is an instance of a class that extends Record (${ImmutableRecord.getDescriptiveName(record)}), which is not supported; use a plain Record, and functions instead of methods`,
    );
  return registerRecordType(record);
}

/** Throws if a value contains a record that Immutable's `is` cannot tell from a record of another type. */
export function refuseLookalikes(value: unknown): void {
  if (isRecord(value)) {
    const type = recordTypeOf(value as AnyRecord);
    const fields = `${type.fields.toSorted()}`;
    const other = [...byKey.values()].find((one) => one !== type && `${one.fields.toSorted()}` === fields);
    if (other !== undefined)
      throw new RuleError(
        `cannot tell the record types ${type.name} and ${other.name} apart, because they have the same fields; rename a field, or use one type with a field "type"`,
      );
  }
  if (isValueObject(value)) Object.values(value).forEach(refuseLookalikes);
  else if (isRecord(value) || isCollection(value) || Array.isArray(value))
    [...(value as [])].forEach(refuseLookalikes);
}

/** Returns the names of a record's fields, without reading a record that is a proxy. Also takes a factory's prototype. */
export function fieldsOfRecord(record: object): readonly string[] {
  return (record.constructor.prototype as { readonly _keys: readonly string[] })._keys;
}

/** Returns whether any record type has this field. If so, reading it from other records is not taken for a typo. */
export function isFieldOfAny(field: string): boolean {
  return allFields.has(field);
}

/** Set while this thread decodes the states of another version of the spec, whose records may have more or fewer fields. */
export const acceptsOtherFields = new Scoped(false);

export function findRecordType(name: string, fields: readonly string[]): RecordType | undefined {
  const exact = byKey.get(keyOf(name, fields));
  if (exact !== undefined || !acceptsOtherFields.value) return exact;
  const isComparable = ({ fieldSet }: RecordType): boolean =>
    fields.filter((field) => fieldSet.has(field)).length === Math.min(fields.length, fieldSet.size);
  return [...byKey.values()].find((type) => type.name === name && isComparable(type));
}

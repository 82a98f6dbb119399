/**
 * The Immutable record types of a spec, so that a record can be rebuilt from its canonical encoding in a
 * thread that never saw an instance. A type is known by its name and fields; a spec's `Record` is wrapped
 * (see immutable.ts) so that every type is registered when it is made.
 */
import { Record as ImmutableRecord, List, type RecordOf } from "immutable";
import { SpecError, ValueError } from "../errors.ts";

type AnyRecord = RecordOf<Record<string, unknown>>;
type Factory = (fields: Record<string, unknown>) => AnyRecord;

export interface RecordType {
  readonly name: string;
  readonly fields: readonly string[];
  /** The same fields; none has the name of a method. */
  readonly fieldSet: ReadonlySet<string>;
  readonly make: Factory;
  /** An instance with the default values. */
  readonly sample: AnyRecord;
}

/** Has the members that every record has beside its fields. */
const ANY_RECORD = ImmutableRecord({})();

const byKey = new Map<string, RecordType>();
const byConstructor = new Map<unknown, RecordType>();
/** The fields of all types. */
const allFields = new Set<string>();

let isCopying = false;

/** The factories that the second copy of a spec has made. */
const copies = new Map<RecordType, Factory>();

/** Returns the factory of a type in the second copy: `instanceof` asks for it, and its default values have that copy's ids. */
export function factoryOfCopy(type: RecordType): Factory {
  return copies.get(type) ?? type.make;
}

/** Loads a second copy of a spec, whose record types are those of the first. */
export async function copyingTypes<T>(load: () => Promise<T>): Promise<T> {
  isCopying = true;
  try {
    return await load();
  } finally {
    isCopying = false;
  }
}

/** Runs functions of the second copy, which may make record types too. */
export function runningCopy<T>(run: () => T): T {
  isCopying = true;
  try {
    return run();
  } finally {
    isCopying = false;
  }
}

function keyOf(name: string, fields: readonly string[]): string {
  return JSON.stringify([name, ...fields]);
}

/** Registers a type by a sample instance; the same name with the same fields is the same type. */
export function registerRecordType(sample: AnyRecord): RecordType {
  const known = byConstructor.get(sample.constructor);
  if (known !== undefined) return known;
  const name = ImmutableRecord.getDescriptiveName(sample);
  const fields = [...sample.toSeq().keySeq()];
  const hiding = fields.find((field) => field in ANY_RECORD);
  if (hiding !== undefined)
    throw new SpecError(
      `the record ${name} has a field ${hiding}, by which Immutable.js has something else on every record; name it otherwise`,
    );
  if (fields.includes("length"))
    throw new SpecError(
      `the record ${name} has a field length; Immutable.js takes what is given as {length: 0} for an empty list, and ignores it; name it otherwise`,
    );
  const key = keyOf(name, fields);
  let type = byKey.get(key);
  if (type === undefined) {
    const make = sample.constructor as unknown as Factory;
    type = { name, fields, fieldSet: new Set(fields), make, sample: make({}) };
    byKey.set(key, type);
    for (const field of fields) allFields.add(field);
  } else if (isCopying) {
    if (!copies.has(type)) copies.set(type, sample.constructor as unknown as Factory);
  } else if (!sameDefaults(type, sample)) {
    throw new SpecError(
      `two record types are named ${name} and have the same fields; give them different names`,
    );
  }
  byConstructor.set(sample.constructor, type);
  return type;
}

function sameDefaults(type: RecordType, sample: AnyRecord): boolean {
  const ours = type.sample;
  // Called as a method of the sample, the factory would make the sample anew.
  const make = sample.constructor as unknown as Factory;
  const theirs = make({});
  return List(ours.toSeq().valueSeq()).equals(List(theirs.toSeq().valueSeq()));
}

/** The type of a record instance. Refuses subclasses, whose methods an encoding cannot bring back. */
export function recordTypeOf(record: AnyRecord): RecordType {
  const known = byConstructor.get(record.constructor);
  if (known !== undefined) return known;
  if (/^class\b/.test(Function.prototype.toString.call(record.constructor)))
    throw new ValueError(
      `is a class that extends Record (${ImmutableRecord.getDescriptiveName(record)}); use Record and functions`,
    );
  return registerRecordType(record);
}

/** Whether any record type has a field. What reads it may be given records of several types. */
export function isFieldOfAny(field: string): boolean {
  return allFields.has(field);
}

export function findRecordType(name: string, fields: readonly string[]): RecordType | undefined {
  return byKey.get(keyOf(name, fields));
}

/** Looks into the records and messages of a spec. */
import { isRecord } from "immutable";
import { isValueObject, value } from "../../spec/values/value.ts";

/** Returns the names and values of the fields; none for a value that is no record. */
export function fieldsOf(given: unknown): [string, unknown][] {
  if (isRecord(given)) return Object.entries(given.toObject());
  return isValueObject(given) ? Object.entries(given) : [];
}

export function fieldOf(given: unknown, name: string): unknown {
  return fieldsOf(given).find(([other]) => other === name)?.[1];
}

/** Returns a record or message with some fields replaced. */
export function withFields(given: unknown, fields: readonly (readonly [string, unknown])[]): unknown {
  const changes = Object.fromEntries(fields);
  return isRecord(given)
    ? given.merge(changes)
    : value({ ...Object.fromEntries(fieldsOf(given)), ...changes });
}

/** Whether a value may name the role or phase of a node. */
export function isControl(given: unknown): given is string | boolean {
  return typeof given === "string" || typeof given === "boolean";
}

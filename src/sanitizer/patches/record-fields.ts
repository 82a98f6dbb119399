/** Refuses the unknown fields that the methods and the factory of a record would ignore. */
import { Record } from "immutable";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { didYouMean, isNear } from "../../spec/did-you-mean.ts";
import { Scoped } from "../../spec/scoped.ts";
import { hasWord } from "../../spec/source-facts.ts";
import { refuseMistake } from "../../spec/values/mistakes.ts";
import { fieldsOfRecord } from "../../spec/values/record-types.ts";
import { isPlainObject } from "../../spec/values/value.ts";
import { isLoading } from "./clocks.ts";

type AnyRecord = Record<object>;
type Method = (this: AnyRecord, first: unknown, second?: unknown) => unknown;

/** `hasIn` calls `get` for fields that may be unknown. */
const isAsking = new Scoped(false);
let isWatching = false;

function refuseField(verb: string, record: AnyRecord, field: unknown): void {
  if (isAsking.value || (currentAttempt() === null && !isLoading())) return;
  const name = typeof field === "object" ? "that is no string" : String(field);
  refuseMistake(
    `${verb} the unknown field ${name} of the record ${Record.getDescriptiveName(record)}${didYouMean(name, fieldsOfRecord(record))}`,
  );
}

/** A record may have a field only with some parameters. The spec may read it with a default, or remove it. */
function mayBeAbsent(record: AnyRecord, field: unknown): boolean {
  if (typeof field !== "string" || !hasWord(field)) return false;
  return !fieldsOfRecord(record).some((known) => isNear(known, field));
}

/** Patching `get` and `set` is enough, because the other methods, such as `merge` and `setIn`, call them. */
export function refuseUnknownFields(): void {
  if (isWatching) return;
  isWatching = true;
  const prototype = Record.prototype as { [name in "get" | "set" | "hasIn"]: Method };
  const { get, set, hasIn } = prototype;
  prototype.get = function (field, otherwise) {
    const found = get.call(this, field, otherwise);
    const isUnknown = found === otherwise && !this.has(field as string);
    if (isUnknown && (otherwise === undefined || !mayBeAbsent(this, field)))
      refuseField("reads", this, field);
    return found;
  };
  prototype.set = function (field, item) {
    const made = set.call(this, field, item);
    const isUnknown = made === this && !this.has(field as string);
    if (isUnknown && (item !== undefined || !mayBeAbsent(this, field))) refuseField("sets", this, field);
    return made;
  };
  prototype.hasIn = function (path) {
    return isAsking.during(true, () => hasIn.call(this, path));
  };
}

/**
 * Wraps the argument of a record's factory. Only an object literal is checked, because a record may pick its fields from a
 * message or from the parameters of an action. Further fields are also accepted if no field keeps its default.
 */
export function recordFields(factory: { readonly prototype: AnyRecord }, given: unknown): unknown {
  if (!isPlainObject(given) || Object.getPrototypeOf(given) !== Object.prototype) return given;
  const record = factory.prototype;
  const fields = fieldsOfRecord(record);
  const unknown = Object.keys(given).find((name) => !fields.includes(name));
  if (unknown !== undefined && !fields.every((name) => name in given)) refuseField("sets", record, unknown);
  return given;
}

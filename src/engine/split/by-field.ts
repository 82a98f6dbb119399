/** Splits a record or value object that holds collections. Each field has its own SplitValue. */
import { isRecord } from "immutable";
import { type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject, value as valueObject } from "../../spec/values/value.ts";
import { fieldOf } from "../evaluation/observe.ts";
import { type FieldReader, proxyOf, RecordProxy } from "../evaluation/record-proxy.ts";
import { type PartReader, type PartWrite, PlanMismatch, type SplitValue } from "./split.ts";

const VALUE_OBJECT: object = Object.getPrototypeOf(valueObject({}));

/** `type`: the record type; null for a value object. */
export function byField(type: RecordType | null, splits: ReadonlyMap<string, SplitValue>): SplitValue {
  // The PartReader behind each proxy of the record.
  const readers = new WeakMap<FieldReader, PartReader>();
  return { joined, proxy: recordProxy, write };

  function mapFields<T>(make: (split: SplitValue) => T): Record<string, T> {
    return Object.fromEntries([...splits].map(([field, split]) => [field, make(split)]));
  }

  function joined(reader: PartReader): unknown {
    const fields = mapFields((split) => split.joined(reader));
    return type === null ? valueObject(fields) : type.make(fields);
  }

  function recordProxy(reader: PartReader): unknown {
    if (type === null) {
      const fields = mapFields((split) => ({ enumerable: true, get: () => split.proxy(reader) }));
      return Object.freeze(Object.create(VALUE_OBJECT, fields));
    }
    const readRecord: FieldReader["readRecord"] = () => type.make(mapFields((split) => split.proxy(reader)));
    const fields: FieldReader = {
      readField: (_, field) => splits.get(field)!.proxy(reader),
      readRecord,
      peekRecord: readRecord,
    };
    readers.set(fields, reader);
    return new RecordProxy(fields, -1, type).record;
  }

  function write(value: unknown, reader: PartReader | null, writes: PartWrite[]): void {
    const proxy = proxyOf(value);
    if (proxy !== undefined && readers.get(proxy.reader) === reader)
      for (const [field, made] of proxy.changed) splits.get(field)!.write(made, reader, writes);
    else if (fits(value))
      for (const [field, split] of splits) split.write(fieldOf(value, field), reader, writes);
    else throw new PlanMismatch();
  }

  function fits(value: unknown): boolean {
    if (type !== null) return isRecord(value) && recordTypeOf(value as never) === type;
    if (!isValueObject(value)) return false;
    const fields = Reflect.ownKeys(value);
    return fields.length === splits.size && fields.every((field) => splits.has(field as string));
  }
}

/** Splits a record or value object that holds collections. Each field has its own Split. */
import { isRecord } from "immutable";
import { type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject, value as valueObject } from "../../spec/values/value.ts";
import { fieldOf } from "../evaluation/observe.ts";
import { type FieldReader, proxyOf, RecordProxy } from "../evaluation/record-proxy.ts";
import { type PartReader, PlanMismatch, type Split, type Write } from "./split.ts";

const VALUE_OBJECT: object = Object.getPrototypeOf(valueObject({}));

export class ByField implements Split {
  /** The record type; null for a value object. */
  readonly #type: RecordType | null;
  readonly #fields: ReadonlyMap<string, Split>;
  /** The PartReader behind each proxy of the record. */
  readonly #readers = new WeakMap<FieldReader, PartReader>();

  constructor(type: RecordType | null, fields: ReadonlyMap<string, Split>) {
    this.#type = type;
    this.#fields = fields;
  }

  #byField<T>(make: (split: Split) => T): Record<string, T> {
    return Object.fromEntries([...this.#fields].map(([field, split]) => [field, make(split)]));
  }

  joined(reader: PartReader): unknown {
    const fields = this.#byField((split) => split.joined(reader));
    return this.#type === null ? valueObject(fields) : this.#type.make(fields);
  }

  proxy(reader: PartReader): unknown {
    const type = this.#type;
    if (type === null) {
      const fields = this.#byField((split) => ({ enumerable: true, get: () => split.proxy(reader) }));
      return Object.freeze(Object.create(VALUE_OBJECT, fields));
    }
    const readRecord: FieldReader["readRecord"] = () =>
      type.make(this.#byField((split) => split.proxy(reader)));
    const fields: FieldReader = {
      readField: (_, field) => this.#fields.get(field)!.proxy(reader),
      readRecord,
      peekRecord: readRecord,
    };
    this.#readers.set(fields, reader);
    return new RecordProxy(fields, -1, type).record;
  }

  write(value: unknown, reader: PartReader | null, writes: Write[]): void {
    const proxy = proxyOf(value);
    if (proxy !== undefined && this.#readers.get(proxy.reader) === reader)
      for (const [field, made] of proxy.changed) this.#fields.get(field)!.write(made, reader, writes);
    else if (this.#fits(value))
      for (const [field, split] of this.#fields) split.write(fieldOf(value, field), reader, writes);
    else throw new PlanMismatch();
  }

  #fits(value: unknown): boolean {
    if (this.#type !== null) return isRecord(value) && recordTypeOf(value as never) === this.#type;
    if (!isValueObject(value)) return false;
    const fields = Reflect.ownKeys(value);
    return fields.length === this.#fields.size && fields.every((field) => this.#fields.has(field as string));
  }
}

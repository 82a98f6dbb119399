/**
 * The proxy that a spec gets in place of a record. It reports field reads to its reader, and tracks changed fields.
 *
 * `set`, `merge`, `update` and the path methods return a new proxy and do not read the other fields. Any other method
 * (equals, toJS, iteration, withMutations) reads the whole record. Asking for the record's type is no read.
 */
import { Record as ImmutableRecord, isCollection, isRecord, Seq } from "immutable";
import { callSite } from "../../spec/call-site.ts";
import { didYouMean, isProbe } from "../../spec/did-you-mean.ts";
import { refuseEqualDefaults } from "../../spec/equal-defaults.ts";
import { RuleError } from "../../spec/errors.ts";
import { saysUndefined } from "../../spec/source-facts.ts";
import { INSPECT } from "../../spec/values/printing.ts";
import { isFieldOfAny, type RecordType } from "../../spec/values/record-types.ts";
import { isPlainObject, isValueObject, SELF } from "../../spec/values/value.ts";

type AnyRecord = ImmutableRecord<Record<string, unknown>>;

export interface FieldReader {
  readField(slot: number, field: string): unknown;
  /** Returns the record in a slot, and records a read of the whole part. */
  readRecord(slot: number): AnyRecord;
  /** Returns the record in a slot for printing, without recording a read. */
  peekRecord(slot: number): AnyRecord;
}

/** A field that a spec has set, and its value. */
export type FieldChange = readonly [field: string, value: unknown];

/** The target of a JavaScript Proxy. It inherits from the record's type, and points to the RecordProxy. */
type Target = new (proxy: RecordProxy) => { readonly proxy: RecordProxy };

const targets = new WeakMap<RecordType, Target>();

/** Reading this key of a proxied record returns its RecordProxy. A WeakMap would slow garbage collection. */
const PROXY = Symbol("the view behind a record");

function targetOf(type: RecordType): Target {
  let target = targets.get(type);
  if (target === undefined) {
    target = class {
      readonly proxy: RecordProxy;
      constructor(proxy: RecordProxy) {
        this.proxy = proxy;
      }
    };
    // Node.js finds this method on the target when it prints a value, and calls it on the proxy.
    function inspect(this: object): AnyRecord {
      return proxyOf(this)!.peek();
    }
    Object.defineProperty(target.prototype, INSPECT, { value: inspect });
    Object.setPrototypeOf(target.prototype, type.sample);
    targets.set(type, target);
  }
  return target;
}

/** Returns the RecordProxy behind a record; undefined for other values. */
export function proxyOf(value: unknown): RecordProxy | undefined {
  const proxy = value instanceof ImmutableRecord ? (value as { [PROXY]?: RecordProxy })[PROXY] : undefined;
  return proxy?.record === value ? proxy : undefined;
}

export class RecordProxy implements ProxyHandler<object> {
  readonly reader: FieldReader;
  readonly slot: number;
  readonly type: RecordType;
  /** Has each field once. An array is copied faster than a Map. */
  readonly changed: FieldChange[];
  /** The object that the spec is given. */
  readonly record: object;
  /** If this proxy is the result of an update such as `set`: the proxied record that was updated. */
  readonly parent: object | undefined;
  readonly #Target: Target;

  constructor(reader: FieldReader, slot: number, type: RecordType, parent: RecordProxy | null = null) {
    this.parent = parent?.record;
    this.#Target = parent === null ? targetOf(type) : parent.#Target;
    this.reader = reader;
    this.slot = slot;
    this.type = type;
    this.changed = parent === null ? [] : parent.changed.slice();
    this.record = new Proxy(new this.#Target(this), this);
  }

  get(_target: object, key: string | symbol): unknown {
    if (key === PROXY) return this;
    if (key === SELF) return this.record;
    const { sample, fieldSet } = this.type;
    if (typeof key === "string") {
      if (fieldSet.has(key)) return this.#field(key);
      const method = this.#method(key);
      if (method !== undefined) return method;
      // Immutable.js reads these keys to recognize a record and its type.
      if (key === "constructor" || key.startsWith("@@__IMMUTABLE")) return sample[key];
      this.#expectNoSlip(key);
    }
    const record = this.#whole();
    const member = Reflect.get(record, key, record) as unknown;
    return typeof member === "function" ? member.bind(record) : member;
  }

  set(_target: object, key: string | symbol): never {
    throw new RuleError(`assigns to the field ${String(key)} of an immutable record; use set() instead`);
  }

  ownKeys(): (string | symbol)[] {
    return Reflect.ownKeys(this.#whole());
  }

  getOwnPropertyDescriptor(_target: object, key: string | symbol): PropertyDescriptor | undefined {
    const own = Reflect.getOwnPropertyDescriptor(this.#whole(), key);
    return own === undefined ? undefined : { ...own, configurable: true };
  }

  /** Returns the record for printing, without recording a read. */
  peek(): AnyRecord {
    return this.#withChanges(this.reader.peekRecord(this.slot));
  }

  /** Returns the named method if it can avoid reading the whole record; else undefined. */
  #method(name: string): ((...given: never[]) => unknown) | undefined {
    const { sample } = this.type;
    switch (name) {
      case "has":
        return (field: string) => sample.has(field);
      case "get":
        return (field: string, otherwise?: unknown) =>
          sample.has(field) ? this.#field(field) : sample.get(field, otherwise);
      case "set":
        return (field: string, value: unknown) => this.#withField(this.#known(field, value), value);
      case "remove":
      case "delete":
        return (field: string) => this.#withField(field, undefined);
      case "merge":
        return (...given: readonly object[]) => this.#merged(given);
      case "update":
        return (...given: readonly unknown[]) => this.#updated(given);
      // These methods change the first field of their path.
      case "setIn":
      case "updateIn":
      case "deleteIn":
      case "removeIn":
      case "mergeIn":
      case "mergeDeepIn":
        return (path: Iterable<unknown>, ...given: unknown[]) =>
          // Immutable.js throws if the path is a string.
          typeof path === "string"
            ? sample.getIn(path as never)
            : this.#changedByPath(name, [...path], given);
      default:
        return;
    }
  }

  /** Implements `update(change)`, `update(field, change)` and `update(field, otherwise, change)`. */
  #updated(given: readonly unknown[]): unknown {
    const change = given.at(-1) as (value: unknown) => unknown;
    if (given.length === 1) return change(this.record);
    const [field] = given as [string];
    this.#known(field, null);
    const made = change(this.#field(field));
    return this.#withField(this.#known(field, made), made);
  }

  /**
   * Throws if the field is unknown, because Immutable.js would ignore it. Also throws if `value` is an accidental
   * `undefined`, because Immutable.js would reset the field to its default: a missing `return` could empty a log.
   */
  #known(field: string, value: unknown): string {
    const { sample, name, fields, fieldSet } = this.type;
    if (fieldSet.has(field) || sample.has(field)) {
      if (value !== undefined || sample.get(field) === undefined || saysUndefined(callSite())) return field;
      throw new RuleError(
        `sets the field ${field} of the record ${name} to undefined; did you forget return in a function? To reset the field to its default, use remove("${field}")`,
      );
    }
    throw new RuleError(`sets the unknown field ${field} of the record ${name}${didYouMean(field, fields)}`);
  }

  /** Throws if no record type has a field `name`. Otherwise such a typo would silently read as `undefined`. */
  #expectNoSlip(name: string): void {
    const { sample, name: type, fields } = this.type;
    // Immutable.js reads `size` and `length` to find out whether it is given a collection.
    if (name in sample || isProbe(name) || name === "size" || name === "length" || isFieldOfAny(name)) return;
    throw new RuleError(`reads the unknown field ${name} of the record ${type}${didYouMean(name, fields)}`);
  }

  #field(field: string): unknown {
    const at = this.positionOfChange(field);
    return at < 0 ? this.reader.readField(this.slot, field) : this.changed[at][1];
  }

  /** Returns the position of a field in `changed`, or -1. */
  positionOfChange(field: string): number {
    const { changed } = this;
    let at = changed.length - 1;
    while (at >= 0 && changed[at][0] !== field) at--;
    return at;
  }

  #withField(field: string, value: unknown): object {
    const updated = this.#copy();
    updated.#put(field, value);
    return updated.record;
  }

  #merged(given: readonly object[]): object {
    const updated = this.#copy();
    for (const fields of given)
      if (isPlainObject(fields))
        for (const field of Object.keys(fields)) {
          const value = fields[field];
          updated.#put(this.#known(field, value), value);
        }
      else
        for (const [field, value] of Seq.Keyed<string, unknown>(fields as never).entries())
          updated.#put(field, value);
    return updated.record;
  }

  #copy(): RecordProxy {
    return new RecordProxy(this.reader, this.slot, this.type, this);
  }

  /** Sets a field of a proxy that the spec has not got yet. As in Immutable.js, `undefined` sets the default value. */
  #put(field: string, value: unknown): void {
    const { sample, fieldSet } = this.type;
    // The patch of `set` decides about an unknown field.
    if (!fieldSet.has(field) && !sample.has(field)) return void sample.set(field, value);
    const known = this.positionOfChange(field);
    this.changed[known < 0 ? this.changed.length : known] = [
      field,
      value === undefined ? sample.get(field) : value,
    ];
  }

  #changedByPath(method: string, path: readonly unknown[], given: readonly unknown[]): unknown {
    const [first] = path;
    const { sample } = this.type;
    const isField = typeof first === "string" && sample.has(first);
    // Apply the method to a default record that holds just this field, so that no other field is read.
    const record = isField ? sample.set(first, this.#field(first)) : this.#whole();
    const made = (record as unknown as Record<string, (...all: unknown[]) => AnyRecord>)[method](
      path,
      ...given,
    );
    return isField ? this.#withField(first, made.get(first, undefined)) : made;
  }

  #whole(): AnyRecord {
    return this.#withChanges(this.reader.readRecord(this.slot));
  }

  #withChanges(record: AnyRecord): AnyRecord {
    return this.changed.length === 0 ? record : record.merge(this.changed as [string, unknown][]);
  }
}

export function holdsProxy(value: unknown): boolean {
  if (proxyOf(value) !== undefined) return true;
  if (isValueObject(value)) return Object.values(value).some(holdsProxy);
  if (isRecord(value)) return value.toSeq().some(holdsProxy);
  return (
    isCollection(value) && value.some((item, key) => holdsProxy(item) || (key !== item && holdsProxy(key)))
  );
}

refuseEqualDefaults(holdsProxy);

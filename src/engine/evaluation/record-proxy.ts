/**
 * A record of a state as a spec is given it. The view tells its reader which fields the spec reads, and keeps those
 * that it changes.
 *
 * A plain read is of one field. `set`, `merge`, `update` and methods that take a path return another view, which knows
 * the fields that it changed; the others stay as they are, whatever they are. Anything else (equals, toJS, iteration,
 * withMutations, ...) is done to the record itself, and is a read of all of it. What follows from the record's type
 * alone is no read.
 */
import { Record as ImmutableRecord, isCollection, isRecord, Seq } from "immutable";
import { callSite } from "../../spec/call-site.ts";
import { didYouMean, isProbe } from "../../spec/did-you-mean.ts";
import { refuseEqualDefaults } from "../../spec/equal-defaults.ts";
import { RuleError } from "../../spec/errors.ts";
import { saysUndefined } from "../../spec/source-facts.ts";
import { INSPECT } from "../../spec/values/printing.ts";
import { isFieldOfAny, type RecordType } from "../../spec/values/record-types.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";

type AnyRecord = ImmutableRecord<Record<string, unknown>>;

/** The source of what a view is asked for. */
export interface FieldReader {
  readField(slot: number, field: string): unknown;
  /** Returns the whole record at a location, and notes a read of all of it. */
  readRecord(slot: number): AnyRecord;
  /** Returns the same record for printing, which is no read. */
  peekRecord(slot: number): AnyRecord;
}

const NO_CHANGES: ReadonlyMap<string, unknown> = new Map();

/** The object behind a proxy. It has the record's type, and knows the view. */
type Target = new (proxy: RecordProxy) => { readonly proxy: RecordProxy };

const targets = new WeakMap<RecordType, Target>();

/** Under this name a proxy gives its view. A WeakMap of all views would keep the garbage collector busy. */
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
    // Node.js looks for this method when it prints a value, and calls it for the proxy.
    function inspect(this: object): AnyRecord {
      return proxyOf(this)!.peek();
    }
    Object.defineProperty(target.prototype, INSPECT, { value: inspect });
    Object.setPrototypeOf(target.prototype, type.sample);
    targets.set(type, target);
  }
  return target;
}

/** Returns the view behind a record; undefined for other values. */
export function proxyOf(value: unknown): RecordProxy | undefined {
  const proxy = value instanceof ImmutableRecord ? (value as { [PROXY]?: RecordProxy })[PROXY] : undefined;
  return proxy?.record === value ? proxy : undefined;
}

export class RecordProxy implements ProxyHandler<object> {
  readonly reader: FieldReader;
  readonly slot: number;
  readonly type: RecordType;
  /** Fields that were changed, with their values. */
  readonly changed: ReadonlyMap<string, unknown>;
  /** The proxy that the spec is given. */
  readonly record: object;
  /** The proxy that this one is an update of. */
  readonly parent: object | undefined;

  constructor(
    reader: FieldReader,
    slot: number,
    type: RecordType,
    changed: ReadonlyMap<string, unknown> = NO_CHANGES,
    parent?: object,
  ) {
    this.parent = parent;
    this.reader = reader;
    this.slot = slot;
    this.type = type;
    this.changed = changed;
    this.record = new Proxy(new (targetOf(type))(this), this);
  }

  get(_target: object, key: string | symbol): unknown {
    if (key === PROXY) return this;
    const { sample, fieldSet } = this.type;
    if (typeof key === "string") {
      if (fieldSet.has(key)) return this.#field(key);
      // Immutable.js reads these to find out that it is a record, and of which type.
      if (key === "constructor" || key.startsWith("@@__IMMUTABLE")) return Reflect.get(sample, key, sample);
      const method = this.#method(key);
      if (method !== undefined) return method;
      this.#expectNoSlip(key);
    }
    const record = this.#whole();
    const member = Reflect.get(record, key, record) as unknown;
    return typeof member === "function" ? member.bind(record) : member;
  }

  set(_target: object, key: string | symbol): never {
    throw new RuleError(`assigns the field ${String(key)} of a record; records do not change, use set()`);
  }

  ownKeys(): (string | symbol)[] {
    return Reflect.ownKeys(this.#whole());
  }

  getOwnPropertyDescriptor(_target: object, key: string | symbol): PropertyDescriptor | undefined {
    const own = Reflect.getOwnPropertyDescriptor(this.#whole(), key);
    return own === undefined ? undefined : { ...own, configurable: true };
  }

  /** Returns the record for printing, which is no read. */
  peek(): AnyRecord {
    return this.#withChanges(this.reader.peekRecord(this.slot));
  }

  /** Returns a method that need not read all of the record; undefined for other names. */
  #method(name: string): ((...given: never[]) => unknown) | undefined {
    const { sample } = this.type;
    switch (name) {
      case "has":
        return (field: string) => sample.has(field);
      case "get":
        return (field: string, otherwise?: unknown) => (sample.has(field) ? this.#field(field) : otherwise);
      case "set":
        return (field: string, value: unknown) => this.#withFields([[this.#known(field, value), value]]);
      case "remove":
      case "delete":
        return (field: string) => this.#withFields([[field, undefined]]);
      case "merge":
        return (...given: readonly object[]) =>
          this.#withFields(
            given.flatMap((fields) =>
              entriesOf(fields).map(([field, value]): [string, unknown] => [
                isPlainObject(fields) ? this.#known(field, value) : field,
                value,
              ]),
            ),
          );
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
          // Immutable.js throws for a text in place of a path.
          typeof path === "string"
            ? sample.getIn(path as never)
            : this.#changedByPath(name, [...path], given);
      default:
        return;
    }
  }

  /** `update(change)`, `update(field, change)` or `update(field, otherwise, change)`. */
  #updated(given: readonly unknown[]): unknown {
    const change = given.at(-1) as (value: unknown) => unknown;
    if (given.length === 1) return change(this.record);
    const [field] = given as [string];
    this.#known(field, null);
    const made = change(this.#field(field));
    return this.#withFields([[this.#known(field, made), made]]);
  }

  /**
   * Immutable.js ignores a field that a record does not have, and replaces `undefined` by the default value. Where a
   * spec names one field, neither can be meant, unless it writes `undefined`: a function that forgets `return` would
   * empty a log.
   */
  #known(field: string, value: unknown): string {
    const { sample, name, fields } = this.type;
    if (sample.has(field)) {
      if (value !== undefined || sample.get(field) === undefined || saysUndefined(callSite())) return field;
      throw new RuleError(
        `sets the field ${field} of a ${name} to undefined; did a function forget return? remove("${field}") gives it its default value`,
      );
    }
    throw new RuleError(`sets the field ${field}, which a ${name} does not have${didYouMean(field, fields)}`);
  }

  /** Refuses a name that no record has. It would be `undefined`, and every comparison with it false. */
  #expectNoSlip(name: string): void {
    const { sample, name: type, fields } = this.type;
    // Immutable.js reads `size` and `length` to find out whether it is given a collection.
    if (name in sample || isProbe(name) || name === "size" || name === "length" || isFieldOfAny(name)) return;
    throw new RuleError(`reads ${name}, which a ${type} does not have${didYouMean(name, fields)}`);
  }

  #field(field: string): unknown {
    return this.changed.has(field) ? this.changed.get(field) : this.reader.readField(this.slot, field);
  }

  #withFields(fields: readonly (readonly [string, unknown])[]): object {
    const { sample } = this.type;
    const changed = new Map(this.changed);
    // As in Immutable.js, a field that the record does not have is ignored, and one set to undefined gets its default
    // value.
    for (const [field, value] of fields)
      if (sample.has(field)) changed.set(field, value === undefined ? sample.get(field) : value);
    return new RecordProxy(this.reader, this.slot, this.type, changed, this.record).record;
  }

  #changedByPath(method: string, path: readonly unknown[], given: readonly unknown[]): unknown {
    const [first] = path;
    const { sample } = this.type;
    const isField = typeof first === "string" && sample.has(first);
    // This record has the value of one field, and default values for all others, so no other field is read.
    const record = isField ? sample.set(first, this.#field(first)) : this.#whole();
    const made = (record as unknown as Record<string, (...all: unknown[]) => AnyRecord>)[method](
      path,
      ...given,
    );
    return isField ? this.#withFields([[first, made.get(first, undefined)]]) : made;
  }

  #whole(): AnyRecord {
    return this.#withChanges(this.reader.readRecord(this.slot));
  }

  #withChanges(record: AnyRecord): AnyRecord {
    return record.merge(this.changed as unknown as Iterable<[string, unknown]>);
  }
}

/** Whether a value is a view of a record, or holds one. */
export function holdsView(value: unknown): boolean {
  if (proxyOf(value) !== undefined) return true;
  if (isValueObject(value)) return Object.values(value).some(holdsView);
  if (isRecord(value)) return value.toSeq().some(holdsView);
  return (
    isCollection(value) && value.some((item, key) => holdsView(item) || (key !== item && holdsView(key)))
  );
}

refuseEqualDefaults(holdsView);

function entriesOf(fields: object): [string, unknown][] {
  return isPlainObject(fields)
    ? Object.entries(fields)
    : [...Seq.Keyed<string, unknown>(fields as never).entries()];
}

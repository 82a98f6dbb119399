/**
 * The replacements for JavaScript's Set, Map, WeakSet and WeakMap in a spec. A key that is a record, a collection or a
 * value object is compared like a spec's `===` (engine/identity/comparisons.ts). All other keys work as they do
 * natively.
 */
import { hash, isIndexed } from "immutable";
import { holdsProxy } from "../../engine/evaluation/record-proxy.ts";
import {
  currentAttempt,
  type IdentityAttempt,
  identical,
  isValue,
} from "../../engine/identity/comparisons.ts";
import { refuseMistake } from "../../spec/values/mistakes.ts";
import { areOneSubset, Unordered } from "../../spec/values/unordered.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";
import { refuseLookalikes } from "./literals.ts";

/** Indexes the value keys of one table by hash, so that an equal key can be found. */
class Keys {
  readonly #byHash = new Map<number, object[]>();
  /** Keys that contain proxies. Hashing such a key would read all its fields. Emptied after each evaluation attempt. */
  #unhashed: object[] = [];

  add(key: object): void {
    if (holdsProxy(key)) this.#unhashed.push(key);
    else this.#byHash.set(hash(key), [...(this.#byHash.get(hash(key)) ?? []), key]);
  }

  forgetViews(): void {
    this.#unhashed = [];
  }

  candidatesFor(key: object): object[] {
    const hashed = holdsProxy(key) ? [...this.#byHash.values()].flat() : (this.#byHash.get(hash(key)) ?? []);
    return [...hashed, ...this.#unhashed];
  }
}

/**
 * Finds a table's keys by content. A table may outlive an evaluation, as a constant or as a cache. So how long a key
 * can be found by content depends on when it was added:
 * - While the spec loaded, or in the evaluation attempt that created the table: forever.
 * - In any other attempt: only until that attempt ends.
 */
class Index {
  readonly #creator = currentAttempt();
  readonly #constant = new Keys();
  #attempt: IdentityAttempt | null = this.#creator;
  #recent = new Keys();

  #enter(): IdentityAttempt | null {
    const attempt = currentAttempt();
    if (attempt !== this.#attempt) {
      this.#attempt = attempt;
      this.#recent = new Keys();
      this.#constant.forgetViews();
    }
    return attempt;
  }

  /** Returns the stored key that is identical to `key`, or null. */
  find(key: object, isStored: (key: object) => boolean): object | null {
    if (this.#enter() === null) return isStored(key) ? key : null;
    const candidates = [...this.#constant.candidatesFor(key), ...this.#recent.candidatesFor(key)].filter(
      isStored,
    );
    if (isStored(key) && identical(key, key)) return key;
    return candidates.find((candidate) => identical(candidate, key)) ?? null;
  }

  add(key: object): void {
    const attempt = this.#enter();
    (attempt === null || attempt === this.#creator ? this.#constant : this.#recent).add(key);
  }
}

interface Table {
  has(key: unknown): boolean;
  /** Absent in weak tables. */
  keys?(): Iterable<unknown>;
}
type Method = (this: Table, key: unknown, item?: unknown) => unknown;
type TableClass = (new (items?: never) => Table) & { readonly prototype: Table };

const indexes = new WeakMap<Table, Index>();

/** A key that no table contains, used to make a look-up fail. */
const MISSING = {};

/** The tables that have received a value object as a key, and the tables that have received an object literal. */
const [withValues, withLiterals] = [new WeakSet<Table>(), new WeakSet<Table>()];

function refuseLookalikeKeys(table: Table, key: unknown, adds: boolean): void {
  const isLiteral = isPlainObject(key);
  if (!isLiteral && !isValueObject(key)) return;
  if (adds) (isLiteral ? withLiterals : withValues).add(table);
  if ((isLiteral ? withValues : withLiterals).has(table))
    for (const stored of table.keys?.() ?? []) refuseLookalikes(stored, key);
}

/** The tables that have received a result of `subsets` as a key. */
const withSubsets = new WeakSet<Table>();

/** Returns the stored key that is the same subset of ids as `key`, or else `key`. */
function storedSubset(table: Table, key: unknown, adds: boolean): unknown {
  if (!Unordered.isSubset(key) && !withSubsets.has(table)) return key;
  if (adds) withSubsets.add(table);
  for (const stored of table.keys?.() ?? []) if (areOneSubset(stored, key)) return stored;
  return key;
}

function comparingValues<Native extends object>(native: Native): Native {
  const Base = native as unknown as TableClass;
  const nativeHas = Base.prototype.has;
  const indexOf = (table: Table): Index => {
    if (!indexes.has(table)) indexes.set(table, new Index());
    return indexes.get(table)!;
  };
  class Comparing extends Base {
    constructor(items?: never) {
      super(items);
      // Create the index now, because it records which evaluation attempt created the table.
      indexOf(this);
    }

    static override [Symbol.hasInstance](value: unknown): boolean {
      // biome-ignore lint/complexity/noThisInStatic: a spec's subclass must keep its own instanceof.
      return Function.prototype[Symbol.hasInstance].call(this === Comparing ? Base : this, value);
    }
  }
  const define = (name: string, value: Method): void => {
    if (name in Base.prototype)
      Object.defineProperty(Comparing.prototype, name, { value, writable: true, configurable: true });
  };
  for (const name of ["has", "get", "delete", "add", "set", "getOrInsert", "getOrInsertComputed"]) {
    const original = Reflect.get(Base.prototype, name) as Method;
    const adds = !["has", "get", "delete"].includes(name);
    define(name, function (given, item) {
      const isNewObject = typeof given === "object" && !nativeHas.call(this, given);
      const key = isNewObject ? storedSubset(this, given, adds) : given;
      if (typeof key === "object") refuseLookalikeKeys(this, key, adds);
      if (!isValue(key)) return original.call(this, key, item);
      const index = indexOf(this);
      const stored = index.find(key, (one) => nativeHas.call(this, one));
      if (stored === null && adds) index.add(key);
      return original.call(this, stored ?? (adds ? key : MISSING), item);
    });
  }
  Object.defineProperty(Comparing, "name", { value: Base.name });
  return Comparing as unknown as Native;
}

export const SpecSet: SetConstructor = comparingValues(Set);
export const SpecMap: MapConstructor = comparingValues(Map);
export const SpecWeakSet: WeakSetConstructor = comparingValues(WeakSet);
export const SpecWeakMap: WeakMapConstructor = comparingValues(WeakMap);

type AnySet = Set<unknown>;

/** A set of ids is an array, so its `keys` are positions. */
const keysOf = (set: AnySet): unknown[] => [...(set instanceof Unordered ? set : Iterator.from(set.keys()))];

/** The native versions of these methods would bypass the overridden methods above. */
const SET_OPERATIONS: Readonly<Record<string, (set: AnySet, other: AnySet) => unknown>> = {
  union: (set, other) => new SpecSet([...set, ...keysOf(other)]),
  intersection: (set, other) =>
    new SpecSet(
      set.size <= other.size
        ? [...set].filter((one) => other.has(one))
        : keysOf(other).filter((one) => set.has(one)),
    ),
  difference: (set, other) => new SpecSet([...set].filter((one) => !other.has(one))),
  symmetricDifference: (set, other) =>
    new SpecSet([
      ...[...set].filter((one) => !other.has(one)),
      ...keysOf(other).filter((one) => !set.has(one)),
    ]),
  isSubsetOf: (set, other) => [...set].every((one) => other.has(one)),
  isSupersetOf: (set, other) => keysOf(other).every((one) => set.has(one)),
  isDisjointFrom: (set, other) => ![...set].some((one) => other.has(one)),
};

/** A polyfill may assign to the method, but does not replace it: it would take the positions of ids for members. */
function defineLasting(owner: object, name: string, method: unknown): void {
  Object.defineProperty(owner, name, { get: () => method, set() {}, configurable: true });
}

for (const [name, operation] of Object.entries(SET_OPERATIONS))
  defineLasting(SpecSet.prototype, name, function (this: AnySet, other: AnySet): unknown {
    // The native method throws for an argument that is not like a set, such as an array.
    new Set().isSubsetOf(other);
    if (isIndexed(other))
      refuseMistake(
        `calls ${name}() of a native Set with a List, whose positions then count as its members; call toSet() on the List`,
      );
    return operation(this, other);
  });

function groupBy(
  items: Iterable<unknown>,
  keyOf: (item: unknown, at: number) => unknown,
): Map<unknown, unknown[]> {
  const groups = new SpecMap<unknown, unknown[]>();
  for (const [at, item] of [...items].entries()) groups.getOrInsert(keyOf(item, at), []).push(item);
  return groups;
}

defineLasting(SpecMap, "groupBy", groupBy);

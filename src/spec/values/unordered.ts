/**
 * Arrays of interchangeable ids, and of the values that a spec derives from them.
 *
 * Symmetry reduction is sound only if no function of the spec singles out an id by its position. The quantifiers,
 * counts and conversions of Unordered cannot do that. The other array methods can, so an editor shows them as
 * deprecated. They work, but note an order read (order-reads.ts), and the audit then checks the evaluation.
 *
 * A proxy around the array notes every access by position: a loop, destructuring, an array method or JSON.stringify().
 * The quantifiers bypass the proxy. Arrays of ordered ids have no proxy.
 *
 * A declared set, and the results of its `filter`, `others` and `subsets`, are sets of ids. They are compared by their
 * members. A result of `map` may be meant as a bag or as a value for each id, so two of them are compared by identity.
 */
import { Map as ImmutableMap, Set as ImmutableSet, is, isSet } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { unboundText } from "../bound-methods.ts";
import { raiseDoubt } from "../doubts.ts";
import { RuleError } from "../errors.ts";
import { askingTree, isFunction, nodesOf, resultsOf } from "../syntax-tree.ts";
import { deferred } from "./deferred.ts";
import { mustTestAll } from "./early-stops.ts";
import { noteOrderRead } from "./order-reads.ts";
import { getsPositions, INHERITED_CALLBACKS, withoutUnwantedPosition } from "./positions.ts";
import { INSPECT } from "./printing.ts";
import { countSubsets, INSTANCES_MAX, listWithin } from "./sizes.ts";

const isDeclaring = specScope.variable(false);

export function noteDeclaring(now: boolean): void {
  isDeclaring.value = now;
}

/** The key under which a proxy returns its underlying array. */
const BEHIND = Symbol("the array behind the proxy");

function isPosition(key: string | symbol): boolean {
  return typeof key === "string" && key >= "0" && key < ":";
}

/** Notes an order read, unless the array is too short to have an order. */
function noteUseOf(items: readonly unknown[]): void {
  if (items.length > 1) noteOrderRead();
}

const NOTING: ProxyHandler<unknown[]> = {
  get(items, key, receiver) {
    if (key === BEHIND) return items;
    if (isPosition(key)) noteUseOf(items);
    return Reflect.get(items, key, receiver);
  },
  getOwnPropertyDescriptor(items, key) {
    if (isPosition(key)) noteUseOf(items);
    return Reflect.getOwnPropertyDescriptor(items, key);
  },
  // Setting `length` drops items by their position.
  defineProperty(items, key, descriptor) {
    if (isPosition(key) || key === "length") noteUseOf(items);
    return Reflect.defineProperty(items, key, descriptor);
  },
  deleteProperty(items, key) {
    if (isPosition(key)) noteUseOf(items);
    return Reflect.deleteProperty(items, key);
  },
};

/** The source of the items: a scalarset, a collection derived from a scalarset, or ordered ids. */
export type ItemOrigin = "declared" | "made" | "ordered";

/** The content of an array: a set of ids, a set of ids that `subsets` made, or any items. */
type Content = "ids" | "subset" | "items";

type ArrayCallback<T, Answer> = (one: T, position: number, all: T[]) => Answer;

/** Throws if a method was called without its set of ids. */
export function expectSet(self: unknown): void {
  if (self === undefined) throw new RuleError(unboundText("a set of ids", "nodes.has(i)"));
}

/** Returns the array behind a proxy. It holds the private fields, which are many times slower on a proxy. */
function behind<T>(all: Unordered<T>): Unordered<T> {
  expectSet(all);
  return (all as { readonly [BEHIND]?: Unordered<T> })[BEHIND] ?? all;
}

/**
 * A set of ids, or the result of its `filter`, `map`, `others` or `subsets`.
 *
 * A callback gets only the member, so `nodes.some(isAbove)` keeps the default in `(i, limit = 1) => ...`. A second parameter
 * without a default gets the member's position. Ordered ids always pass the position, as an array does; a doubt says if it
 * replaces a default.
 */
export class Unordered<T> extends Array<T> {
  readonly #origin: ItemOrigin;
  readonly #content: Content;
  /** The items of a frozen set as a plain array, which no spec gets; otherwise null. */
  #plain: readonly T[] | null = null;

  /** Makes inherited methods such as `slice` return plain arrays. That is safe: the call itself notes an order read. */
  static override get [Symbol.species](): ArrayConstructor {
    return Array;
  }

  /** @internal */
  constructor(items: Iterable<T>, origin: ItemOrigin = "made", content: Content = "items") {
    super();
    this.#origin = origin;
    this.#content = content;
    for (const item of items) this[this.length] = item;
    // biome-ignore lint/correctness/noConstructorReturn: so the private fields of subclasses belong to the proxy.
    if (origin !== "ordered") return new Proxy(this, NOTING as ProxyHandler<this>);
  }

  get size(): number {
    return behind(this).length;
  }

  /** @internal */
  [INSPECT](): unknown {
    return new Set(Unordered.itemsOf(behind(this)));
  }

  /** The size of the smallest strict majority. */
  get majority(): number {
    return Math.floor(behind(this).length / 2) + 1;
  }

  /** Sets of ids are compared by their members, so `quorums.has(votes)` also takes a Set. */
  has<Member>(this: Unordered<Unordered<Member>>, one: ImmutableSet<Member>): boolean;
  has(one: T): boolean;
  has(one: unknown): boolean {
    const items = Unordered.itemsOf(behind(this));
    for (const item of items) if (is(item, one)) return true;
    noteSequence(items, one, "has");
    return false;
  }

  /** Implements Immutable's value protocol. @internal */
  equals(other: unknown): boolean {
    return this === other || (areIdSets(this, other) && haveSameIds(this, other));
  }

  /** Equals the hash of a Set with the same members. @internal */
  hashCode(): number {
    return this.toSet().hashCode();
  }

  /** Returns whether all items pass the test. A callback that takes the position counts as reading the order. */
  override every<S extends T>(
    test: (one: T, position: number, all: T[]) => one is S,
    self?: unknown,
  ): this is S[];
  override every(test: ArrayCallback<T, boolean>, self?: unknown): boolean;
  override every(test: ArrayCallback<T, boolean>, self?: unknown): boolean {
    const ask = Unordered.#caller(this, test, self);
    const passes = (item: T, at: number): boolean => isYes(ask(item, at), "every", test);
    const items = Unordered.itemsOf(behind(this));
    return Unordered.#stopsEarly(this) ? items.every(passes) : items.map(passes).every(Boolean);
  }

  override some(test: ArrayCallback<T, boolean>, self?: unknown): boolean {
    const ask = Unordered.#caller(this, test, self);
    const passes = (item: T, at: number): boolean => isYes(ask(item, at), "some", test);
    const items = Unordered.itemsOf(behind(this));
    return Unordered.#stopsEarly(this) ? items.some(passes) : items.map(passes).some(Boolean);
  }

  static #stopsEarly<T>(all: Unordered<T>): boolean {
    return !mustTestAll(all) || behind(all).#origin === "ordered";
  }

  /** Returns the number of items that pass the test. */
  count(test: (one: T) => boolean): number {
    return Unordered.itemsOf(behind(this)).reduce(
      (n, item) => (isYes(test(item), "count", test) ? n + 1 : n),
      0,
    );
  }

  override filter<S extends T>(
    test: (one: T, position: number, all: T[]) => one is S,
    self?: unknown,
  ): Unordered<S>;
  override filter(test: ArrayCallback<T, boolean>, self?: unknown): Unordered<T>;
  override filter(test: ArrayCallback<T, boolean>, self?: unknown): Unordered<T> {
    const ask = Unordered.#caller(this, test, self);
    return Unordered.#made(
      this,
      Unordered.itemsOf(behind(this)).filter((item, at) => isYes(ask(item, at), "filter", test)),
      Unordered.holdsIds(this) ? "ids" : "items",
    );
  }

  /** Returns all items except `one`. */
  others(one: T): Unordered<T> {
    const items = Unordered.itemsOf(behind(this));
    noteSequence(items, one, "others");
    // In a list with a set of ids for each node, another node's equal set must stay.
    const isOwnSet = Unordered.holdsIds(one) && items.includes(one);
    return Unordered.#made(
      this,
      items.filter((item) => (isOwnSet ? item !== one : !is(item, one))),
      Unordered.holdsIds(this) ? "ids" : "items",
    );
  }

  /** Returns the result for each item, such as messages to send or outcomes of an action. Duplicates are kept. */
  override map<const U>(make: ArrayCallback<T, U>, self?: unknown): Unordered<U> {
    const ask = Unordered.#caller(this, make, self);
    return Unordered.#made(
      this,
      Unordered.itemsOf(behind(this)).map((item, at) => ask(item, at)),
    );
  }

  // The order of these overloads matters, because TypeScript infers T from the last one when it expects an array.
  /** @deprecated No interchangeable id is the first one; pass an initial value. */
  override reduce(step: (value: T, one: T, position: number, all: T[]) => T): T;
  /** Folds the items, whose order must not matter: `nodes.reduce((next, i) => next.set(role, i, "follower"), s)`. */
  override reduce<U>(step: (value: U, one: T, position: number, all: T[]) => U, initial: U): U;
  override reduce<U>(step: (value: U, one: T, position: number, all: T[]) => U, ...given: [initial?: U]): U {
    noteUseOf(behind(this));
    const items = Unordered.itemsOf(behind(this));
    const ask: typeof step = getsPositions(step, 2, behind(this).#origin === "ordered")
      ? step
      : (value, item) => (step as (value: U, one: T) => U)(value, item);
    if (given.length === 0)
      return items.reduce((value, item, at) => ask(value as never, item, at, this) as never) as never;
    const initial = given[0] as U;
    return items.reduce((value, item, at) => {
      const next = ask(value, item, at, this);
      if (next === undefined && initial !== undefined && initial !== null)
        throw new RuleError("calls reduce() with a function that returns nothing; did you forget return?");
      return next;
    }, initial);
  }

  /** Returns all subsets, or those with `size` members, for example quorums to quantify or range over. */
  subsets(size?: number): Unordered<Unordered<T>> {
    if (size !== undefined && (!Number.isInteger(size) || size < 0))
      throw new RuleError(
        `calls subsets() with the size ${size}; the size must be an integer of at least 0, such as nodes.majority or Math.floor(nodes.size / 2) + 1`,
      );
    const items = Unordered.itemsOf(behind(this));
    const count = countSubsets(items.length, size);
    const content = Unordered.holdsIds(this) ? "subset" : "items";
    const all = Unordered.#made<Unordered<T>>(this, []);
    const found = behind(all);
    const extend = (from: number, chosen: readonly T[]): void => {
      if (size === undefined || chosen.length === size)
        found[found.length] = Unordered.#made(this, chosen, content);
      if (chosen.length === size) return;
      // A later start would leave too few items to reach the size.
      const end = size === undefined ? items.length : items.length - (size - chosen.length) + 1;
      for (let at = from; at < end; at++) extend(at + 1, [...chosen, items[at]!]);
    };
    if (count > INSTANCES_MAX) {
      // The subsets of ordered ids have no other proxy that returns the array.
      Object.defineProperty(found, BEHIND, { value: found });
      return deferred(all, count, () => extend(0, []));
    }
    extend(0, []);
    return all;
  }

  /** Returns the items as a Set, which can be part of a state. */
  toSet(): ImmutableSet<T> {
    return ImmutableSet(Unordered.itemsOf(behind(this)));
  }

  /** Returns a Map with a value for each item, which can be part of a state. */
  toMap<V>(make: (one: T) => V): ImmutableMap<T, V> {
    const made = Unordered.itemsOf(behind(this)).map((item): [T, V] => [item, make(item)]);
    // While the model is declared, there is no state that could make the results differ between ids. So if they do
    // differ, `make` may depend on the order of its calls, as `() => counter++` does.
    if (isDeclaring.value && made.some(([, one]) => !is(one, made[0][1]))) noteOrderRead();
    return ImmutableMap(made);
  }

  /** @deprecated Use `has`. */
  override includes(one: T, from?: number): boolean {
    if (from !== undefined) noteUseOf(behind(this));
    return Unordered.itemsOf(behind(this)).indexOf(one, from) >= 0;
  }

  // The inherited methods with a callback pass a position only if `every` would.
  static {
    for (const [name, documented] of Object.entries(INHERITED_CALLBACKS))
      Object.defineProperty(Unordered.prototype, name, {
        value(this: Unordered<unknown>, run: (...given: unknown[]) => unknown, ...more: unknown[]): unknown {
          const isOrdered = behind(this).#origin === "ordered";
          const called = withoutUnwantedPosition(run, documented, isOrdered);
          return Reflect.apply(Reflect.get(Array.prototype, name), this, [called, ...more]);
        },
        writable: true,
        configurable: true,
      });
  }

  // These redeclare inherited array members, to mark them as deprecated.

  /** @deprecated Use `size`. */
  declare length: number;
  /** @deprecated No interchangeable id is at a position. Use `some`, `filter` or a range: `{ i: nodes }`. */
  declare at: T[]["at"];
  /** @deprecated No interchangeable id is the first that passes. Use `some`, `filter` or a range: `{ i: nodes }`. */
  declare find: T[]["find"];
  /** @deprecated No interchangeable id is at a position. Use `some` or `filter`. */
  declare findIndex: T[]["findIndex"];
  /** @deprecated No interchangeable id is at a position. Use `has`. */
  declare indexOf: T[]["indexOf"];
  /** @deprecated No interchangeable id is at a position. Use `has`. */
  declare lastIndexOf: T[]["lastIndexOf"];
  /** @deprecated Interchangeable ids have no order. Use `every`, `map` or `reduce`. */
  declare forEach: T[]["forEach"];
  /** @deprecated Interchangeable ids have no order. Use `reduce`. */
  declare reduceRight: T[]["reduceRight"];
  /** @deprecated Interchangeable ids have no order. Use `map`. */
  declare entries: T[]["entries"];
  /** @deprecated Interchangeable ids have no position. Use `size`. */
  declare keys: T[]["keys"];
  /** @deprecated Interchangeable ids have no order. Use `toSet`. */
  declare values: T[]["values"];
  /** @deprecated Interchangeable ids have no order. Use `toSet().union(...)`. */
  declare concat: T[]["concat"];
  /** @deprecated Interchangeable ids have no order. Use `filter` or `subsets`. */
  declare slice: T[]["slice"];
  /** @deprecated Interchangeable ids have no order. Use `map` and `toSet().flatten()`. */
  declare flat: T[]["flat"];
  /** @deprecated Interchangeable ids have no order. Use `toSet().flatMap(...)`. */
  declare flatMap: T[]["flatMap"];
  /** @deprecated Interchangeable ids have no order. */
  declare join: T[]["join"];
  /** @deprecated Interchangeable ids have no order. */
  declare sort: (compare?: (a: T, b: T) => number) => this;
  /** @deprecated Interchangeable ids have no order. */
  declare reverse: T[]["reverse"];
  /** @deprecated Use `toSet().add(...)`. */
  declare push: T[]["push"];
  /** @deprecated Use `toSet().add(...)`. */
  declare unshift: T[]["unshift"];
  /** @deprecated No interchangeable id is the last one. Use `others` or a range: `{ i: nodes }`. */
  declare pop: T[]["pop"];
  /** @deprecated No interchangeable id is the first one. Use `others` or a range: `{ i: nodes }`. */
  declare shift: T[]["shift"];
  /** @deprecated Interchangeable ids have no position. Use `filter`. */
  declare splice: T[]["splice"];

  /** Returns the items in their stored order, as a plain array that notes no order reads. @internal */
  static itemsOf<T>(range: Iterable<T>): readonly T[] {
    if (!(range instanceof Unordered)) return [...range];
    const all = behind(range as Unordered<T>);
    if (all.#plain !== null) return all.#plain;
    const items: T[] = [];
    for (let at = 0; at < all.length; at++) items.push(all[at]!);
    return items;
  }

  /** Like `itemsOf`, for what a spec gives, which may be lazy or endless. `what` names the items in an error. @internal */
  static listOf<T>(range: Iterable<T>, what: string): readonly T[] {
    return range instanceof Unordered ? Unordered.itemsOf(range) : listWithin(range, what);
  }

  /** Freezes a declared set. A spec may still change the arrays that it derives from the set. @internal */
  static freeze(all: Unordered<unknown>): void {
    Object.freeze(behind(all));
    // V8 has no fast `filter`, `map` or `some` for a frozen array.
    behind(all).#plain = [...Unordered.itemsOf(all)];
  }

  /** Whether a value is a set of ids. @internal */
  static holdsIds(given: unknown): boolean {
    return given instanceof Unordered && behind(given).#content !== "items";
  }

  /** Whether a value is a set of ids that `subsets` made. @internal */
  static isSubset(given: unknown): boolean {
    return given instanceof Unordered && behind(given).#content === "subset";
  }

  static #made<U>(all: Unordered<unknown>, items: readonly U[], content: Content = "items"): Unordered<U> {
    return new Unordered(items, behind(all).#origin === "ordered" ? "ordered" : "made", content);
  }

  /** Returns a function that calls `run` as an array method would. Notes an order read if `run` can see positions. */
  static #caller<T, Answer>(
    all: Unordered<T>,
    run: ArrayCallback<T, Answer>,
    self: unknown,
  ): (item: T, at: number) => Answer {
    const isOrdered = behind(all).#origin === "ordered";
    if (!getsPositions(run, 1, isOrdered)) return (item) => (run as (one: T) => Answer).call(self, item);
    if (!isOrdered) noteUseOf(behind(all));
    return (item, at) => run.call(self, item, at, all);
  }
}

const isSetLike = (given: unknown): boolean => given instanceof Unordered || isSet(given);

/** Whether one value is a set of ids, and the other can be compared with it by `haveSameIds`. */
export function areIdSets(a: unknown, b: unknown): boolean {
  return (Unordered.holdsIds(a) && isSetLike(b)) || (Unordered.holdsIds(b) && isSetLike(a));
}

/** Whether two values that pass `areIdSets` have the same members. */
export function haveSameIds(a: unknown, b: unknown): boolean {
  if (!Unordered.holdsIds(a)) return haveSameIds(b, a);
  const ids = Unordered.itemsOf(a as Unordered<unknown>);
  if (isSet(b)) return b.size === ids.length && ids.every((id) => b.has(id));
  const theirs = Unordered.itemsOf(b as Unordered<unknown>);
  if (theirs.length !== ids.length || !ids.every((id) => theirs.includes(id))) return false;
  if (ids.every((id, at) => id === theirs[at])) return true;
  raiseDoubt(
    "comparison",
    "id-order",
    "The spec compares two arrays that have the same ids in different orders, and so are not equal; convert both with toSet() to ignore the order, or with List() to compare it",
  );
  return false;
}

/**
 * Whether `===` holds between two different objects, because one is a result of `subsets` and the other has the same
 * members. Two results of `filter` keep their identity, because a spec may use it to tell two nodes' sets apart.
 */
export function areOneSubset(a: unknown, b: unknown): boolean {
  return (Unordered.isSubset(a) || Unordered.isSubset(b)) && areIdSets(a, b) && haveSameIds(a, b);
}

/** Notes a search for an array, a List or the like among sets of ids, because it equals none of them. */
function noteSequence(items: readonly unknown[], wanted: unknown, method: string): void {
  if (!Unordered.holdsIds(items[0]) || typeof wanted !== "object" || wanted === null) return;
  if (Symbol.iterator in wanted && !isSetLike(wanted) && items.every(Unordered.holdsIds))
    raiseDoubt(
      "comparison",
      "id-sets",
      `The spec calls ${method}() on sets of ids with an array or another collection that equals none of them; convert it with Set(...) of Immutable.js`,
    );
}

/**
 * The empty result of `subsets(size)` when `size` exceeds the size of a declared set. Its methods throw, because
 * `every` would silently be true and `some` false. A property that ranges over it is reported as vacuous.
 */
export class NoSubsets<T> extends Unordered<T> {
  readonly #what: string;

  /** @internal */
  constructor(what: string) {
    super([]);
    this.#what = what;
  }

  static {
    const asking = Reflect.ownKeys(Array.prototype).filter(
      (name) => !["constructor", "includes", "length", "toString", Symbol.unscopables].includes(name),
    );
    for (const name of [...asking, "count", "others"])
      Object.defineProperty(NoSubsets.prototype, name, {
        value(this: NoSubsets<unknown>): never {
          const use = typeof name === "string" ? `calls ${name}() on` : "iterates over";
          throw new RuleError(
            `${use} ${this.#what}; use a smaller subset size, or test the size of the id set first`,
          );
        },
      });
  }
}

/** Whether a function returns a value, and has `?.` in its own result or in that of a nested function. */
const returnsOptionalChain = askingTree((tree) => {
  if (tree === null || resultsOf(tree).length === 0) return false;
  const results = nodesOf(tree).filter(isFunction).flatMap(resultsOf);
  return results.flatMap(nodesOf).some(({ type }) => type === "ChainExpression");
});

/**
 * Converts the result of a test to a boolean. Refuses promises, objects and `undefined`, except that a test with
 * optional chaining, such as `(i) => leases.get(i)?.held`, may return `undefined` for false.
 */
function isYes(answer: unknown, method: string, test: object): boolean {
  if (answer === true || answer === false) return answer;
  if (answer === undefined && returnsOptionalChain(test)) return false;
  const what =
    answer === undefined
      ? "nothing; did you forget return?"
      : answer instanceof Promise
        ? "a promise; the function must not be async"
        : typeof answer === "function" || (typeof answer === "object" && answer !== null)
          ? `${typeof answer === "object" ? "an object" : "a function"} instead of true or false`
          : null;
  if (what === null) return Boolean(answer);
  throw new RuleError(`calls ${method}() with a function that returns ${what}`);
}

/**
 * Arrays of interchangeable ids, and of what a spec makes of them.
 *
 * States that differ only in the names of interchangeable ids are treated as one. That is right as long as no function
 * of the spec singles an id out: the first, the last, the one at a position. The quantifiers, counts and whole collections
 * here cannot. All else that an array has can; an editor shows it as deprecated. It works, and notes that an order was read
 * (see order-reads.ts), so that each run of the function that did so is audited.
 *
 * A proxy around the array notes it. So nothing that finds an item by its position goes unseen, be it a loop, a destructuring,
 * a method of arrays or JSON.stringify(). Quantifiers go round the proxy. Ids that have an order are arrays without a proxy.
 */
import { Map as ImmutableMap, Set as ImmutableSet, is } from "immutable";
import { RuleError } from "../errors.ts";
import { noteOrderRead } from "./order-reads.ts";
import { INSPECT } from "./printing.ts";

let isDeclaring = false;

/** Says whether a spec declares its model now. */
export function noteDeclaring(now: boolean): void {
  isDeclaring = now;
}

/** Under this name a proxy gives the array behind it. */
const BEHIND = Symbol("the array behind the proxy");

function isPosition(key: string | symbol): boolean {
  return typeof key === "string" && key >= "0" && key < ":";
}

/** An array of one item has no order to tell. */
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
  // An array that was made shorter has lost some items, and not others.
  defineProperty(items, key, descriptor) {
    if (isPosition(key) || key === "length") noteUseOf(items);
    return Reflect.defineProperty(items, key, descriptor);
  },
  deleteProperty(items, key) {
    if (isPosition(key)) noteUseOf(items);
    return Reflect.deleteProperty(items, key);
  },
};

/** An array; the constructor gives the proxy around it, unless its items have an order. */
class Guarded<T> extends Array<T> {
  /** Methods of arrays make plain arrays: they have read the order by then. */
  static override get [Symbol.species](): ArrayConstructor {
    return Array;
  }

  constructor(items: Iterable<T>, isOrdered: boolean) {
    super();
    for (const item of items) super.push(item);
    // biome-ignore lint/correctness/noConstructorReturn: so the private fields of subclasses belong to the proxy.
    if (!isOrdered) return new Proxy(this, NOTING as ProxyHandler<this>);
  }
}

/** Where items come from: an id set, what a spec made of one, or ids that have an order. */
export type Origin = "declared" | "made" | "ordered";

/** A function as methods of arrays call it. */
type Called<T, Answer> = (one: T, position: number, all: T[]) => Answer;

export class Unordered<T> extends Guarded<T> {
  /** The array behind the proxy. */
  readonly #items: T[];
  readonly #origin: Origin;
  /** The same items as a plain array, if they cannot change. */
  #plain: readonly T[] | null = null;

  /** @internal */
  constructor(items: Iterable<T>, origin: Origin = "made") {
    super(items, origin === "ordered");
    this.#origin = origin;
    this.#items = (this as unknown as { readonly [BEHIND]?: T[] })[BEHIND] ?? this;
  }

  get size(): number {
    return this.#items.length;
  }

  /** @internal */
  [INSPECT](): unknown {
    return new Set(Unordered.itemsOf(this));
  }

  /** How many make a strict majority. */
  get majority(): number {
    return Math.floor(this.#items.length / 2) + 1;
  }

  has(one: T): boolean {
    for (const item of Unordered.itemsOf(this)) if (is(item, one)) return true;
    return false;
  }

  /** For all. The position tells an order that ids do not have, and so it is in the functions below. */
  override every<S extends T>(
    test: (one: T, position: number, all: T[]) => one is S,
    self?: unknown,
  ): this is S[];
  override every(test: Called<T, boolean>, self?: unknown): boolean;
  override every(test: Called<T, boolean>, self?: unknown): boolean {
    const ask = Unordered.#caller(this, test, self);
    return Unordered.itemsOf(this).every((item, at) => isYes(ask(item, at), "every", test));
  }

  override some(test: Called<T, boolean>, self?: unknown): boolean {
    const ask = Unordered.#caller(this, test, self);
    return Unordered.itemsOf(this).some((item, at) => isYes(ask(item, at), "some", test));
  }

  /** How many pass the test. */
  count(test: (one: T) => boolean): number {
    return Unordered.itemsOf(this).reduce((n, item) => (isYes(test(item), "count", test) ? n + 1 : n), 0);
  }

  override filter<S extends T>(
    test: (one: T, position: number, all: T[]) => one is S,
    self?: unknown,
  ): Unordered<S>;
  override filter(test: Called<T, boolean>, self?: unknown): Unordered<T>;
  override filter(test: Called<T, boolean>, self?: unknown): Unordered<T> {
    const ask = Unordered.#caller(this, test, self);
    return this.#made(Unordered.itemsOf(this).filter((item, at) => isYes(ask(item, at), "filter", test)));
  }

  /** All but one. */
  others(one: T): Unordered<T> {
    return this.#made(Unordered.itemsOf(this).filter((item) => !is(item, one)));
  }

  /** What is made of each; equal results stay as many: messages to send, outcomes of an action. */
  override map<const U>(make: Called<T, U>, self?: unknown): Unordered<U> {
    const ask = Unordered.#caller(this, make, self);
    return this.#made(Unordered.itemsOf(this).map((item, at) => ask(item, at)));
  }

  // The last signature is the one that the compiler infers T from, where an array is asked for.
  /** @deprecated No interchangeable id is the first one; give the value to begin with. */
  override reduce(step: (value: T, one: T, position: number, all: T[]) => T): T;
  /**
   * One value made from all: `nodes.reduce((next, i) => next.set(role, i, "follower"), s)`. The order in which they
   * come must not matter.
   */
  override reduce<U>(step: (value: U, one: T, position: number, all: T[]) => U, initial: U): U;
  override reduce<U>(step: (value: U, one: T, position: number, all: T[]) => U, ...given: [initial?: U]): U {
    noteUseOf(this.#items);
    const items = Unordered.itemsOf(this);
    if (given.length === 0) return items.reduce(step as never) as unknown as U;
    const initial = given[0] as U;
    return items.reduce((value, item, at) => {
      const next = step(value, item, at, this);
      if (next === undefined && initial !== undefined && initial !== null)
        throw new RuleError("gives reduce() a function that returns nothing; did you forget return?");
      return next;
    }, initial);
  }

  /** All subsets, or those with `size` members: quorums to quantify over, or as a range. */
  subsets(size?: number): Unordered<Unordered<T>> {
    if (size !== undefined && (!Number.isInteger(size) || size < 0))
      throw new RuleError(
        `asks for subsets with ${size} members; give a whole number, such as nodes.majority or Math.floor(nodes.size / 2) + 1`,
      );
    const items = Unordered.itemsOf(this);
    const found: Unordered<T>[] = [];
    const extend = (from: number, chosen: readonly T[]): void => {
      if (size === undefined || chosen.length === size) found.push(this.#made(chosen));
      if (chosen.length === size) return;
      for (let at = from; at < items.length; at++) extend(at + 1, [...chosen, items[at]!]);
    };
    extend(0, []);
    return this.#made(found);
  }

  /** As a Set, which can be part of a state. */
  toSet(): ImmutableSet<T> {
    return ImmutableSet(Unordered.itemsOf(this));
  }

  /** A Map with a value for each, which can be part of a state. */
  toMap<V>(make: (one: T) => V): ImmutableMap<T, V> {
    const made = Unordered.itemsOf(this).map((item): [T, V] => [item, make(item)]);
    // Without a state to look at, only what counts its calls tells one id from another: it numbers them.
    if (isDeclaring && made.some(([, one]) => !is(one, made[0][1]))) noteOrderRead();
    return ImmutableMap(made);
  }

  /** @deprecated Use `has`. */
  override includes(one: T, from?: number): boolean {
    if (from !== undefined) noteUseOf(this.#items);
    return this.#items.indexOf(one, from) >= 0;
  }

  // The rest is what every array has.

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

  /** The items in the order in which they were made, as a plain array that notes nothing. @internal */
  static itemsOf<T>(range: Iterable<T>): readonly T[] {
    if (!(range instanceof Unordered)) return [...range];
    if (range.#plain !== null) return range.#plain as readonly T[];
    const behind = range.#items as readonly T[];
    const items: T[] = [];
    for (let at = 0; at < behind.length; at++) items.push(behind[at]!);
    return items;
  }

  /** A declared set stays as it is; the arrays that a spec makes of it are its own to change. @internal */
  static freeze(all: Unordered<unknown>): void {
    Object.freeze(all.#items);
    all.#plain = Object.freeze([...Unordered.itemsOf(all)]);
  }

  #made<U>(items: readonly U[]): Unordered<U> {
    return new Unordered(items, this.#origin === "ordered" ? "ordered" : "made");
  }

  /** Calls a function as methods of arrays do. One that can see positions has read the order. */
  static #caller<T, Answer>(
    all: Unordered<T>,
    run: Called<T, Answer>,
    self: unknown,
  ): (item: T, at: number) => Answer {
    const origin = all.#origin;
    const sees = origin === "ordered" || (origin === "declared" ? asksForPositions(run) : seesPositions(run));
    if (!sees) return (item) => (run as (one: T) => Answer).call(self, item);
    if (origin !== "ordered") noteUseOf(all.#items);
    return (item, at) => run.call(self, item, at, all);
  }
}

/** `(i) =>`, `i =>`, `() =>`, and with the parameter taken apart. No default value: it may stand for a position. */
const SEES_ONE = /^(?:\(\s*(?:[\w$]+|\{[^{}()=]*\}|\[[^[\]()=]*\])?\s*\)|[\w$]+)\s*=>/;

/** Whether a function may look at more than the first thing that it is given. */
export function seesPositions(run: unknown): boolean {
  return (
    typeof run === "function" && (run.length > 1 || !SEES_ONE.test(Function.prototype.toString.call(run)))
  );
}

/**
 * Whether a function says that it wants more than the first thing. A declared set gives others that alone: a second parameter with
 * a default value is then no position, `const isUp = (i, strict = false) => ...` and `nodes.every(isUp)`.
 */
function asksForPositions(run: unknown): boolean {
  if (typeof run !== "function" || !seesPositions(run)) return false;
  return run.length > 1 || /^[^{=]*\.\.\.|\barguments\b/.test(Function.prototype.toString.call(run));
}

/**
 * The subsets of a declared set with more members than it has. There are none, so that whatever is asked of all of them is
 * true, and of one of them false: a quorum that is too large. As a range of a property they are told as vacuous.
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
          const use = typeof name === "string" ? `calls ${name}() of` : "goes through";
          throw new RuleError(
            `${use} ${this.#what}: there are none; use a smaller size, or compare it with the size of the set first`,
          );
        },
      });
  }
}

/**
 * The answer of a test: a promise or an object must not pass for yes, nor nothing for no. A test that asks something of
 * what may not be there, `(i) => leases.get(i)?.held`, says no by `undefined`.
 */
function isYes(answer: unknown, method: string, test: unknown): boolean {
  if (answer === true || answer === false) return answer;
  if (answer === undefined && /=>[^{}]*\?\./.test(String(test))) return false;
  const what =
    answer === undefined
      ? "nothing; did you forget return?"
      : answer instanceof Promise
        ? "a promise; it must not be async"
        : typeof answer === "function" || (typeof answer === "object" && answer !== null)
          ? `${typeof answer === "object" ? "an object" : "a function"}, not true or false`
          : null;
  if (what === null) return Boolean(answer);
  throw new RuleError(`gives ${method}() a function that returns ${what}`);
}

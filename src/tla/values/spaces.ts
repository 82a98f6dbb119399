/** Lazy sets of sets and functions: `SUBSET S`, `[S -> T]`, `[a : S]`, `S \X T`, `Seq(S)`. They list in TLC's order. */
import { apply, asMapping, domain } from "./functions.ts";
import { equals, isFunction, isSet, LazySet, type Result } from "./lazy.ts";
import { areSame } from "./order.ts";
import {
  asSet,
  DescribedSet,
  expectListable,
  isIn,
  isListable,
  isSubset,
  members,
  noMember,
  sizeOf,
} from "./sets.ts";
import { EMPTY_TUPLE, FiniteSet, isString, Mapping, mappingOf, type Value } from "./value.ts";

export const STRINGS = new DescribedSet(
  (member) => isString(member) || noMember("a string", member),
  "STRING",
);

export class PowerSet extends LazySet {
  declare readonly base: Result;

  constructor(base: Result) {
    super();
    this.base = asSet(base);
  }

  has(member: Result): boolean {
    return isSet(member) ? isSubset(member, this.base) : noMember("a set", member);
  }

  get isListable(): boolean {
    return isListable(this.base);
  }

  override get size(): number {
    return 2 ** sizeOf(this.base);
  }

  protected list(): FiniteSet {
    expectListable(this.size);
    const all = members(this.base);
    const subsets: Value[] = [];
    for (let size = 0; size <= all.length; size++) addSubsets(all, size, subsets);
    return new FiniteSet(subsets);
  }
}

/** Appends the subsets of `all` that have `size` members to `subsets`, in sorted order. */
export function addSubsets(all: readonly Value[], size: number, subsets: Value[]): Value[] {
  const chosen: Value[] = [];
  const extend = (from: number): void => {
    if (chosen.length === size) return expectListable(subsets.push(new FiniteSet(chosen.slice())));
    for (let at = from; at <= all.length - size + chosen.length; at++) {
      chosen.push(all[at]);
      extend(at + 1);
      chosen.pop();
    }
  };
  if (size >= 0) extend(0);
  return subsets;
}

/** The set of functions that map each key to a member of that key's set. */
export class Product extends LazySet {
  /** Sorted. Null if the domain is 1..n. */
  declare readonly keys: readonly Value[] | null;
  declare readonly sets: readonly Result[];

  constructor(keys: readonly Value[] | null, sets: readonly Result[]) {
    super();
    this.keys = keys;
    this.sets = sets;
  }

  has(member: Result): boolean {
    if (!isFunction(member)) return noMember("a function", member);
    const { keys, values } = asMapping(member);
    const { sets } = this;
    if (values.length !== sets.length || !areSame(keys, this.keys)) return false;
    for (let at = 0; at < sets.length; at++) if (!isIn(values[at], sets[at])) return false;
    return true;
  }

  get isListable(): boolean {
    return this.sets.every(isListable);
  }

  override get size(): number {
    return this.sets.reduce<number>((count, set) => count * sizeOf(set), 1);
  }

  protected list(): FiniteSet {
    expectListable(this.size);
    const choices = this.sets.map(members);
    const all: Value[] = [];
    const chosen: Value[] = [];
    const extend = (at: number): void => {
      if (at === choices.length) all.push(new Mapping(this.keys, chosen.slice()));
      else
        for (const value of choices[at]) {
          chosen[at] = value;
          extend(at + 1);
        }
    };
    extend(0);
    return new FiniteSet(all);
  }
}

export function functionsFrom(from: Result, to: Result): Result {
  asSet(to);
  if (isListable(from)) {
    const keys = members(from);
    return new Product(
      mappingOf(keys, keys).keys,
      keys.map(() => to),
    );
  }
  return new DescribedSet(
    (f) =>
      (isFunction(f) || noMember("a function", f)) &&
      equals(domain(f), from) &&
      members(from).every((key) => isIn(apply(f, key), to)),
    "a set of functions on an infinite set",
  );
}

export function sequencesOf(set: Result): Result {
  const has = (member: Result): boolean => {
    if (!isFunction(member)) return noMember("a sequence", member);
    const { keys, values } = asMapping(member);
    return keys === null ? values.every((item) => isIn(item, set)) : noMember("a sequence", member);
  };
  const isEmpty = set instanceof FiniteSet && set.members.length === 0;
  return new DescribedSet(has, isEmpty ? () => new FiniteSet([EMPTY_TUPLE]) : "Seq(S)");
}

/** Returns all permutations of `values`. The result is sorted if `values` is. */
export function ordersOf(values: readonly Value[]): Value[][] {
  if (values.length === 0) return [[]];
  expectListable(values.reduce<number>((count, _, at) => count * (at + 1), 1));
  return values.flatMap((first, at) => ordersOf(values.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}

/** Lazy sets of sets and functions: `SUBSET S`, `[S -> T]`, `[a : S]`, `S \X T`, `Seq(S)`. They list in TLC's order. */
import { specScope } from "../../base/spec-scope.ts";
import { apply, asMapping, domain } from "./functions.ts";
import { equals, isFunction, isSet, LazySet, type LazyValue, noting } from "./lazy.ts";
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
import { EMPTY_TUPLE, FiniteSet, isString, Mapping, mappingOf, type TlaValue } from "./value.ts";

export const STRINGS = specScope.object(
  () => new DescribedSet((member) => isString(member) || noMember("a string", member), "STRING"),
);

/** A set with at most this many members is listed once. A constant is used again, so it may be larger. */
const LISTED_MAX = 2 ** 8;
const LISTED_CONSTANT_MAX = 2 ** 16;

/** A set whose members are generated in order. */
abstract class Space extends LazySet {
  /** Lists the operands, which may fail, and returns a function that generates the members. */
  protected abstract generator(): () => Iterator<TlaValue>;

  protected list(): FiniteSet {
    return new FiniteSet([...this.#generated()]);
  }

  override stream(): Iterable<TlaValue> {
    if (this.written !== null || this.size <= (this.isLasting ? LISTED_CONSTANT_MAX : LISTED_MAX))
      return super.stream();
    return noting(this, () => this.#generated());
  }

  #generated(): Iterable<TlaValue> {
    expectListable(this.size);
    return { [Symbol.iterator]: this.generator() };
  }
}

/** Caches a few small power sets, because a spec often lists the quorums of the same configuration. */
const powerSets = specScope.collection(new Map<readonly TlaValue[], FiniteSet>());
const POWER_SETS_MAX = 64;

export class PowerSet extends Space {
  declare readonly base: LazyValue;

  constructor(base: LazyValue) {
    super();
    this.base = asSet(base);
  }

  has(member: LazyValue): boolean {
    return isSet(member) ? isSubset(member, this.base) : noMember("a set", member);
  }

  get isListable(): boolean {
    return isListable(this.base);
  }

  override get size(): number {
    return 2 ** sizeOf(this.base);
  }

  protected override list(): FiniteSet {
    if (powerSets.size > POWER_SETS_MAX) powerSets.clear();
    return this.size > LISTED_MAX
      ? super.list()
      : powerSets.getOrInsertComputed(members(this.base), () => super.list());
  }

  protected generator(): () => Iterator<TlaValue> {
    const all = members(this.base);
    return () => subsetsOf(all, 0, all.length);
  }
}

/** Yields the subsets of `all` that have from `sizeMin` to `sizeMax` members, in sorted order. */
export function* subsetsOf(all: readonly TlaValue[], sizeMin: number, sizeMax: number): Generator<TlaValue> {
  for (let size = Math.max(0, sizeMin); size <= Math.min(sizeMax, all.length); size++) {
    const chosen: number[] = [];
    for (let at = 0; at < size; at++) chosen.push(at);
    for (let last = 0; last >= 0;) {
      yield new FiniteSet(chosen.map((at) => all[at]));
      for (last = size - 1; last >= 0 && chosen[last] === all.length - size + last;) last--;
      if (last >= 0) for (let at = last, next = chosen[last] + 1; at < size; at++) chosen[at] = next++;
    }
  }
}

/** The set of functions that map each key to a member of that key's set. */
export class Product extends Space {
  /** Sorted. Null if the domain is 1..n. */
  declare readonly keys: readonly TlaValue[] | null;
  declare readonly sets: readonly LazyValue[];

  constructor(keys: readonly TlaValue[] | null, sets: readonly LazyValue[]) {
    super();
    this.keys = keys;
    this.sets = sets;
  }

  has(member: LazyValue): boolean {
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

  protected generator(): () => Iterator<TlaValue> {
    const choices = this.sets.map(members);
    return () => functionsOf(this.keys, choices);
  }
}

function* functionsOf(
  keys: readonly TlaValue[] | null,
  choices: readonly (readonly TlaValue[])[],
): Generator<TlaValue> {
  const chosen = choices.map(() => 0);
  for (let last = choices.some(({ length }) => length === 0) ? -1 : 0; last >= 0;) {
    yield new Mapping(
      keys,
      chosen.map((at, key) => choices[key][at]),
    );
    for (last = chosen.length - 1; last >= 0 && ++chosen[last] === choices[last].length;) chosen[last--] = 0;
  }
}

export function functionsFrom(from: LazyValue, to: LazyValue): LazyValue {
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

export function sequencesOf(set: LazyValue): LazyValue {
  const has = (member: LazyValue): boolean => {
    if (!isFunction(member)) return noMember("a sequence", member);
    const { keys, values } = asMapping(member);
    return keys === null ? values.every((item) => isIn(item, set)) : noMember("a sequence", member);
  };
  const isEmpty = set instanceof FiniteSet && set.members.length === 0;
  return new DescribedSet(has, isEmpty ? () => new FiniteSet([EMPTY_TUPLE]) : "Seq(S)");
}

/** Returns all permutations of `values`. The result is sorted if `values` is. */
export function ordersOf(values: readonly TlaValue[]): TlaValue[][] {
  if (values.length === 0) return [[]];
  expectListable(values.reduce<number>((count, _, at) => count * (at + 1), 1));
  return values.flatMap((first, at) => ordersOf(values.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}

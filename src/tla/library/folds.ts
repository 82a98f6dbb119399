/**
 * The modules FiniteSets, FiniteSetsExt, Functions and Folds. TLC folds a set or a function starting from its first
 * member, which is the reverse of the order in the modules' TLA+ definitions.
 */

import { BeyondLimits, fail } from "../errors.ts";
import {
  apply,
  asMapping,
  domain,
  entriesOf,
  fromEntries,
  functionOn,
  tabulate,
} from "../values/functions.ts";
import { equals, force, integer, type LazyValue, truth } from "../values/lazy.ts";
import { expectFirst, expectOrder, mayBeOpen } from "../values/open-order.ts";
import { setOf } from "../values/order.ts";
import {
  asSet,
  DescribedSet,
  difference,
  expectListable,
  filter,
  isListable,
  isSubset,
  members,
  sizeOf,
  UNSORTED,
  union,
  unionOf,
  unsorted,
} from "../values/sets.ts";
import { functionsFrom, Product, subsetsOf } from "../values/spaces.ts";
import { brief } from "../values/text.ts";
import { FiniteSet, type TlaValue } from "../values/value.ts";
import { agreesInAnyOrder } from "./any-order.ts";
import { type Callback, type Host, type LibraryModule, type NativeDefinition, taking } from "./native.ts";
import { fitting } from "./numbers.ts";

export function sum(numbers: readonly LazyValue[]): number {
  return numbers.reduce<number>((total, one) => fitting(total + integer(one)), 0);
}

export function product(numbers: readonly LazyValue[]): number {
  return numbers.reduce<number>((total, one) => fitting(total * integer(one)), 1);
}

export function rangeOf(f: LazyValue): FiniteSet {
  return setOf(asMapping(f).values.slice());
}

/**
 * Declares a fold that takes an operator and `count` more arguments. `partsOf` maps those arguments to the base value,
 * the set, and an optional function to apply to each member.
 */
function folding(
  count: number,
  partsOf: (...args: LazyValue[]) => [base: LazyValue, set: LazyValue, f?: LazyValue],
): NativeDefinition {
  function run(this: Host, op: Callback, ...args: LazyValue[]): LazyValue {
    const [base, set, f] = partsOf(...args);
    const all = members(set);
    const commutes = args[count];
    if (!commutes) this.readsOrder(all);
    const step = (total: LazyValue, one: TlaValue): LazyValue =>
      op(f === undefined ? one : apply(f, one), total);
    const result = all.reduce(step, base);
    if (commutes) return result;
    const isHarmless = (): boolean => agreesInAnyOrder(all, base, step);
    expectOrder("a fold", this.names, set, isHarmless);
    if (UNSORTED.kinds.get(asSet(set)) !== "union" || isHarmless()) return result;
    throw new BeyondLimits(
      "this fold is not supported, because its result may depend on the order of the set's members. The set is a union of intervals or Cartesian products, and TLC does not sort such a union; to sort a set S, write {x : x \\in S}",
    );
  }
  return { arities: [2, ...Array<number>(count).fill(0)], totalAt: 1, run };
}

export const foldFunction = folding(2, (base, f) => [base, domain(f), f]);

export const FiniteSets: LibraryModule = {
  isStandard: true,
  operators: {
    Cardinality: (set) => fitting(sizeOf(set)),
    IsFiniteSet(set) {
      if (isListable(asSet(set))) return true;
      const isInfinite =
        set instanceof DescribedSet &&
        ["Nat", "Int", "STRING", "Seq(S)"].some((name) => name === set.listing);
      if (isInfinite) return false;
      throw new BeyondLimits(
        "IsFiniteSet of a set built from an infinite set is not supported; use finite sets",
      );
    },
  },
};

export const Folds: LibraryModule = {
  operators: {
    MapThenFoldSet: taking([2, 0, 1, 1, 0], (op, base, f, choose, set) => {
      const chosen: TlaValue[] = [];
      for (let left: LazyValue = force(set); sizeOf(left) > 0;) {
        if (chosen.push(force(choose(left))) > sizeOf(set))
          fail("in MapThenFoldSet(op, base, f, choose, S), the result of choose(T) must be a member of T");
        left = difference(left, new FiniteSet(chosen.slice(-1)));
      }
      return chosen.reduceRight<LazyValue>((total, one) => op(f(one), total), base);
    }),
  },
};

export const FiniteSetsExt: LibraryModule = {
  hastened: "kSubset",
  extended: ["Integers", "FiniteSets", "Functions"],
  overridden: "FoldSet",
  operators: {
    FoldSet: folding(2, (base, set) => [base, set]),
    ReduceSet: folding(2, (set, base) => [base, set]),
    SumSet: (set) => sum(members(set)),
    ProductSet: (set) => product(members(set)),
    MapThenSumSet: taking([1, 0], (f, set) => sum(members(set).map((one) => f(one)))),
    FlattenSet: (sets) => unionOf(members(sets)),
    SymDiff: (a, b) => union(difference(a, b), difference(b, a)),
    Quantify: taking([0, 1], (set, test) => members(set).filter((one) => truth(test(one))).length),
    kSubset(size, set) {
      const subsets: TlaValue[] = [];
      for (const one of subsetsOf(members(set), integer(size), integer(size)))
        expectListable(subsets.push(one));
      return unsorted(new FiniteSet(subsets), "kSubset");
    },
    Max: (set) => members(set).map(integer).at(-1) ?? fail("the empty set has no Max"),
    Min: (set) => integer(members(set)[0] ?? fail("the empty set has no Min")),
    Choices: (sets) => setOf(members(new Product(null, members(sets))).map(rangeOf)),
    ChooseUnique: taking([0, 1], (set, test) => {
      const found = members(set).filter((one) => truth(test(one)));
      return found.length === 1 ? found[0] : fail(`ChooseUnique expected 1 match, found ${found.length}`);
    }),
  },
};

function isInjective(f: LazyValue): boolean {
  return sizeOf(rangeOf(f)) === asMapping(f).values.length;
}

function inverse(host: Host, f: LazyValue, from: LazyValue, to: LazyValue): LazyValue {
  return tabulate(to, (wanted) => {
    const isTaken = asMapping(f).values.some((value) => equals(value, wanted));
    const keys = members(from).filter((key) => !isTaken || equals(apply(f, key), wanted));
    host.readsOrder(keys);
    if (keys.length > 1 && mayBeOpen(host.names, from))
      expectFirst("an Inverse", from, members(from).indexOf(keys[0]), (key) => keys.includes(key));
    return keys[0] ?? fail(`Inverse(f, S, T): no member of S is mapped to ${brief(wanted)}`);
  });
}

export const Functions: LibraryModule = {
  extended: ["Integers", "Folds"],
  overridden: "FoldFunction FoldFunctionOnSet",
  operators: {
    Range: rangeOf,
    Restrict: (f, set) => functionOn(set, (key) => apply(f, key)),
    RestrictDomain: taking([0, 1], (f, test) =>
      fromEntries(entriesOf(asMapping(f)).filter(([key]) => truth(test(key)))),
    ),
    RestrictValues: taking([0, 1], (f, test) =>
      fromEntries(entriesOf(asMapping(f)).filter(([, value]) => truth(test(value)))),
    ),
    IsRestriction: (f, g) =>
      isSubset(domain(f), domain(g)) &&
      entriesOf(asMapping(f)).every(([key, value]) => equals(value, apply(g, key))),
    Pointwise: taking([0, 0, 2], (f, g, op) =>
      functionOn(domain(f), (key) => op(apply(f, key), apply(g, key))),
    ),
    IsInjective: isInjective,
    Injection: (from, to) => filter(functionsFrom(from, to), isInjective),
    Surjection: (from, to) => filter(functionsFrom(from, to), (f) => isSubset(to, rangeOf(f))),
    Bijection: (from, to) =>
      filter(functionsFrom(from, to), (f) => isInjective(f) && isSubset(to, rangeOf(f))),
    ExistsInjection: (from, to) => sizeOf(from) <= sizeOf(to),
    ExistsSurjection: (from, to) => (sizeOf(to) === 0 ? sizeOf(from) === 0 : sizeOf(from) >= sizeOf(to)),
    ExistsBijection: (from, to) => sizeOf(from) === sizeOf(to),
    FoldFunction: foldFunction,
    FoldFunctionOnSet: folding(3, (base, f, set) => [base, set, f]),
    SumFunction: (f) => sum(asMapping(f).values),
    SumFunctionOnSet: (f, set) => sum(members(set).map((key) => apply(f, key))),
    Inverse(f, from, to) {
      return inverse(this, f, from, to);
    },
    AntiFunction(f) {
      return isInjective(f)
        ? inverse(this, f, domain(f), rangeOf(f))
        : fail("AntiFunction requires an injective function");
    },
  },
};

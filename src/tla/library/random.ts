/** RandomElement and the module Randomization. They avoid listing intervals, power sets and products. */
import { fail } from "../errors.ts";
import { fraction } from "../values/chance.ts";
import { codeOf } from "../values/code.ts";
import { expected, force, integer, type LazyValue } from "../values/lazy.ts";
import { setOf } from "../values/order.ts";
import { asSet, expectListable, Interval, isListable, members, sizeOf } from "../values/sets.ts";
import { PowerSet, Product } from "../values/spaces.ts";
import { FiniteSet, Mapping, type TlaValue, tupleOf } from "../values/value.ts";
import { having, type LibraryModule } from "./native.ts";

const below = (count: number): number => Math.floor(fraction() * count);

function finite(set: LazyValue): LazyValue {
  return isListable(asSet(set)) ? set : expected("a finite set", set);
}

function natural(count: LazyValue): number {
  return integer(count) >= 0 ? integer(count) : expected("a natural number", count);
}

function element(set: LazyValue): TlaValue {
  if (sizeOf(set) === 0) fail("RandomElement cannot be applied to the empty set");
  if (set instanceof Product) return new Mapping(set.keys, set.sets.map(element));
  if (set instanceof PowerSet) return new FiniteSet(members(set.base).filter(() => below(2) === 1));
  return set instanceof Interval ? set.low + below(set.size) : members(set)[below(sizeOf(set))];
}

function subset(count: number, set: LazyValue): TlaValue {
  if (count >= sizeOf(set)) return force(set);
  expectListable(count);
  const drawn = new Map<string, TlaValue>();
  // Draw the subset or its complement, whichever is smaller, so that at most half of the draws hit a duplicate.
  const wanted = Math.min(count, sizeOf(set) - count);
  while (drawn.size < wanted) {
    const one = element(set);
    drawn.set(codeOf(one), one);
  }
  return setOf(
    wanted === count ? [...drawn.values()] : members(set).filter((one) => !drawn.has(codeOf(one))),
  );
}

/** Draws `count` subsets, possibly equal. Each subset contains each member with probability `average / size`. */
function subsets(count: LazyValue, average: LazyValue, set: LazyValue): TlaValue {
  const size = Math.min(sizeOf(finite(set)), Number.MAX_SAFE_INTEGER);
  if (natural(count) > 2 ** size) expected(`at most 2^${size} as the number of subsets`, count);
  if (natural(average) > size) expected(`at most ${size} as the average subset size`, average);
  expectListable(integer(count));
  // The gaps between the members of a subset have a geometric distribution.
  const gap = (): number => 1 + Math.floor(Math.log(1 - fraction()) / Math.log1p(-integer(average) / size));
  const one = (): TlaValue => {
    let taken = 0;
    if (average !== 0) for (let at = gap(); at <= size; at += gap()) expectListable(++taken);
    return subset(taken, set);
  };
  return setOf(Array.from({ length: integer(count) }, one));
}

export const RandomElement = having(["draw"], (set) => element(finite(set)));

export const Randomization: LibraryModule = {
  overridden: "*",
  operators: {
    RandomSubset: having(["draw"], (count, set) => subset(natural(count), finite(set))),
    RandomSetOfSubsets: having(["draw"], subsets),
    TestRandomSetOfSubsets: having(["draw"], (count, average, set) =>
      tupleOf(Array.from({ length: 5 }, () => sizeOf(subsets(count, average, set)))),
    ),
  },
};

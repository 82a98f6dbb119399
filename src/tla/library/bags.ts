/** The modules Bags and BagsExt. Updates go key by key, so they read only the affected parts of a split variable. */
import { BeyondLimits } from "../errors.ts";
import { asMapping, domain, entriesOf, fromEntries, lookUp, put, tabulate } from "../values/functions.ts";
import { expected, force, integer, LazyFunction, type LazyValue } from "../values/lazy.ts";
import { expectOrder } from "../values/open-order.ts";
import { setOf } from "../values/order.ts";
import { Interval, members } from "../values/sets.ts";
import { Product } from "../values/spaces.ts";
import { EMPTY_TUPLE, keysOf, type TlaValue } from "../values/value.ts";
import { agreesInAnyOrder, TRIED_MAX } from "./any-order.ts";
import { product, sum } from "./folds.ts";
import { type Callback, type LibraryModule, taking } from "./native.ts";
import { fitting } from "./numbers.ts";

type Counts = readonly (readonly [TlaValue, number])[];

function countsOf(bag: LazyValue): Counts {
  return entriesOf(asMapping(bag)).map(([member, count]) => [member, integer(count)]);
}

function copiesIn(member: LazyValue, bag: LazyValue): number {
  return integer(lookUp(bag, force(member)) ?? 0);
}

export function bagOf(counts: Counts, start: LazyValue = EMPTY_TUPLE): LazyValue {
  return counts.reduce(
    (bag, [member, count]) => put(bag, member, fitting(copiesIn(member, bag) + count)),
    start,
  );
}

function positive(counts: Counts): TlaValue {
  return fromEntries(counts.filter(([, count]) => count > 0));
}

function listed(bag: LazyValue): TlaValue[] {
  return countsOf(bag).flatMap(([member, count]) => Array.from({ length: count }, () => member));
}

export const Bags: LibraryModule = {
  isStandard: true,
  extended: ["TLC"],
  operators: {
    EmptyBag: () => EMPTY_TUPLE,
    IsABag: (bag) => asMapping(bag).values.every((count) => typeof count === "number" && count > 0),
    BagToSet: domain,
    SetToBag: (set) => tabulate(set, () => 1),
    BagIn: (member, bag) => copiesIn(member, bag) > 0,
    CopiesIn: copiesIn,
    BagCardinality: (bag) => sum(asMapping(bag).values),
    BagUnion: (bags) => bagOf(members(bags).flatMap(countsOf)),
    BagOfAll: taking([1, 0], (f, bag) =>
      bagOf(countsOf(bag).map(([member, count]) => [force(f(member)), count])),
    ),
    "(+)": (a, b) => (b instanceof LazyFunction ? bagOf(countsOf(a), b) : bagOf(countsOf(b), a)),
    "\\sqsubseteq": (a, b) => countsOf(a).every(([member, count]) => count <= copiesIn(member, b)),
    "(-)"(a, b) {
      if (!(a instanceof LazyFunction && a.isBag))
        return positive(countsOf(a).map(([member, count]) => [member, count - copiesIn(member, b)]));
      return countsOf(b).reduce<LazyValue>((bag, [member, count]) => {
        const had = copiesIn(member, bag);
        return put(bag, member, had > Math.max(0, count) ? had - count : undefined);
      }, a);
    },
    SubBag(bag) {
      const choices = new Product(
        asMapping(bag).keys,
        countsOf(bag).map(([, count]) => new Interval(0, count)),
      );
      return setOf(members(choices).map((some) => positive(countsOf(some))));
    },
  },
};

function countIn(bag: LazyValue, member: TlaValue): number {
  const count = copiesIn(member, bag);
  return count > 0 ? count : expected("a bag", bag);
}

function withCopies(op: Callback, base: LazyValue, item: LazyValue, count: number): LazyValue {
  let total = base;
  for (let n = 0; n < count; n++) total = op(total, item);
  return total;
}

/**
 * Implements FoldBag. TLC passes the accumulator as the first argument. It visits the members in the order in which the
 * bag was built, unless an earlier operation has sorted the bag. So the result is known only if it is the same in every
 * order. A known result therefore cannot break SYMMETRY.
 */
function foldBag(op: Callback, base: LazyValue, given: LazyValue, commutes: boolean): LazyValue {
  const bag = asMapping(given);
  const step = (before: LazyValue, member: TlaValue): LazyValue =>
    withCopies(op, before, member, countIn(bag, member));
  const all = keysOf(bag);
  const result = all.reduce(step, base);
  if (commutes || agreesInAnyOrder(all, base, step)) return result;
  const which =
    all.length > TRIED_MAX
      ? `may depend on the order of the members (with more than ${TRIED_MAX} distinct members, dscheck does not try every order)`
      : "depends on the order of the members";
  throw new BeyondLimits(
    `this FoldBag is not supported, because its result ${which}. dscheck cannot reproduce TLC's order for a bag; use FoldSet on the DOMAIN of the bag`,
  );
}

export const BagsExt: LibraryModule = {
  overridden: "FoldBag",
  operators: {
    BagAdd: (bag, member) => bagOf([[force(member), 1]], bag),
    BagRemoveAll: (bag, member) => put(bag, force(member), undefined),
    SumBag: (bag) => sum(listed(bag)),
    ProductBag: (bag) => product(listed(bag)),
    FoldBag: { arities: [2, 0, 0], totalAt: 0, run: foldBag },
    // The module's TLA+ definition ignores `choose`, and restarts from `base` for each member.
    MapThenFoldBag: taking([2, 0, 1, 1, 0], function (op, base, f, _choose, given) {
      const bag = asMapping(given);
      const step = (total: LazyValue, member: TlaValue): LazyValue =>
        op(withCopies(op, base, f(member), countIn(bag, member)), total);
      const all = keysOf(bag);
      this.readsOrder(all);
      expectOrder("a MapThenFoldBag", this.names, domain(bag), () => agreesInAnyOrder(all, base, step));
      return all.reduceRight(step, base);
    }),
    BagRemove(bag, member) {
      const count = lookUp(bag, force(member));
      return count === undefined
        ? bag
        : put(bag, force(member), count === 1 ? undefined : integer(count) - 1);
    },
  },
};

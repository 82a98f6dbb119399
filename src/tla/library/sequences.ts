/** The modules Sequences and SequencesExt. As in TLC, some of their operators also accept strings. */

import { fail } from "../errors.ts";
import { asMapping, domain, except, itemsOf } from "../values/functions.ts";
import { equals, force, integer, LazyFunction, type LazyValue, truth } from "../values/lazy.ts";
import { expectOrder } from "../values/open-order.ts";
import { setOf } from "../values/order.ts";
import { Interval, members, unionOf } from "../values/sets.ts";
import { functionsFrom, ordersOf, PowerSet, sequencesOf } from "../values/spaces.ts";
import { EMPTY_TUPLE, FiniteSet, isString, type TlaValue, tupleOf } from "../values/value.ts";
import { bagOf } from "./bags.ts";
import { foldFunction, rangeOf } from "./folds.ts";
import { type Callback, type Host, type LibraryModule, taking } from "./native.ts";
import { replaceAll } from "./replace-all.ts";

function lengthOf(s: LazyValue): number {
  if (isString(s)) return s.text.length;
  const keys = s instanceof LazyFunction && s.isView ? s.domain() : null;
  return keys instanceof Interval ? keys.high : itemsOf(s).length;
}

function part({ names }: Host, s: LazyValue, from: number, to: number): TlaValue {
  const length = lengthOf(s);
  if (from > to) return isString(s) ? names.string("") : EMPTY_TUPLE;
  if (from < 1 || to > length) fail(`the range ${from}..${to} is outside a sequence of length ${length}`);
  return isString(s) ? names.string(s.text.slice(from - 1, to)) : tupleOf(itemsOf(s).slice(from - 1, to));
}

function joined({ names }: Host, s: LazyValue, t: LazyValue): TlaValue {
  return isString(s) && isString(t) ? names.string(s.text + t.text) : tupleOf(itemsOf(s).concat(itemsOf(t)));
}

/** Sorts by insertion. Do not change the algorithm: the result depends on it if `isBefore` is not a strict order. */
export function sorted(items: readonly TlaValue[], isBefore: Callback): TlaValue {
  const done: TlaValue[] = [];
  for (const item of items)
    done.splice(done.findLastIndex((other) => !truth(isBefore(item, other))) + 1, 0, item);
  return tupleOf(done);
}

function hasNoTies(items: readonly TlaValue[], isBefore: Callback): boolean {
  return items.every((a, at) =>
    items.slice(at + 1).every((b) => truth(isBefore(a, b)) && !truth(isBefore(b, a))),
  );
}

export const Sequences: LibraryModule = {
  isStandard: true,
  operators: {
    Seq: sequencesOf,
    Len: lengthOf,
    Head: (s) => itemsOf(s)[0] ?? fail("the empty sequence has no Head"),
    Append: (s, item) => tupleOf([...itemsOf(s), force(item)]),
    SelectSeq: taking([0, 1], (s, test) => tupleOf(itemsOf(s).filter((item) => truth(test(item))))),
    Tail(s) {
      return part(this, s, 2, lengthOf(s) || fail("the empty sequence has no Tail"));
    },
    SubSeq(s, from, to) {
      return part(this, s, integer(from), integer(to));
    },
    "\\o"(s, t) {
      return joined(this, s, t);
    },
  },
};

function upTo(last: number): number[] {
  return Array.from({ length: last + 1 }, (_, n) => n);
}

function upToLength(set: LazyValue, length: LazyValue): LazyValue {
  return unionOf(upTo(integer(length)).map((n) => functionsFrom(new Interval(1, n), set)));
}

function isPrefix(s: LazyValue, t: LazyValue): boolean {
  if (isString(s) && isString(t)) return t.text.startsWith(s.text);
  const [short, long] = [itemsOf(s), itemsOf(t)];
  return short.length <= long.length && short.every((item, at) => equals(item, long[at]));
}

function reversed(s: LazyValue): TlaValue {
  return tupleOf(itemsOf(s).toReversed());
}

function prefixes(host: Host, s: LazyValue): TlaValue[] {
  return upTo(lengthOf(s)).map((length) => part(host, s, 1, length));
}

function commonPrefixes(host: Host, set: LazyValue): TlaValue[] {
  const [first, ...others] = members(set);
  return first === undefined ? [] : prefixes(host, first).filter((s) => others.every((t) => isPrefix(s, t)));
}

function withoutFirst(s: LazyValue, test: (item: TlaValue) => boolean): LazyValue {
  const at = itemsOf(s).findIndex(test);
  return at < 0 ? s : tupleOf(itemsOf(s).toSpliced(at, 1));
}

function spliced(host: Host, s: LazyValue, at: number, count: number, by: LazyValue): TlaValue {
  return joined(host, joined(host, part(host, s, 1, at - 1), by), part(host, s, at + count, lengthOf(s)));
}

/** Returns the position of the first occurrence of `s` in `t`, or 0 if there is none. */
function find(host: Host, s: LazyValue, t: LazyValue): number {
  return upTo(lengthOf(t)).findIndex((at) => isPrefix(s, part(host, t, at + 1, lengthOf(t)))) + 1;
}

/** Builds Select(Last)InSubSeq. As in TLC, the result is a position in `s`, not in the subsequence. */
function selecting(method: "findIndex" | "findLastIndex") {
  return taking([0, 0, 0, 1], function (s, from, to, test) {
    const at = itemsOf(part(this, s, integer(from), integer(to)))[method]((item) => truth(test(item)));
    return at < 0 ? 0 : at + integer(from);
  });
}

export function fromLeft(op: Callback, base: LazyValue, items: readonly TlaValue[]): LazyValue {
  return items.reduce<LazyValue>((sum, item) => op(sum, item), base);
}

function fromRight(op: Callback, base: LazyValue, items: readonly TlaValue[]): LazyValue {
  return items.reduceRight<LazyValue>((sum, item) => op(item, sum), base);
}

export const SequencesExt: LibraryModule = {
  hastened: "SetToSeqs FoldLeft FoldRight LongestCommonPrefix AllSubSeqs ReplaceAllSubSeqs",
  extended: ["Sequences", "FiniteSetsExt", "Bags"],
  overridden: "SetToSeq FoldSeq SelectInSubSeq SelectLastInSubSeq",
  operators: {
    ToSet: rangeOf,
    ToBag: (s) => bagOf(asMapping(s).values.map((item) => [item, 1])),
    SetToSeqs: (set) => new FiniteSet(ordersOf(members(set)).map(tupleOf)),
    SetToAllKPermutations: (set) =>
      setOf(members(new PowerSet(set)).flatMap((some) => ordersOf(members(some)).map(tupleOf))),
    TupleOf: (set, length) => functionsFrom(new Interval(1, integer(length)), set),
    SeqOf: upToLength,
    BoundedSeq: upToLength,
    Contains: (s, wanted) => itemsOf(s).some((item) => equals(item, wanted)),
    IsSorted: taking([0, 2], (s, op) =>
      itemsOf(s).every((a, at, all) => all.slice(at + 1).every((b) => truth(op(a, b)))),
    ),
    Reverse: reversed,
    Remove: (s, gone) => tupleOf(itemsOf(s).filter((item) => !equals(item, gone))),
    RemoveFirst: (s, gone) => withoutFirst(s, (item) => equals(item, gone)),
    RemoveFirstMatch: taking([0, 1], (s, test) => withoutFirst(s, (item) => truth(test(item)))),
    ReplaceAll: (s, old, by) => tupleOf(itemsOf(s).map((item) => (equals(item, old) ? force(by) : item))),
    ReplaceAt: (s, at, item) => except(s, [force(at)], () => item, { place: null, usesOld: false }),
    SelectInSeq: taking([0, 1], (s, test) => itemsOf(s).findIndex((item) => truth(test(item))) + 1),
    SelectLastInSeq: taking([0, 1], (s, test) => itemsOf(s).findLastIndex((item) => truth(test(item))) + 1),
    SelectInSubSeq: selecting("findIndex"),
    SelectLastInSubSeq: selecting("findLastIndex"),
    Cons: (item, s) => tupleOf([force(item), ...itemsOf(s)]),
    Snoc: (item, s) => tupleOf([...itemsOf(s), force(item)]),
    Last: (s) => itemsOf(s).at(-1) ?? fail("the empty sequence has no Last"),
    IsPrefix: isPrefix,
    IsStrictPrefix: (s, t) => isPrefix(s, t) && !equals(s, t),
    IsSuffix: (s, t) => isPrefix(reversed(s), reversed(t)),
    IsStrictSuffix: (s, t) => isPrefix(reversed(s), reversed(t)) && !equals(s, t),
    Suffixes: (s) => setOf(upTo(lengthOf(s)).map((from) => tupleOf(itemsOf(s).slice(from)))),
    AllSubSeqs: (s) =>
      setOf(
        members(new PowerSet(domain(s))).map((some) =>
          tupleOf(members(some).map((at) => itemsOf(s)[integer(at) - 1])),
        ),
      ),
    Zip: (s, t) =>
      tupleOf(
        itemsOf(s)
          .slice(0, lengthOf(t))
          .map((item, at) => tupleOf([item, itemsOf(t)[at]])),
      ),
    Interleave(s, t) {
      if (lengthOf(s) !== lengthOf(t)) fail("Interleave requires two sequences of the same length");
      if (lengthOf(s) === 0) return tupleOf([EMPTY_TUPLE, EMPTY_TUPLE]);
      return tupleOf(itemsOf(s).flatMap((item, at) => [tupleOf([item]), tupleOf([itemsOf(t)[at]])]));
    },
    ReplaceAllSubSeqs: replaceAll,
    FoldSeq: foldFunction,
    FoldLeft: taking([2, 0, 0], (op, base, s) => fromLeft(op, base, itemsOf(s))),
    FoldRight: taking([2, 0, 0], (op, s, base) => fromRight(op, base, itemsOf(s))),
    FoldLeftDomain: taking([2, 0, 0], (op, base, s) => fromLeft(op, base, upTo(lengthOf(s)).slice(1))),
    FoldRightDomain: taking([2, 0, 0], (op, s, base) => fromRight(op, base, upTo(lengthOf(s)).slice(1))),
    SetToSortSeq: taking([0, 2], function (set, isBefore) {
      this.readsOrder(members(set));
      const result = sorted(members(set), isBefore);
      expectOrder("a SetToSortSeq", this.names, set, () => hasNoTies(itemsOf(result), isBefore));
      return result;
    }),
    SetToSeq(set) {
      this.readsOrder(members(set));
      expectOrder("a SetToSeq", this.names, set);
      return tupleOf(members(set));
    },
    SeqMod(a, b) {
      const divisor = integer(b) > 0 ? integer(b) : fail(`SeqMod requires a positive divisor, found ${b}`);
      return ((integer(a) % divisor) + divisor) % divisor || divisor;
    },
    InsertAt(s, at, item) {
      return spliced(this, s, integer(at), 0, tupleOf([force(item)]));
    },
    RemoveAt(s, at) {
      return spliced(this, s, integer(at), 1, part(this, s, 1, 0));
    },
    Front(s) {
      return part(this, s, 1, lengthOf(s) - 1);
    },
    Prefixes(s) {
      return setOf(prefixes(this, s));
    },
    CommonPrefixes(set) {
      return setOf(commonPrefixes(this, set));
    },
    LongestCommonPrefix(set) {
      return commonPrefixes(this, set).at(-1) ?? fail("the empty set has no LongestCommonPrefix");
    },
    FlattenSeq(all) {
      return lengthOf(all) === 0 ? all : itemsOf(all).reduce((s, t) => joined(this, s, t));
    },
    SubSeqs(s) {
      return setOf(upTo(lengthOf(s)).flatMap((from) => prefixes(this, part(this, s, from + 1, lengthOf(s)))));
    },
    IndexFirstSubSeq(s, t) {
      return find(this, s, t) || fail("IndexFirstSubSeq(s, t): s does not occur in t");
    },
    ReplaceSubSeqAt(at, by, s, t) {
      return spliced(this, t, integer(at), lengthOf(s), by);
    },
    ReplaceFirstSubSeq(by, s, t) {
      const at = find(this, s, t);
      return at === 0 ? t : spliced(this, t, at, lengthOf(s), by);
    },
  },
};

/** The functions and classes that generated code may call. The code refers to them by their names in RUNTIME. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { noteOrderRead } from "../../spec/values/order-reads.ts";
import { attempt, BeyondLimits, fail, NoValue } from "../errors.ts";
import type { Host } from "../library/native.ts";
import type { Variable } from "../terms/term.ts";
import { settled } from "../values/chance.ts";
import { codeOf } from "../values/code.ts";
import * as functions from "../values/functions.ts";
import { apply, DefinedFunction, domain, itemsOf, outside, positionOf, put } from "../values/functions.ts";
import {
  equals,
  expected,
  force,
  Lazy,
  LazySet,
  type LazyValue,
  type MemberFilter,
  noting,
  truth,
} from "../values/lazy.ts";
import { missed } from "../values/misses.ts";
import { expectFirst, mayBeOpen } from "../values/open-order.ts";
import { same, search, setOf } from "../values/order.ts";
import * as sets from "../values/sets.ts";
import { filter, isIn, isListable, isSubset, members } from "../values/sets.ts";
import { functionsFrom, PowerSet, Product, STRINGS } from "../values/spaces.ts";
import { brief } from "../values/text.ts";
import { FiniteSet, hasSymmetric, Mapping, type TlaValue } from "../values/value.ts";
import { type Frame, Thunk, Unassigned } from "./frame.ts";

/** Continues building a state. Returns true to stop the enumeration of further states. */
export type Continuation = () => boolean | undefined;

function at(place: SourceLocation, run: () => LazyValue): LazyValue {
  try {
    return run();
  } catch (error) {
    if (error instanceof NoValue) error.at ??= place;
    throw error;
  }
}

/**
 * Returns `use(CHOOSE x \in set : test(x))`. Under SYMMETRY, it reports an order read if another member that passes the
 * test would give another result.
 */
function choose(
  set: LazyValue,
  test: (member: TlaValue) => boolean,
  host: Host,
  isSymmetric: boolean,
  use: (member: TlaValue) => TlaValue,
): TlaValue {
  const all = members(set);
  const first = all.findIndex(test);
  if (first < 0) fail(`CHOOSE finds no member of ${brief(force(set))} that satisfies its condition`);
  if (mayBeOpen(host.names, set))
    expectFirst("a CHOOSE", set, first, (one) => attempt(() => test(one), true));
  const result = use(all[first]);
  if (isSymmetric && all.some(hasSymmetric)) {
    const tied = all.filter((one, n) => n === first || (n > first && attempt(() => test(one), true)));
    const agrees = (one: TlaValue): boolean => attempt(() => same(use(one), result) && test(one), false);
    if (!tied.slice(1).every(agrees)) host.readsOrder(tied);
  }
  return result;
}

/** A set of functions or subsets with more members than this stays lazy inside a record or tuple. */
const HELD_MAX = 10_000;

/** Builds a record or tuple. The result is lazy if an item is too large to list, as in `[id |-> Nat]`. */
function compound(keys: readonly TlaValue[] | null, items: LazyValue[]): LazyValue {
  for (let at = 0; at < items.length; at++) {
    const item = items[at];
    if (!(item instanceof Lazy)) continue;
    const isLarge =
      !isListable(item) ||
      (item instanceof DefinedFunction && writtenIfPossible(item) === item) ||
      ((item instanceof Product || item instanceof PowerSet) && item.size > HELD_MAX);
    if (isLarge) return lazyCompound(keys, items);
    items[at] = item.force();
  }
  return new Mapping(keys, items as TlaValue[]);
}

function lazyCompound(keys: readonly TlaValue[] | null, items: readonly LazyValue[]): LazyValue {
  const positions = new Mapping(keys, [...items.keys()]);
  return new DefinedFunction(domain(positions), (key) => items[positionOf(positions, key)]);
}

function asMember(item: LazyValue): TlaValue {
  if (isListable(item)) return force(item);
  throw new BeyondLimits(
    "an infinite set as a member of a set is not supported; put the infinite set in a tuple or a record instead",
  );
}

function writtenIfPossible(f: LazyValue): LazyValue {
  return f instanceof DefinedFunction && isListable(f.domain()) ? attempt<LazyValue>(() => f.force(), f) : f;
}

/** Calls `run`. If it reads an unassigned variable, reports `refusal` instead of a spec error. */
function assigning(refusal: string, run: Continuation): boolean | undefined {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof Unassigned)) throw error;
    throw new BeyondLimits(`${error.message}: ${refusal}`);
  }
}

function unpack(tuple: TlaValue, length: number): readonly TlaValue[] {
  return itemsOf(tuple).length === length ? itemsOf(tuple) : expected(`a tuple of length ${length}`, tuple);
}

type Decide = MemberFilter["decide"];

/** One quantifier's cache of `MemberFilter.candidates`. */
export class Candidates extends WeakMap<readonly Mapping[], readonly number[]> {
  readsOrder = false;
}

/** `constant` tests only the first conditions of `whole`, whose results are the same in every evaluation. */
class LabelFilter implements MemberFilter {
  declare readonly whole: Decide;
  declare readonly constant: Decide;
  declare readonly known: Candidates;

  constructor(whole: Decide, constant: Decide, known: Candidates) {
    this.whole = whole;
    this.constant = constant;
    this.known = known;
  }

  decide(label: Mapping): boolean | null {
    return decided(this.whole, label);
  }

  candidates(labels: readonly Mapping[]): readonly number[] {
    if (this.known.readsOrder) noteOrderRead();
    return this.known.get(labels) ?? this.findCandidates(labels);
  }

  findCandidates(labels: readonly Mapping[]): readonly number[] {
    const mayPass = (at: number): boolean => decided(this.constant, labels[at]) !== false;
    const found = noting(this.known, () => [...[...labels.keys()].filter(mayPass), labels.length]);
    this.known.set(labels, found);
    return found;
  }
}

function decided(decide: Decide, label: Mapping): boolean | null {
  try {
    return decide(label);
  } catch (error) {
    if (error instanceof NoValue) return null;
    throw error;
  }
}

function sift(set: LazyValue, decide: Decide, constant: Decide, known: Candidates): LazyValue {
  return set instanceof LazySet ? set.sifted(new LabelFilter(decide, constant, known)) : set;
}

function select(
  set: LazyValue,
  decide: Decide,
  constant: Decide,
  known: Candidates,
  test: (member: TlaValue) => boolean,
): LazyValue {
  const lazy = set instanceof LazySet ? set.selected(new LabelFilter(decide, constant, known), test) : null;
  return lazy ?? filter(set, test);
}

function includes(some: LazyValue, all: LazyValue): boolean {
  return some instanceof PowerSet && all instanceof PowerSet
    ? includes(some.base, all.base)
    : isSubset(some, all);
}

/** Removes `keys` from `f` without reading its other entries. Returns null unless `f` is a split variable's proxy. */
function removed(f: LazyValue, keys: LazyValue): LazyValue | null {
  if (!(f instanceof Lazy && f.isView && keys instanceof FiniteSet)) return null;
  return keys.members.reduce<LazyValue>((rest, key) => put(rest, key, undefined), f);
}

function field(record: LazyValue, key: TlaValue): LazyValue {
  if (record instanceof Mapping && record.keys !== null) {
    const { keys } = record;
    for (let at = 0; at < keys.length; at++) if (keys[at] === key) return record.values[at];
  }
  return apply(record, key);
}

function isKey(key: LazyValue, f: LazyValue): boolean {
  return f instanceof Mapping && f.keys !== null ? search(f.keys, force(key)) >= 0 : isIn(key, domain(f));
}

function inDomain(key: TlaValue, set: LazyValue): TlaValue {
  return isIn(key, set) ? key : outside(key, null);
}

/** Solves `\A` in an action as a conjunction over `rows`. TLC takes the first row, then the rest from last to first. */
function forAll(
  rows: readonly TlaValue[][],
  body: (row: TlaValue[], then: Continuation) => boolean | undefined,
  then: Continuation,
): boolean | undefined {
  const from = (n: number): boolean | undefined =>
    n === rows.length ? then() : body(rows.at(-n)!, () => from(n + 1));
  return from(0);
}

/** Returns a copy of a state with an empty next state, for ENABLED to assign. */
function trial(state: Frame, variables: readonly Variable[], own: readonly Variable[]): Frame {
  const copy = state.copy(variables);
  copy.open(-1).own = own;
  return copy;
}

export const RUNTIME = {
  ...sets,
  ...functions,
  ...{ Thunk, PowerSet, Product, STRINGS, functionsFrom, setOf },
  ...{ fail, force, truth, equals, missed, settled, codeOf },
  ...{ at, choose, compound, asMember, writtenIfPossible, assigning, unpack, sift, select },
  ...{ isSubset: includes, removed, field, isKey, inDomain, forAll, trial },
};

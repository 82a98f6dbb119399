/** The operators on sets. A result stays lazy where an operand may be too large to list. */

import { specScope } from "../../base/spec-scope.ts";
import { Scoped } from "../../spec/scoped.ts";
import { noteOrderRead } from "../../spec/values/order-reads.ts";
import { BeyondLimits, InfiniteSet, NoValue } from "../errors.ts";
import { expected, force, isSet, LazySet, type LazyValue, noting } from "./lazy.ts";
import { compare, isUntyped, search, setOf } from "./order.ts";
import { Atom, FiniteSet, type TlaValue } from "./value.ts";
import { addWork } from "./work.ts";

/** The most members that a set may have to be listed. Listing a larger set would exhaust a thread's memory. */
const LISTED_MAX = 10_000_000;

const listedMax = new Scoped(LISTED_MAX);

/** Calls `run` with a lower limit on the size of listed sets. Listing more than `count` members throws. */
export function listingAtMost<T>(count: number, run: () => T): T {
  return listedMax.during(count, run);
}

export function expectListable(count: number): void {
  if (count > listedMax.value)
    throw new BeyondLimits(
      `enumerating a set of ${count} members is not supported; use a set of at most ${LISTED_MAX} members`,
    );
}

/** A set that is defined by a membership test and, if it is finite, a function that lists it. */
export class DescribedSet extends LazySet {
  declare readonly test: (member: LazyValue) => boolean;
  /** A function that lists the set, or the name of the set if it cannot be listed. */
  declare readonly listing: (() => FiniteSet) | string;

  constructor(test: (member: LazyValue) => boolean, listing: (() => FiniteSet) | string) {
    super();
    this.test = test;
    this.listing = listing;
  }

  has(member: LazyValue): boolean {
    return this.test(member);
  }

  get isListable(): boolean {
    return typeof this.listing !== "string";
  }

  protected list(): FiniteSet {
    if (typeof this.listing !== "string") return this.listing();
    throw new InfiniteSet(`enumerating ${this.listing} is not supported; use a finite set here`);
  }
}

export class Interval extends LazySet {
  declare readonly low: number;
  declare readonly high: number;
  /** Whether the spec wrote the interval as `a..b`. If so, ToString prints it in that form, as TLC does. */
  declare readonly isWritten: boolean;

  constructor(low: number, high: number, isWritten = false) {
    super();
    this.isWritten = isWritten;
    this.low = low;
    this.high = high;
  }

  has(member: LazyValue): boolean {
    if (typeof member === "number") return this.low <= member && member <= this.high;
    return this.low <= this.high && noMember("an integer", member);
  }

  get isListable(): boolean {
    return true;
  }

  override get size(): number {
    return Math.max(0, this.high - this.low + 1);
  }

  protected list(): FiniteSet {
    expectListable(this.size);
    const all: TlaValue[] = [];
    for (let member = this.low; member <= this.high; member++) all.push(member);
    return new FiniteSet(all);
  }
}

/** Handles `found \in S` if S holds values of another type. Returns false for an untyped model value; else throws. */
export function noMember(kind: string, found: LazyValue): false {
  return isUntyped(found) ? false : expected(kind, found);
}

export function asSet(set: LazyValue): FiniteSet | LazySet {
  return isSet(set) ? set : expected("a set", set);
}

export function members(set: LazyValue): readonly TlaValue[] {
  const listed =
    set instanceof FiniteSet ? set : set instanceof LazySet ? set.force() : expected("a set", set);
  addWork(listed.members.length);
  return listed.members;
}

/** Like `members`, but a large set of subsets or functions is not held in memory. */
export function streamed(set: LazyValue): Iterable<TlaValue> {
  return set instanceof LazySet ? set.stream() : members(set);
}

export function isIn(member: LazyValue, set: LazyValue): boolean {
  if (set instanceof FiniteSet) return isAmong(member, set.members);
  return set instanceof LazySet ? set.has(member) : expected("a set", set);
}

/** Up to this length, a list of strings or model values is scanned linearly by identity. */
const SCANNED_MAX = 16;

function isAmong(member: LazyValue, sorted: readonly TlaValue[]): boolean {
  const { length } = sorted;
  if (!(member instanceof Atom) || length === 0 || length > SCANNED_MAX)
    return search(sorted, force(member)) >= 0;
  for (let at = 0; at < length; at++) if (sorted[at] === member) return true;
  // The member is absent. Call `search` anyway if its type differs, because incomparable values must throw.
  return !member.isLike(sorted[length - 1]) && search(sorted, member) >= 0;
}

export function sizeOf(set: LazyValue): number {
  return set instanceof FiniteSet ? set.members.length : (asSet(set) as LazySet).size;
}

export function isListable(set: LazyValue): boolean {
  return !(set instanceof LazySet) || set.isListable;
}

/** Intervals up to this size are listed eagerly. */
const SMALL = 1024;

function isSmall(set: LazyValue): boolean {
  return set instanceof FiniteSet || (set instanceof Interval && set.size <= SMALL);
}

export function isSubset(some: LazyValue, all: LazyValue): boolean {
  if (some instanceof Interval && all instanceof Interval)
    return some.size === 0 || (all.has(some.low) && all.has(some.high));
  if (!(all instanceof LazySet) || all.isView) return members(some).every((member) => isIn(member, all));
  // `member.within` caches that a member is in `all`, because a type invariant tests the same members in most states.
  // A cache hit skips `all.has`, so note here the order read that the call would have noted.
  if (all.readsOrder) noteOrderRead();
  for (const member of members(some)) {
    if (typeof member !== "object" || member instanceof Atom) {
      if (!all.has(member)) return false;
    } else if (member.within !== all) {
      if (!noting(all, () => all.has(member))) return false;
      if (all.isLasting) member.within = all;
    }
  }
  return true;
}

export function union(a: LazyValue, b: LazyValue): LazyValue {
  if (isSmall(a) && isSmall(b)) return merged(members(a), members(b));
  return changed(a, b, true) ?? changed(b, a, true) ?? unionOf([a, b], (member) => isInEither(member, a, b));
}

/** Tests `member \in a \cup b`. As in TLC, an error from `a` is ignored if `b` is explicit and contains `member`. */
function isInEither(member: LazyValue, a: LazyValue, b: LazyValue): boolean {
  try {
    if (isIn(member, a)) return true;
  } catch (error) {
    const isWrittenOut = b instanceof LazySet ? b instanceof Interval || b.isView : true;
    if (error instanceof NoValue && isWrittenOut && isIn(member, b)) return true;
    throw error;
  }
  return isIn(member, b);
}

function changed(set: LazyValue, some: LazyValue, areAdded: boolean): LazyValue | null {
  return set instanceof LazySet && some instanceof FiniteSet ? set.changed(some, areAdded) : null;
}

function merged(a: readonly TlaValue[], b: readonly TlaValue[]): FiniteSet {
  if (b.length === 1) {
    const at = search(a, b[0]);
    return new FiniteSet(at >= 0 ? a : a.toSpliced(~at, 0, b[0]));
  }
  const all: TlaValue[] = [];
  let atA = 0;
  let atB = 0;
  while (atA < a.length && atB < b.length) {
    const order = compare(a[atA], b[atB]);
    all.push(order <= 0 ? a[atA++] : b[atB]);
    if (order >= 0) atB++;
  }
  while (atA < a.length) all.push(a[atA++]);
  while (atB < b.length) all.push(b[atB++]);
  return new FiniteSet(all);
}

type Unsorted = "union" | "kSubset";

/** The sets that TLC may iterate in a different order than dscheck. The order of a "union" matters only to folds. */
export const UNSORTED = specScope.object(() => ({ kinds: new WeakMap<FiniteSet | LazySet, Unsorted>() }));

export function unsorted(set: FiniteSet | LazySet, kind: Unsorted | undefined): LazyValue {
  if (kind !== undefined) UNSORTED.kinds.set(set, kind);
  return set;
}

export function unionOf(
  sets: readonly LazyValue[],
  has = (member: LazyValue) => sets.some((set) => isIn(member, set)),
): LazyValue {
  const list = (): FiniteSet => {
    const all: TlaValue[] = [];
    for (const set of sets) for (const member of members(set)) all.push(member);
    return setOf(all);
  };
  const whole = sets.every(isSmall)
    ? list()
    : new DescribedSet(has, sets.map(asSet).every(isListable) ? list : "a union with an infinite set");
  const isLazy = sets.some((set) => (set instanceof LazySet ? !set.isView : UNSORTED.kinds.has(asSet(set))));
  return isLazy ? unsorted(whole, "union") : whole;
}

export function intersection(a: LazyValue, b: LazyValue): LazyValue {
  const [listed, asked] = isSmall(a) || (!isSmall(b) && isListable(a)) ? [a, asSet(b)] : [b, asSet(a)];
  return filter(listed, (member) => isIn(member, asked));
}

export function difference(a: LazyValue, b: LazyValue): LazyValue {
  const some = a instanceof LazySet ? a.beyond(b) : a;
  if (some !== a) return filter(some, (member) => !isIn(member, b));
  const gone = a instanceof LazySet && a.isView && b instanceof LazySet && b.isView ? b.force() : asSet(b);
  return changed(a, gone, false) ?? filter(a, (member) => !isIn(member, b));
}

function passing(all: Iterable<TlaValue>, test: (member: TlaValue) => boolean): TlaValue[] {
  const some: TlaValue[] = [];
  for (const member of all) {
    addWork(1);
    if (test(member)) some.push(member);
  }
  return some;
}

export function filter(set: LazyValue, test: (member: TlaValue) => boolean): LazyValue {
  const some =
    isSmall(set) || (set instanceof LazySet && set.isView)
      ? new FiniteSet(members(set).filter(test))
      : new DescribedSet(
          (member) => isIn(member, set) && test(force(member)),
          isListable(asSet(set))
            ? () => new FiniteSet(passing(streamed(set), test))
            : "a subset of an infinite set",
        );
  return unsorted(some, UNSORTED.kinds.get(asSet(set)));
}

/**
 * Lazy sets and functions: infinite, large or recursive values, and split variables that are read part by part. An
 * expression may evaluate to a lazy value, but a state, a FiniteSet or a Mapping never contains one.
 */
import { noteOrderRead, takeOrderRead } from "../../spec/values/order-reads.ts";
import { fail } from "../errors.ts";
import { compare, isUntyped } from "./order.ts";
import { brief } from "./text.ts";
import { Atom, FiniteSet, Mapping, type TlaValue } from "./value.ts";

export type LazyValue = TlaValue | LazySet | LazyFunction;

/** A test of set members that sees only the fields that a bucket of members has in common: the bucket's label. */
export interface MemberFilter {
  /** Returns the result for all members with this label, or null if it depends on other fields. */
  decide(label: Mapping): boolean | null;
  /** Returns the indexes of the labels for which `decide` may not be false, followed by `labels.length`. */
  candidates(labels: readonly Mapping[]): readonly number[];
}

export abstract class Lazy {
  abstract force(): TlaValue;

  /** Returns whether this value equals `other`, or null if that cannot be decided without forcing both. */
  equals(_other: Lazy): boolean | null {
    return null;
  }

  /** Whether this is a proxy for a split variable (split/views.ts). Forcing it later gives the same value. */
  get isView(): boolean {
    return false;
  }

  /** For a proxy that reads `parts` and has no changes, returns an object that identifies what it stands for. */
  originIn(_parts: object | null): object | null {
    return null;
  }

  /** For a proxy with an origin, returns an equal proxy that has not read any part yet. */
  unread(): LazyValue {
    return this as Lazy as LazyValue;
  }
}

export abstract class LazySet extends Lazy {
  declare written: FiniteSet | null;
  declare readsOrder: boolean;
  /** Whether the set is a constant. Other values may then keep a reference to it, as it refers to no state. */
  declare isLasting: boolean;

  constructor() {
    super();
    this.written = null;
    this.readsOrder = false;
    this.isLasting = false;
  }

  abstract has(member: LazyValue): boolean;

  abstract get isListable(): boolean;

  protected abstract list(): FiniteSet;

  force(): FiniteSet {
    if (this.readsOrder) noteOrderRead();
    this.written ??= noting(this, () => this.list());
    return this.written;
  }

  /** Returns the members in order. A subclass may build them one at a time, on each traversal. */
  stream(): Iterable<TlaValue> {
    return this.force().members;
  }

  get size(): number {
    return this.force().members.length;
  }

  /** Returns a subset that may omit members that fail the filter. */
  sifted(_filter: MemberFilter): LazyValue {
    return this;
  }

  /** Returns `{x \in this : test(x)}`, or null if that requires listing the set. The filter must agree with `test`. */
  selected(_filter: MemberFilter, _test: (member: TlaValue) => boolean): LazyValue | null {
    return null;
  }

  /** Returns a subset that may omit members of `other`, without reading them. */
  beyond(_other: LazyValue): LazySet {
    return this;
  }

  /** Returns the set with `members` added or removed, or null if that requires listing the set. */
  changed(_members: FiniteSet, _areAdded: boolean): LazyValue | null {
    return null;
  }
}

export abstract class LazyFunction extends Lazy {
  abstract override force(): Mapping;

  abstract domain(): LazyValue;

  /** Whether all its values are known to be integers above 0. */
  get isBag(): boolean {
    return false;
  }

  /** Returns undefined outside the domain. */
  abstract at(key: TlaValue): LazyValue | undefined;

  abstract hasKey(key: TlaValue): boolean;

  /** Returns the function with another value for a key of its domain. */
  abstract with(key: TlaValue, value: LazyValue): LazyValue;

  /** Returns the function with a key added, replaced or (for undefined) removed; null if that requires forcing it. */
  changed(_key: TlaValue, _value: TlaValue | undefined): LazyValue | null {
    return null;
  }
}

/**
 * Calls `compute` for a value that will be cached. Sets `cache.readsOrder` if the result depended on the order of
 * symmetric values, so that each later cache hit can report that dependence to the symmetry audit.
 */
export function noting<T>(cache: { readsOrder: boolean }, compute: () => T): T {
  const wasRead = takeOrderRead();
  try {
    return compute();
  } finally {
    if (takeOrderRead()) cache.readsOrder = true;
    if (wasRead || cache.readsOrder) noteOrderRead();
  }
}

export function force(result: LazyValue): TlaValue {
  return result instanceof Lazy ? result.force() : result;
}

export function equals(a: LazyValue, b: LazyValue): boolean {
  if (a === b) return true;
  if (typeof b === "number" ? typeof a === "number" : b instanceof Atom && (b.isLike(a) || isUntyped(b)))
    return false;
  if (!(a instanceof Lazy))
    return b instanceof Lazy ? !isUntyped(a) && compare(a, b.force()) === 0 : compare(a, b) === 0;
  if (!(b instanceof Lazy)) return compare(a.force(), b) === 0;
  return a.equals(b) ?? compare(a.force(), b.force()) === 0;
}

export function isSet(result: LazyValue): result is FiniteSet | LazySet {
  return result instanceof FiniteSet || result instanceof LazySet;
}

export function isFunction(result: LazyValue): result is Mapping | LazyFunction {
  return result instanceof Mapping || result instanceof LazyFunction;
}

/** Fails because a value is not of the kind that an operator needs. */
export function expected(kind: string, found: LazyValue): never {
  const text = found instanceof LazySet && !found.isListable ? "an infinite set" : brief(force(found));
  return fail(`expected ${kind}, found ${text}`);
}

export function truth(result: LazyValue): boolean {
  return typeof result === "boolean" ? result : expected("TRUE or FALSE", result);
}

export function integer(result: LazyValue): number {
  return typeof result === "number" ? result : expected("an integer", result);
}

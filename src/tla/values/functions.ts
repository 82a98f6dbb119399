/** The operators on functions, including tuples, sequences and records. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { noteOrderRead } from "../../spec/values/order-reads.ts";
import { fail } from "../errors.ts";
import { codeOf } from "./code.ts";
import { expected, force, LazyFunction, type LazyValue, noting } from "./lazy.ts";
import { missed } from "./misses.ts";
import { compare, isUntyped, search } from "./order.ts";
import { Interval, isIn, isListable, members } from "./sets.ts";
import { brief } from "./text.ts";
import { Atom, FiniteSet, keysOf, Mapping, mappingOf, type TlaValue } from "./value.ts";

/** Up to this many keys, a linear scan by identity finds a string or model value faster than a binary search. */
const SCANNED_MAX = 16;
/** Among at most this many keys, a record or tuple is first looked for by its identity. */
const IDENTIFIED_MAX = 256;

/** Returns the index of a key in a function, or a negative number if the key is not in the domain. */
export function positionOf({ keys, values }: Mapping, key: TlaValue): number {
  if (keys === null) return typeof key === "number" && key <= values.length ? key - 1 : -1;
  if (key instanceof Mapping && keys.length <= IDENTIFIED_MAX) {
    // A key such as a message usually comes from the function's own domain, and comparing records is slow.
    const at = keys.indexOf(key);
    if (at >= 0) return at;
  }
  if (keys.length > SCANNED_MAX || !(key instanceof Atom)) return search(keys, key);
  for (let at = 0; at < keys.length; at++) if (keys[at] === key) return at;
  return -1;
}

/** Returns the value of a function for a key; undefined outside its domain. */
export function lookUp(f: LazyValue, key: TlaValue): LazyValue | undefined {
  if (!(f instanceof Mapping)) return f instanceof LazyFunction ? f.at(key) : expected("a function", f);
  const at = positionOf(f, key);
  return at < 0 ? undefined : f.values[at];
}

export function apply(f: LazyValue, key: TlaValue): LazyValue {
  return (
    lookUp(f, key) ??
    outside(key, f instanceof DefinedFunction && !(f instanceof LazyRecord) ? null : force(f))
  );
}

export function outside(key: TlaValue, f: TlaValue | null): never {
  return fail(`${brief(key)} is not in the domain of ${f === null ? "the function" : brief(f)}`);
}

export function domain(f: LazyValue): LazyValue {
  if (f instanceof Mapping) return f.keys === null ? new Interval(1, f.values.length) : new FiniteSet(f.keys);
  return f instanceof LazyFunction ? f.domain() : expected("a function", f);
}

export function asMapping(f: LazyValue): Mapping {
  return f instanceof Mapping ? f : f instanceof LazyFunction ? f.force() : expected("a function", f);
}

export function itemsOf(sequence: LazyValue): readonly TlaValue[] {
  const f = sequence instanceof LazyFunction ? sequence.force() : sequence;
  return f instanceof Mapping && f.keys === null ? f.values : expected("a sequence", f);
}

/** Returns `[x \in set |-> rule(x)]`. */
export function functionOn(set: LazyValue, rule: (key: TlaValue) => LazyValue): LazyValue {
  return isListable(set) ? tabulate(set, rule) : new DefinedFunction(set, rule);
}

export function tabulate(set: LazyValue, rule: (key: TlaValue) => LazyValue): Mapping {
  const keys = members(set);
  const values = keys.slice();
  for (let at = 0; at < keys.length; at++) values[at] = force(rule(keys[at]));
  return mappingOf(keys, values);
}

/** Returns the function with these key-value pairs. The keys must be distinct. Sorts `entries` in place. */
export function fromEntries(entries: (readonly [TlaValue, TlaValue])[]): Mapping {
  entries.sort((a, b) => compare(a[0], b[0]));
  return mappingOf(
    entries.map((entry) => entry[0]),
    entries.map((entry) => entry[1]),
  );
}

export function entriesOf(f: Mapping): (readonly [TlaValue, TlaValue])[] {
  return keysOf(f).map((key, at) => [key, f.values[at]]);
}

export interface Update {
  readonly place: SourceLocation | null;
  /** Whether the new value mentions `@`. */
  readonly usesOld: boolean;
}

/**
 * Returns `[f EXCEPT !path = change(@)]`. Unless `usesOld` is set, the old value is not read. For a key
 * outside the domain, returns `f` unchanged and reports a miss at `place`.
 */
export function except(
  f: LazyValue,
  path: readonly TlaValue[],
  change: (old: LazyValue) => LazyValue,
  update: Update,
  from = 0,
): LazyValue {
  const { place, usesOld } = update;
  const key = path[from];
  const isLast = from === path.length - 1;
  if (f instanceof Mapping) {
    if (f.keys === null && f.values.length > 0 && typeof key !== "number" && !isUntyped(key))
      expected("an integer index", key);
    const at = positionOf(f, key);
    if (at < 0) return unchanged(f, place);
    const values = f.values.slice();
    values[at] = force(isLast ? change(values[at]) : except(values[at], path, change, update, from + 1));
    return new Mapping(f.keys, values);
  }
  if (!(f instanceof LazyFunction)) return expected("a function", f);
  if (!f.hasKey(key))
    return f instanceof DefinedFunction ? unchanged(f, place) : except(f.force(), path, change, update, from);
  if (isLast) return f.with(key, change(usesOld ? f.at(key)! : false));
  return f.with(key, except(f.at(key)!, path, change, update, from + 1));
}

function unchanged(f: LazyValue, place: SourceLocation | null): LazyValue {
  if (place !== null) missed(place);
  return f;
}

/** Returns a function with a key added, replaced or (for undefined) removed. */
export function put(f: LazyValue, key: TlaValue, value: TlaValue | undefined): LazyValue {
  const lazy = f instanceof LazyFunction ? f.changed(key, value) : null;
  if (lazy !== null) return lazy;
  const whole = asMapping(f);
  const keys = keysOf(whole);
  const { values } = whole;
  const at = search(keys, key);
  if (value === undefined) return at < 0 ? whole : mappingOf(keys.toSpliced(at, 1), values.toSpliced(at, 1));
  if (at >= 0) return new Mapping(whole.keys, values.with(at, value));
  return mappingOf(keys.toSpliced(~at, 0, key), values.toSpliced(~at, 0, value));
}

/** Returns `f @@ g`. */
export function merge(f: LazyValue, g: LazyValue): LazyValue {
  const addsToG = f instanceof Mapping && (!(g instanceof Mapping) || g.values.length > f.values.length);
  const added = asMapping(addsToG ? f : g);
  const keys = keysOf(added);
  let all = addsToG ? g : f;
  for (let at = 0; at < keys.length; at++)
    if (addsToG || lookUp(f, keys[at]) === undefined) all = put(all, keys[at], added.values[at]);
  return all;
}

/** A DefinedFunction empties its cache of computed values when the cache reaches this size. */
const MEMOIZED_MAX = 2 ** 18;

/** A function that computes its values on demand, because it is recursive or its domain may be large. */
export class DefinedFunction extends LazyFunction {
  readsOrder = false;
  readonly #domain: LazyValue;
  readonly #rule: (key: TlaValue) => LazyValue;
  #known: Map<unknown, LazyValue> | null = null;
  #written: Mapping | null = null;

  constructor(set: LazyValue, rule: (key: TlaValue) => LazyValue) {
    super();
    this.#domain = set;
    this.#rule = (key) => noting(this, () => rule(key));
  }

  domain(): LazyValue {
    return this.#domain;
  }

  hasKey(key: TlaValue): boolean {
    return isIn(key, this.#domain);
  }

  at(key: TlaValue): LazyValue | undefined {
    if (this.readsOrder) noteOrderRead();
    if (this.#written !== null) return lookUp(this.#written, key);
    const name = typeof key !== "object" || key instanceof Atom ? key : codeOf(key);
    this.#known ??= new Map();
    let value = this.#known.get(name);
    if (value === undefined && noting(this, () => this.hasKey(key))) {
      value = this.#rule(key);
      if (this.#known.size === MEMOIZED_MAX) this.#known.clear();
      this.#known.set(name, value);
    }
    return value;
  }

  with(key: TlaValue, value: LazyValue): LazyValue {
    if (isListable(this.#domain)) return put(this.force(), key, force(value));
    return new DefinedFunction(this.#domain, (other) =>
      compare(other, key) === 0 ? value : this.at(other)!,
    );
  }

  force(): Mapping {
    if (this.readsOrder) noteOrderRead();
    this.#written ??= noting(this, () =>
      tabulate(this.#domain, (key) => (this.#known === null ? this.#rule(key) : this.at(key)!)),
    );
    return this.#written;
  }
}

/** A record of variables that are read on demand. For a key outside its domain, it behaves like a Mapping. */
export class LazyRecord extends DefinedFunction {
  constructor(keys: readonly TlaValue[], items: readonly LazyValue[]) {
    super(new FiniteSet(keys), (key) => items[search(keys, key)]);
  }

  override hasKey(key: TlaValue): boolean {
    return key instanceof Atom ? members(this.domain()).includes(key) : super.hasKey(key);
  }
}

/**
 * Lazy proxies for split variables. A proxy reads a part only when its value is needed, and stores changes separately.
 * So `[x EXCEPT ![i] = 0]` reads nothing, and assigning it to x' writes one part.
 */

import { blanks } from "../values/blanks.ts";
import { domain, entriesOf, fromEntries, lookUp, positionOf, put } from "../values/functions.ts";
import { equals, type Filter, force, Lazy, LazyFunction, LazySet, type Result } from "../values/lazy.ts";
import { isTolerant, setOf } from "../values/order.ts";
import { difference, isIn, members, union } from "../values/sets.ts";
import { EMPTY_SET, FiniteSet, keysOf, Mapping, mappingOf, type Value } from "../values/value.ts";
import type { Buckets } from "./buckets.ts";
import { type Collection, hasKeysOf, isCount } from "./shape.ts";

/** A Shape whose parts have been declared and numbered. */
export type Split = { readonly kind: "whole"; readonly part: number } | Keyed | Sorted;

interface Keyed {
  readonly kind: "keyed";
  readonly example: Mapping;
  readonly children: readonly Split[];
  readonly whole: Joined;
}

interface Sorted {
  readonly kind: "sorted";
  readonly collection: Collection;
  readonly buckets: Buckets;
  readonly parts: readonly number[];
  readonly whole: Joined;
  readonly members: Joined;
}

export interface Parts {
  read(part: number): Value;
}

export type Write = readonly [part: number, value: Value];

const UNCHANGED: readonly never[] = [];

/** The value that was last joined from a split variable's parts, and those parts. */
interface Joined {
  items: readonly Value[];
  value: Value;
}

export const nothingJoined = (): Joined => ({ items: [], value: false });

/**
 * Returns the result of `join`, or the last result if `items` are the same objects. Several actions usually list the
 * same collection in a state, and sorting it again would cost more than the rest of the action.
 */
function joinedOnce<T extends Value>(last: Joined, items: readonly Value[], join: () => T): T {
  // An evaluation must fail on incomparable members, so it cannot reuse a value that was joined for printing.
  if (isTolerant.value) return join();
  if (!areIdentical(items, last.items)) {
    last.value = join();
    last.items = items;
  }
  return last.value as T;
}

function areIdentical(some: readonly Value[], others: readonly Value[]): boolean {
  if (some.length !== others.length) return false;
  for (let at = 0; at < some.length; at++) if (some[at] !== others[at]) return false;
  return true;
}

export function viewOf(split: Split, parts: Parts): Result {
  if (split.kind === "whole") return parts.read(split.part);
  if (split.kind === "keyed") return new KeyedView(split, parts, UNCHANGED);
  return collectionOf(new Contents(split, parts, UNCHANGED));
}

function collectionOf(contents: Contents): Result {
  return contents.split.collection === "set" ? new MembersView(contents, null) : new EntriesView(contents);
}

/** Returns a variable's next value as changes to the current `parts`, or undefined if no part has changed. */
export function changedView(
  split: Split,
  parts: Parts,
  changed: (part: number) => Value | undefined,
): Result | undefined {
  if (split.kind === "whole") return changed(split.part);
  if (split.kind === "keyed") {
    const changes = split.children.map((child) => changedView(child, parts, changed));
    return changes.some((one) => one !== undefined) ? new KeyedView(split, parts, changes) : undefined;
  }
  const changes = split.parts.map(changed);
  return changes.some((one) => one !== undefined)
    ? collectionOf(new Contents(split, parts, changes))
    : undefined;
}

/** Appends the writes that store `value` in a variable's parts. Returns false if `value` does not fit `split`. */
export function addWrites(split: Split, value: Result, parts: Parts | null, writes: Write[]): boolean {
  if (split.kind === "whole") return writes.push([split.part, force(value)]) > 0;
  if (split.kind === "keyed") return addKeyedWrites(split, value, parts, writes);
  const contents =
    value instanceof EntriesView || (value instanceof MembersView && value.isVariable)
      ? value.contents
      : null;
  const changes =
    contents?.split === split && contents.parts === parts
      ? contents.changes
      : distributed(split, force(value));
  if (changes === null) return false;
  for (let at = 0; at < changes.length; at++) {
    const content = changes[at];
    if (content !== undefined) writes.push([split.parts[at], content]);
  }
  return true;
}

function addKeyedWrites(split: Keyed, value: Result, parts: Parts | null, writes: Write[]): boolean {
  let items: readonly (Result | undefined)[];
  if (value instanceof KeyedView && value.split === split && value.parts === parts) items = value.changes;
  else {
    const whole = force(value);
    if (!hasKeysOf(split.example, whole)) return false;
    items = whole.values;
  }
  for (let at = 0; at < items.length; at++) {
    const item = items[at];
    if (item !== undefined && !addWrites(split.children[at], item, parts, writes)) return false;
  }
  return true;
}

function distributed({ collection, buckets, parts }: Sorted, value: Value): Value[] | null {
  const keys = parts.map((): Value[] => []);
  if (collection === "set") {
    if (!(value instanceof FiniteSet)) return null;
    for (const member of value.members) keys[buckets.of(member)].push(member);
    return keys.map((some) => new FiniteSet(some));
  }
  if (!(value instanceof Mapping) || (collection === "bag" && !value.values.every(isCount))) return null;
  const values = parts.map((): Value[] => []);
  for (const [key, item] of entriesOf(value)) {
    const at = buckets.of(key);
    keys[at].push(key);
    values[at].push(item);
  }
  return keys.map((some, at) => mappingOf(some, values[at]));
}

/** Returns the members of `set` that are in the same bucket as `example`. */
export function slice(set: Result, buckets: Buckets, example: Value): Result {
  const bucket = buckets.of(example);
  if (set instanceof MembersView && set.contents.split.buckets === buckets && set.only === null)
    return new MembersView(set.contents, [bucket]);
  return new FiniteSet(members(set).filter((member) => buckets.of(member) === bucket));
}

function changedAt<T>(
  changes: readonly (T | undefined)[],
  count: number,
  at: number,
  value: T,
): (T | undefined)[] {
  const copy = changes === UNCHANGED ? blanks<T>(count) : changes.slice();
  copy[at] = value;
  return copy;
}

interface ChangedSplit {
  readonly split: Split;
  readonly parts: Parts;
  readonly changes: readonly (Result | undefined)[];
  item(at: number): Result;
}

/** Whether two proxies are equal, comparing only their changes. Null unless both wrap the same stored value. */
function equalChanges(a: ChangedSplit, b: ChangedSplit): boolean | null {
  if (a.split !== b.split || a.parts !== b.parts) return null;
  for (let at = 0; at < Math.max(a.changes.length, b.changes.length); at++)
    if (a.changes[at] !== b.changes[at] && !equals(a.item(at), b.item(at))) return false;
  return true;
}

abstract class FunctionView extends LazyFunction {
  override get isView(): boolean {
    return true;
  }
}

class KeyedView extends FunctionView {
  declare readonly split: Keyed;
  declare readonly parts: Parts;
  /** The changed values, indexed by the position of their key. */
  declare readonly changes: readonly (Result | undefined)[];
  declare items: (Result | undefined)[] | null;
  declare written: Mapping | null;

  constructor(split: Keyed, parts: Parts, changes: readonly (Result | undefined)[]) {
    super();
    this.split = split;
    this.parts = parts;
    this.changes = changes;
    this.items = null;
    this.written = null;
  }

  domain(): Result {
    return domain(this.split.example);
  }

  hasKey(key: Value): boolean {
    return positionOf(this.split.example, key) >= 0;
  }

  at(key: Value): Result | undefined {
    const at = positionOf(this.split.example, key);
    return at < 0 ? undefined : this.item(at);
  }

  override equals(other: Lazy): boolean | null {
    return other instanceof KeyedView ? equalChanges(this, other) : null;
  }

  override originIn(parts: object | null): object | null {
    return this.parts === parts && this.changes === UNCHANGED ? this.split : null;
  }

  override unread(): Result {
    return viewOf(this.split, this.parts);
  }

  item(at: number): Result {
    this.items ??=
      this.changes === UNCHANGED ? blanks<Result>(this.split.children.length) : this.changes.slice();
    this.items[at] ??= viewOf(this.split.children[at], this.parts);
    return this.items[at];
  }

  with(key: Value, value: Result): Result {
    const kept = value instanceof Lazy && value.isView ? value : force(value);
    return new KeyedView(
      this.split,
      this.parts,
      changedAt(this.changes, this.split.children.length, positionOf(this.split.example, key), kept),
    );
  }

  override changed(key: Value, value: Value | undefined): Result | null {
    return value !== undefined && this.hasKey(key) ? this.with(key, value) : null;
  }

  force(): Mapping {
    if (this.written !== null) return this.written;
    const { example, children, whole } = this.split;
    const values = children.map((_, at) => force(this.item(at)));
    this.written = joinedOnce(whole, values, () => new Mapping(example.keys, values));
    return this.written;
  }
}

/** The buckets of a collection, each a set or a function. */
class Contents {
  declare readonly split: Sorted;
  declare readonly parts: Parts;
  declare readonly changes: readonly (Value | undefined)[];

  constructor(split: Sorted, parts: Parts, changes: readonly (Value | undefined)[]) {
    this.split = split;
    this.parts = parts;
    this.changes = changes;
  }

  item(bucket: number): Value {
    return this.changes[bucket] ?? this.parts.read(this.split.parts[bucket]);
  }

  originIn(parts: object | null): object | null {
    return this.parts === parts && this.changes === UNCHANGED ? this.split : null;
  }

  /** Returns a copy in which `change` is applied to the bucket of `member`. */
  changed(member: Value, change: (content: Value) => Result): Contents {
    const bucket = this.split.buckets.of(member);
    return new Contents(
      this.split,
      this.parts,
      changedAt(this.changes, this.split.parts.length, bucket, force(change(this.item(bucket)))),
    );
  }
}

/** A proxy for a set or for the domain of a function. If `only` is set, it covers only those buckets. */
class MembersView extends LazySet {
  declare readonly contents: Contents;
  declare readonly only: readonly number[] | null;

  constructor(contents: Contents, only: readonly number[] | null) {
    super();
    this.contents = contents;
    this.only = only;
  }

  override get isView(): boolean {
    return true;
  }

  get isListable(): boolean {
    return true;
  }

  get isVariable(): boolean {
    return this.only === null && this.contents.split.collection === "set";
  }

  has(member: Result): boolean {
    const bucket = this.contents.split.buckets.of(force(member));
    return this.only?.includes(bucket) !== false && isIn(member, this.setAt(bucket));
  }

  override equals(other: Lazy): boolean | null {
    return other instanceof MembersView && this.isVariable && other.isVariable
      ? equalChanges(this.contents, other.contents)
      : null;
  }

  override originIn(parts: object | null): object | null {
    return this.isVariable ? this.contents.originIn(parts) : null;
  }

  override unread(): Result {
    return collectionOf(this.contents);
  }

  setAt(bucket: number): Result {
    const content = this.contents.item(bucket);
    return content instanceof Mapping ? domain(content) : content;
  }

  protected list(): FiniteSet {
    return this.sifted(null);
  }

  override sifted(filter: Filter | null): FiniteSet {
    const { contents } = this;
    const { labels, numbers } = contents.split.buckets;
    const items: Value[] = [];
    for (const bucket of this.only ?? filter?.candidates(labels) ?? numbers) {
      if (bucket < labels.length && filter?.decide(labels[bucket]) === false) continue;
      const content = contents.item(bucket);
      if ((content instanceof Mapping ? content.values : members(content)).length > 0) items.push(content);
    }
    if (items.length < 2) return new FiniteSet(membersIn(items[0] ?? EMPTY_SET));
    return joinedOnce(contents.split.members, items, () => setOf(membersInAll(items)));
  }

  override selected(filter: Filter, test: (member: Value) => boolean): Result {
    const { split, parts } = this.contents;
    const { labels } = split.buckets;
    const changes = this.contents.changes.slice();
    const only = (this.only ?? filter.candidates(labels)).filter((bucket) => {
      const decided = bucket === labels.length ? null : filter.decide(labels[bucket]);
      if (decided === null) changes[bucket] = new FiniteSet(members(this.setAt(bucket)).filter(test));
      return decided !== false;
    });
    return new MembersView(new Contents(split, parts, changes), only);
  }

  override changed(some: FiniteSet, areAdded: boolean): Result | null {
    if (!this.isVariable) return null;
    let { contents } = this;
    for (const member of some.members)
      contents = contents.changed(member, (old) =>
        (areAdded ? union : difference)(old, new FiniteSet([member])),
      );
    return new MembersView(contents, null);
  }
}

/** A proxy for a function whose domain changes. */
class EntriesView extends FunctionView {
  declare readonly contents: Contents;
  declare written: Mapping | null;

  constructor(contents: Contents) {
    super();
    this.contents = contents;
    this.written = null;
  }

  override equals(other: Lazy): boolean | null {
    return other instanceof EntriesView ? equalChanges(this.contents, other.contents) : null;
  }

  override originIn(parts: object | null): object | null {
    return this.contents.originIn(parts);
  }

  override unread(): Result {
    return collectionOf(this.contents);
  }

  override get isBag(): boolean {
    return this.contents.split.collection === "bag";
  }

  domain(): Result {
    return new MembersView(this.contents, null);
  }

  hasKey(key: Value): boolean {
    return this.at(key) !== undefined;
  }

  at(key: Value): Result | undefined {
    return lookUp(this.contents.item(this.contents.split.buckets.of(key)), key);
  }

  with(key: Value, value: Result): Result {
    return put(this, key, force(value));
  }

  override changed(key: Value, value: Value | undefined): Result | null {
    if (this.isBag && value !== undefined && !isCount(value)) return null;
    return new EntriesView(this.contents.changed(key, (old) => put(old, key, value)));
  }

  force(): Mapping {
    const { contents } = this;
    if (this.written !== null) return this.written;
    const items = contents.split.parts.map((_, bucket) => contents.item(bucket) as Mapping);
    this.written = joinedOnce(contents.split.whole, items, () => joinedEntries(items));
    return this.written;
  }
}

function joinedEntries(contents: readonly Mapping[]): Mapping {
  const all: (readonly [Value, Value])[] = [];
  for (const content of contents)
    if (content.values.length > 0) for (const entry of entriesOf(content)) all.push(entry);
  return fromEntries(all);
}

function membersInAll(contents: readonly Value[]): Value[] {
  const all: Value[] = [];
  for (const content of contents) for (const member of membersIn(content)) all.push(member);
  return all;
}

/** Returns the members of a bucket that is a set, or the keys of a bucket that is a function. */
function membersIn(content: Value): readonly Value[] {
  return content instanceof Mapping ? keysOf(content) : members(content);
}

/**
 * Lazy proxies for split variables. A proxy reads a part only when its value is needed, and stores changes separately.
 * So `[x EXCEPT ![i] = 0]` reads nothing, and assigning it to x' writes one part.
 */

import { blanks } from "../values/blanks.ts";
import { HOLE } from "../values/code.ts";
import { apply, asMapping, domain, entriesOf, lookUp, positionOf, put } from "../values/functions.ts";
import {
  equals,
  force,
  Lazy,
  LazyFunction,
  LazySet,
  type LazyValue,
  type MemberFilter,
} from "../values/lazy.ts";
import { setOf } from "../values/order.ts";
import { difference, isIn, members, union } from "../values/sets.ts";
import { EMPTY_SET, FiniteSet, keysOf, Mapping, mappingOf, type TlaValue } from "../values/value.ts";
import type { FieldBuckets } from "./buckets.ts";
import { type Joined, joinedEntries, joinedOnce, membersIn, membersInAll } from "./joined.ts";
import { type CollectionKind, hasKeysOf, isCount } from "./shape.ts";

/** A Shape whose parts have been declared and numbered. */
export type NumberedShape = { readonly kind: "whole"; readonly part: number } | Keyed | Sorted;

interface Keyed {
  readonly kind: "keyed";
  readonly example: Mapping;
  readonly children: readonly NumberedShape[];
  readonly whole: Joined;
}

interface Sorted {
  readonly kind: "sorted";
  readonly collection: CollectionKind;
  readonly buckets: FieldBuckets;
  readonly parts: readonly number[];
  readonly whole: Joined;
  readonly members: Joined;
}

export interface SplitPartReader {
  read(part: number): TlaValue;
}

export type PartAssignment = readonly [part: number, value: TlaValue];

const UNCHANGED: readonly never[] = [];

export function viewOf(split: NumberedShape, parts: SplitPartReader): LazyValue {
  if (split.kind === "whole") return parts.read(split.part);
  if (split.kind === "keyed") return new KeyedView(split, parts, UNCHANGED);
  return collectionOf(new Contents(split, parts, UNCHANGED));
}

function collectionOf(contents: Contents): LazyValue {
  return contents.split.collection === "set" ? new MembersView(contents, null) : new EntriesView(contents);
}

/** Returns a variable's next value as changes to the current `parts`, or undefined if no part has changed. */
export function changedView(
  split: NumberedShape,
  parts: SplitPartReader,
  changed: (part: number) => TlaValue | undefined,
): LazyValue | undefined {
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
export function addWrites(
  split: NumberedShape,
  value: LazyValue,
  parts: SplitPartReader | null,
  writes: PartAssignment[],
): boolean {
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

function addKeyedWrites(
  split: Keyed,
  value: LazyValue,
  parts: SplitPartReader | null,
  writes: PartAssignment[],
): boolean {
  let items: readonly (LazyValue | undefined)[];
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

function distributed({ collection, buckets, parts }: Sorted, value: TlaValue): TlaValue[] | null {
  const keys = parts.map((): TlaValue[] => []);
  if (collection === "set") {
    if (!(value instanceof FiniteSet)) return null;
    for (const member of value.members) keys[buckets.of(member)].push(member);
    return keys.map((some) => new FiniteSet(some));
  }
  if (!(value instanceof Mapping) || (collection === "bag" && !value.values.every(isCount))) return null;
  const values = parts.map((): TlaValue[] => []);
  for (const [key, item] of entriesOf(value)) {
    const at = buckets.of(key);
    keys[at].push(key);
    values[at].push(item);
  }
  return keys.map((some, at) => mappingOf(some, values[at]));
}

/** Returns the members of `set` that are in the same bucket as `example`. */
export function slice(set: LazyValue, buckets: FieldBuckets, example: TlaValue): LazyValue {
  const bucket = buckets.of(example);
  if (set instanceof MembersView && set.contents.split.buckets === buckets && set.only === null)
    return new MembersView(set.contents, [bucket]);
  return new FiniteSet(members(set).filter((member) => buckets.of(member) === bucket));
}

/** Returns `f[key]`, or a HOLE for it if that would read a part and cannot fail. So errors keep their order. */
export function entryOrHole(f: LazyValue, key: LazyValue): LazyValue {
  return f instanceof KeyedView && f.hasKey(force(key)) ? HOLE : apply(f, force(key));
}

/** Returns the function `changes`, with the value of `old` in place of each HOLE. A proxy's parts stay unread. */
export function filledFrom(changes: LazyValue, old: LazyValue): LazyValue {
  const f = asMapping(changes);
  if (old instanceof KeyedView && hasKeysOf(old.split.example, f))
    return new KeyedView(
      old.split,
      old.parts,
      f.values.map((one, at) => (one === HOLE ? old.changes[at] : one)),
    );
  const keys = keysOf(f);
  return new Mapping(
    f.keys,
    f.values.map((one, at) => (one === HOLE ? force(apply(old, keys[at])) : one)),
  );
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
  readonly split: NumberedShape;
  readonly parts: SplitPartReader;
  readonly changes: readonly (LazyValue | undefined)[];
  item(at: number): LazyValue;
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
  declare readonly parts: SplitPartReader;
  /** The changed values, indexed by the position of their key. */
  declare readonly changes: readonly (LazyValue | undefined)[];
  declare items: (LazyValue | undefined)[] | null;
  declare written: Mapping | null;

  constructor(split: Keyed, parts: SplitPartReader, changes: readonly (LazyValue | undefined)[]) {
    super();
    this.split = split;
    this.parts = parts;
    this.changes = changes;
    this.items = null;
    this.written = null;
  }

  domain(): LazyValue {
    return domain(this.split.example);
  }

  hasKey(key: TlaValue): boolean {
    return positionOf(this.split.example, key) >= 0;
  }

  at(key: TlaValue): LazyValue | undefined {
    const at = positionOf(this.split.example, key);
    return at < 0 ? undefined : this.item(at);
  }

  override equals(other: Lazy): boolean | null {
    return other instanceof KeyedView ? equalChanges(this, other) : null;
  }

  override originIn(parts: object | null): object | null {
    return this.parts === parts && this.changes === UNCHANGED ? this.split : null;
  }

  override unread(): LazyValue {
    return viewOf(this.split, this.parts);
  }

  item(at: number): LazyValue {
    this.items ??=
      this.changes === UNCHANGED ? blanks<LazyValue>(this.split.children.length) : this.changes.slice();
    this.items[at] ??= viewOf(this.split.children[at], this.parts);
    return this.items[at];
  }

  with(key: TlaValue, value: LazyValue): LazyValue {
    const kept = value instanceof Lazy && value.isView ? value : force(value);
    return new KeyedView(
      this.split,
      this.parts,
      changedAt(this.changes, this.split.children.length, positionOf(this.split.example, key), kept),
    );
  }

  override changed(key: TlaValue, value: TlaValue | undefined): LazyValue | null {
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
  declare readonly parts: SplitPartReader;
  declare readonly changes: readonly (TlaValue | undefined)[];

  constructor(split: Sorted, parts: SplitPartReader, changes: readonly (TlaValue | undefined)[]) {
    this.split = split;
    this.parts = parts;
    this.changes = changes;
  }

  item(bucket: number): TlaValue {
    return this.changes[bucket] ?? this.parts.read(this.split.parts[bucket]);
  }

  originIn(parts: object | null): object | null {
    return this.parts === parts && this.changes === UNCHANGED ? this.split : null;
  }

  /** Returns a copy in which `change` is applied to the bucket of `member`. */
  changed(member: TlaValue, change: (content: TlaValue) => LazyValue): Contents {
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

  has(member: LazyValue): boolean {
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

  override unread(): LazyValue {
    return collectionOf(this.contents);
  }

  /** Two states of one variable, as in `msgs' \ msgs`, can differ only in the buckets that a step has changed. */
  override beyond(other: LazyValue): LazySet {
    if (!(other instanceof MembersView && this.isVariable && other.isVariable)) return this;
    const [{ split, parts, changes }, theirs] = [this.contents, other.contents];
    if (split !== theirs.split || parts !== theirs.parts) return this;
    return new MembersView(
      this.contents,
      split.buckets.numbers.filter((at) => changes[at] !== theirs.changes[at]),
    );
  }

  setAt(bucket: number): LazyValue {
    const content = this.contents.item(bucket);
    return content instanceof Mapping ? domain(content) : content;
  }

  protected list(): FiniteSet {
    return this.sifted(null);
  }

  override sifted(filter: MemberFilter | null): FiniteSet {
    const { contents } = this;
    const { labels, numbers } = contents.split.buckets;
    const items: TlaValue[] = [];
    for (const bucket of this.only ?? filter?.candidates(labels) ?? numbers) {
      if (bucket < labels.length && filter?.decide(labels[bucket]) === false) continue;
      const content = contents.item(bucket);
      if ((content instanceof Mapping ? content.values : members(content)).length > 0) items.push(content);
    }
    if (items.length < 2) return new FiniteSet(membersIn(items[0] ?? EMPTY_SET));
    return joinedOnce(contents.split.members, items, () => setOf(membersInAll(items)));
  }

  override selected(filter: MemberFilter, test: (member: TlaValue) => boolean): LazyValue {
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

  override changed(some: FiniteSet, areAdded: boolean): LazyValue | null {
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

  override unread(): LazyValue {
    return collectionOf(this.contents);
  }

  override get isBag(): boolean {
    return this.contents.split.collection === "bag";
  }

  domain(): LazyValue {
    return new MembersView(this.contents, null);
  }

  hasKey(key: TlaValue): boolean {
    return this.at(key) !== undefined;
  }

  at(key: TlaValue): LazyValue | undefined {
    return lookUp(this.contents.item(this.contents.split.buckets.of(key)), key);
  }

  with(key: TlaValue, value: LazyValue): LazyValue {
    return put(this, key, force(value));
  }

  override changed(key: TlaValue, value: TlaValue | undefined): LazyValue | null {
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

/** The interface of a value that is stored in several parts; see by-key.ts, by-member.ts and by-field.ts. */
import { type Map as ImmutableMap, type Set as ImmutableSet, isMap, isOrdered, isSet } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/** An entry of a Map, or a member of a Set. For a Set, `value` is null. */
export interface CollectionEntry {
  readonly key: unknown;
  readonly value: unknown;
}

/** Reads the parts of one state. In an observed evaluation it also records the reads. */
export interface PartReader {
  /** Whether to fill collections in reverse order, for the audit. */
  readonly isReversed: boolean;
  part(slot: number): unknown;
  /** Returns the entry of a key in a bucket, or null. */
  entry(slot: number, key: unknown): CollectionEntry | null;
  size(slot: number): number;
  /** Returns all entries of the buckets in `slots`, sorted by encoding. The array may be cached and shared. */
  entries(slots: readonly number[]): readonly CollectionEntry[];
  /** Throws if the evaluation has ended. */
  assertOpen(): void;
}

/** A change of one part. `put` and `drop` change one entry of a bucket. */
export interface PartWrite {
  readonly slot: number;
  readonly kind: StateVariable;
  readonly code: "assign" | "put" | "drop";
  readonly operand: unknown;
}

export interface SplitValue {
  /** Returns the whole value, as the spec declared it. */
  joined(reader: PartReader): unknown;
  /** Returns an object that behaves like the whole value, but reads parts only on demand. */
  proxy(reader: PartReader): unknown;
  /** Adds the writes that store a value. For a proxy created with `reader`, only its changes are written. */
  write(value: unknown, reader: PartReader | null, writes: PartWrite[]): void;
}

export function inOnePart(kind: StateVariable): SplitValue {
  const slot = kind.firstSlot;
  const read = (reader: PartReader): unknown => reader.part(slot);
  return {
    joined: read,
    proxy: read,
    write: (operand, _, writes) => void writes.push({ slot, kind, code: "assign", operand }),
  };
}

/** Thrown by `write` for a value that does not fit the plan. */
export class PlanMismatch extends Error {}

export function isPlainMap(value: unknown): value is ImmutableMap<unknown, unknown> {
  return isMap(value) && !isOrdered(value);
}

export function isPlainSet(value: unknown): value is ImmutableSet<unknown> {
  return isSet(value) && !isOrdered(value);
}

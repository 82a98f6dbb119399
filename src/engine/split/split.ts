/**
 * A value that the search keeps in several parts. by-key.ts, by-member.ts and by-field.ts each split one kind of value.
 */
import { type Map as ImmutableMap, type Set as ImmutableSet, isMap, isOrdered, isSet } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/** A member of a Set, whose value is null, or an entry of a Map. */
export interface Entry {
  readonly key: unknown;
  readonly value: unknown;
}

/** The parts of one state. Those of an observed run note what is read. */
export interface PartReader {
  /** Whether collections are to be filled in the opposite order, for the audit. */
  readonly isReversed: boolean;
  part(slot: number): unknown;
  /** Returns the entry of a key in a bucket, or null. */
  entry(slot: number, key: unknown): Entry | null;
  size(slot: number): number;
  /** Returns all entries of some buckets, in the order of their encodings. Equal buckets may give the same array. */
  entries(slots: readonly number[]): readonly Entry[];
  /** Throws when the run is over. */
  assertOpen(): void;
}

/** A change of one part. `put` and `drop` change one entry of a bucket. */
export interface Write {
  readonly slot: number;
  readonly kind: StateVariable;
  readonly code: "assign" | "put" | "drop";
  readonly operand: unknown;
}

export interface Split {
  /** Returns the value as the spec declared it. */
  joined(reader: PartReader): unknown;
  /** Returns an object that behaves as that value does, and reads only the parts that it is asked about. */
  proxy(reader: PartReader): unknown;
  /** Adds the writes that store a value. Of a view that `reader` gave, these are its changes alone. */
  write(value: unknown, reader: PartReader | null, writes: Write[]): void;
}

/** Returns the split that keeps a value in one part. */
export function inOnePart(kind: StateVariable): Split {
  const slot = kind.firstSlot;
  const read = (reader: PartReader): unknown => reader.part(slot);
  return {
    joined: read,
    proxy: read,
    write: (operand, _, writes) => void writes.push({ slot, kind, code: "assign", operand }),
  };
}

/** Thrown by `write` for a value that cannot be split in this way. */
export class PlanMismatch extends Error {}

export function isPlainMap(value: unknown): value is ImmutableMap<unknown, unknown> {
  return isMap(value) && !isOrdered(value);
}

export function isPlainSet(value: unknown): value is ImmutableSet<unknown> {
  return isSet(value) && !isOrdered(value);
}

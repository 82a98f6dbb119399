/**
 * Explicit TLA+ values, as stored in a state or inside another value. They are immutable and canonical: a set holds its
 * members in TLC's order (order.ts), and tuples and records are functions.
 */
import { specScope } from "../../base/spec-scope.ts";

export type TlaValue = boolean | number | Atom | FiniteSet | Mapping;

/** A string or a model value. Atoms are interned (names.ts), so `===` compares them. */
export class Atom {
  readonly text: string;
  readonly isModelValue: boolean;
  /** Position in TLC's order. */
  readonly rank: number;
  /** It depends only on the text and the kind of the atom, so it is the same in all threads. */
  readonly hash: number;
  /** Caches `codeOf`. */
  code: string | undefined;
  /** Caches the value's encoding; see split/encoder.ts. */
  encoded: string | undefined;
  /** For a typed model value such as `a_1`, the character code of its first letter. Otherwise 0. */
  readonly type: number;
  /** The index of the symmetry set that contains this model value, or -1. */
  orbit = -1;
  /** Whether SANY may create this string internally, so that its rank in TLC is unknown; see names.ts. */
  isUnplaced = false;

  constructor(text: string, isModelValue: boolean, rank: number) {
    this.text = text;
    this.isModelValue = isModelValue;
    this.rank = rank;
    this.hash = hashOfText(text, isModelValue ? 1 : 2);
    this.type = isModelValue && text.length > 2 && text[1] === "_" ? text.charCodeAt(0) : 0;
  }

  /** Whether both are strings, or model values of one type. */
  isLike(other: unknown): boolean {
    return other instanceof Atom && this.isModelValue === other.isModelValue && this.type === other.type;
  }
}

function hashOfText(text: string, seed: number): number {
  let hash = Math.imul(seed, 0x85ebca6b);
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 2;
}

export class FiniteSet {
  /** Sorted, without duplicates. */
  declare readonly members: readonly TlaValue[];
  /** Caches `codeOf`. */
  declare code: string | undefined;
  /** Caches the value's encoding; see split/encoder.ts. */
  declare encoded: string | undefined;
  /** Caches `hashOf`; 0 until it is computed. */
  declare hash: number;
  /** Caches a result of `isSubset`: a constant set that has this value as a member, or null. */
  declare within: object | null;

  constructor(members: readonly TlaValue[]) {
    this.members = members;
    this.code = undefined;
    this.encoded = undefined;
    this.hash = 0;
    this.within = null;
  }
}

/** A function with a finite domain. */
export class Mapping {
  /** Sorted. Null exactly if the function is a sequence: its domain is 1..n with n >= 0. */
  declare readonly keys: readonly TlaValue[] | null;
  declare readonly values: readonly TlaValue[];
  /** Caches `codeOf`. */
  declare code: string | undefined;
  /** Caches the value's encoding; see split/encoder.ts. */
  declare encoded: string | undefined;
  /** Caches `hashOf`; 0 until it is computed. */
  declare hash: number;
  /** Caches a result of `isSubset`: a constant set that has this value as a member, or null. */
  declare within: object | null;

  constructor(keys: readonly TlaValue[] | null, values: readonly TlaValue[]) {
    this.keys = keys;
    this.values = values;
    this.code = undefined;
    this.encoded = undefined;
    this.hash = 0;
    this.within = null;
  }
}

// The caches in a value may refer to a spec.
export const EMPTY_SET = specScope.object(() => new FiniteSet([]));
export const EMPTY_TUPLE = specScope.object(() => new Mapping(null, []));

export function tupleOf(values: readonly TlaValue[]): Mapping {
  return new Mapping(null, values);
}

/** Returns the function with these keys and values. The keys must be sorted. */
export function mappingOf(keys: readonly TlaValue[], values: readonly TlaValue[]): Mapping {
  const count = keys.length;
  return new Mapping(count === 0 || (keys[0] === 1 && keys[count - 1] === count) ? null : keys, values);
}

export function keysOf({ keys, values }: Mapping): readonly TlaValue[] {
  return keys ?? values.map((_, at) => at + 1);
}

export function isString(value: unknown): value is Atom & { readonly isModelValue: false } {
  return value instanceof Atom && !value.isModelValue;
}

export function isModelValue(value: unknown): value is Atom & { readonly isModelValue: true } {
  return value instanceof Atom && value.isModelValue;
}

/** Whether a member of a symmetry set occurs in a value. */
export function hasSymmetric(value: TlaValue): boolean {
  if (typeof value !== "object") return false;
  if (value instanceof Atom) return value.orbit >= 0;
  if (value instanceof FiniteSet) return value.members.some(hasSymmetric);
  return value.values.some(hasSymmetric) || (value.keys?.some(hasSymmetric) ?? false);
}

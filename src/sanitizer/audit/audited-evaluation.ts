/**
 * The audit's interface to one evaluation: its reads and its result, and how to repeat it, unchanged or renamed. The
 * other audited-*.ts files implement it for each kind of function.
 */

import type { Engine } from "../../engine/engine.ts";
import { type Read, SHAPE } from "../../engine/evaluation/observe.ts";
import { mapped } from "../../engine/mapped.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche, equalWords, fnv } from "../../engine/parts/words.ts";
import { KEY_POSITION, keyOfField } from "../../engine/split/key-reads.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import type { NamePattern } from "./name-pattern.ts";

export type AuditContext = ReturnType<typeof auditContext>;

export function auditContext({ model, parts, transitions, checks, ignored, space }: Engine) {
  const { canonicalizer } = space;
  let last = new Int32Array(0);
  /** The renamed versions of `last`, keyed by the rank of the renaming. */
  const renamed = new Map<number, Int32Array>();
  return { model, parts, transitions, checks, ignored, canonicalizer, renamedState };

  /** Renames a state. Caches the renamings of the last state, because consecutive audits often share a state. */
  function renamedState(state: Int32Array, renaming: Renaming): Int32Array {
    if (!equalWords(last, 0, state, state.length)) {
      last = state.slice();
      renamed.clear();
    }
    return renamed.getOrInsertComputed(renaming.rank, () => canonicalizer.permute(state, renaming));
  }
}

export interface RepeatableEvaluation {
  /** `of` is the function's index among all functions of the spec. `name` is its name in error messages. */
  readonly of: number;
  readonly name: string;
  /** The declared name, by which an error finds the function's source location; null for a history or `m.ignore`. */
  readonly culprit: string | null;
  /** The end of the message "X gave different ...": what differed, and what the function must not read. */
  readonly impurity: string;
  /** Two hashes that renaming does not change. `places`: the variables and fields used. `content`: the input. */
  readonly places: number;
  readonly content: number;
  /** Copies the states, which the caller will overwrite, so that the evaluation can be repeated later. */
  save?(): void;
  /** Repeats the evaluation on values that were built in another order. Returns whether the result is the same. */
  isRepeatable(): boolean;
}

/** `Made` is the type of the function's result. */
export interface AuditedEvaluation<Made> extends RepeatableEvaluation {
  readonly reads: readonly Read[];
  readonly made: Made;
  /** See `NamePattern.signatures`. */
  readonly signatures: Int32Array;
  /** A cheaper but weaker form of `isRepeatable`. Only actions have it. */
  hasSameEffectAgain?(): boolean;
  /** Returns the reads of the evaluation when unordered collections are filled in the opposite order. */
  reversedReads?(): readonly Read[];
  under(renaming: Renaming): RenamedEvaluation<Made>;
  /** Describes the result of the evaluation, renamed. */
  describeUnder(renaming: Renaming): string;
}

/** The evaluations of all instances of a function in one state. */
export interface Whole {
  /** Describes the results, mapped back to the original ids, regardless of which instance gave which result. */
  readonly text: string;
  readonly reads: readonly Read[];
}

/** An evaluation whose arguments and state are renamed. */
export interface RenamedEvaluation<Made> {
  /** Returns a 53-bit hash of the original evaluation's input after renaming. A collision only skips one audit. */
  readonly input: () => number;
  /** Evaluates the function. Returns null if it has no instance for the renamed arguments. */
  readonly make: () => { readonly made: Made; readonly reads: readonly Read[] } | null;
  /** Describes a result of `make`, mapped back to the ids of the original evaluation. */
  readonly describe: (made: Made) => string;
  /** Evaluates all instances in the renamed state. Returns null if each instance must be symmetric by itself. */
  readonly whole: () => Whole | null;
}

/** Returns the hash of the renamed slots and parts. `seed` is a hash of the function's other arguments. */
export type InputHash = (renaming: Renaming, seed: number) => number;

/** Captures the values that an evaluation has read, as part ids, to hash this input under any renaming. */
export function inputHashOf(
  parts: PartStore,
  reads: readonly Read[],
  states: readonly Int32Array[],
): InputHash {
  const { kindAt } = parts;
  // One entry per read. `side`: 0 before the step, 1 after. `position`: the field's index, -1 for all fields.
  const places = mapped(reads, ({ side, slot, field }) => {
    const part = states[side][slot];
    return { slot, side, position: parts.positionOf(kindAt[slot], part, field), part };
  });
  return (renaming, seed) => {
    let high = seed;
    let low = avalanche(seed ^ 0x9e3779b1);
    for (const { slot: from, side, position: ownPosition, part: own } of places) {
      const slot = renaming.slots[from];
      const kind = kindAt[from];
      const position =
        ownPosition >= KEY_POSITION && parts.isBucket(kind)
          ? KEY_POSITION + parts.rename(parts.keyKindOf(kind), ownPosition - KEY_POSITION, renaming)
          : ownPosition;
      const id = renamedMember(parts, kind, own, position, renaming);
      const place = side + 2 * (slot + kindAt.length * (position + 1));
      // The hash is a sum, because evaluations may read the same slots in different orders.
      const found = avalanche(Math.imul(place, 0x85ebca6b) ^ avalanche(id));
      high = (high + found) | 0;
      low = (low + avalanche(found ^ Math.imul(id, 0xc2b2ae35))) | 0;
    }
    return wideHash(high, low);
  };
}

/** Returns the member at `position` of the renamed part, or that part itself if `position` is -1. */
function renamedMember(
  parts: PartStore,
  kind: number,
  part: number,
  position: number,
  renaming: Renaming,
): number {
  const { form, members } = parts.kinds[kind];
  // A field keeps its position, so the other fields need no renaming.
  if (position >= 0 && form === "fields")
    return parts.rename(members, parts.member(kind, part, position), renaming);
  const renamed = parts.rename(kind, part, renaming);
  return position < 0 ? renamed : parts.member(kind, renamed, position);
}

/** Returns a 53-bit hash of two numbers. */
export function wideHash(first: number, second: number): number {
  const high = avalanche(first ^ avalanche(second));
  const low = avalanche(second ^ avalanche((first + 0x9e3779b1) | 0));
  return (high >>> 0) * 2 ** 21 + (low >>> 11);
}

/** Returns a hash of the variables and fields in `reads`, and adds the values that were read to `pattern`. */
export function placesOf(
  parts: PartStore,
  reads: readonly Read[],
  states: readonly Int32Array[],
  pattern: NamePattern,
): number {
  let places = 0;
  for (const { side, slot, field } of reads) {
    // Skip reads of a value's shape, because a read of a field or of the whole value always accompanies them.
    if (field === SHAPE) continue;
    const isOfBucket = field !== null && parts.isBucket(parts.kindAt[slot]);
    const place = placeOf(parts, slot, isOfBucket ? "" : field, side);
    places = (places + place) | 0;
    if (isOfBucket) addBucketRead(parts, states[side], { side, slot, field }, place, pattern);
    else pattern.addPart(parts.kindFound(slot, field), parts.found(states[side], slot, field), slot, place);
  }
  return places;
}

/** Adds the result of a read in a split collection's bucket to `pattern`: the entry, the missing key, or the size. */
function addBucketRead(
  parts: PartStore,
  ids: Int32Array,
  { slot, field }: Read,
  place: number,
  pattern: NamePattern,
): void {
  const key = keyOfField(field);
  const found = parts.found(ids, slot, field);
  if (key < 0) pattern.addNumber(found, place);
  else if (found > 0) pattern.addPart(parts.messageKindAt(slot), found - 1, slot, place);
  else pattern.addPart(parts.keyKindOf(parts.kindAt[slot]), key, slot, place);
}

/** Returns a hash of a variable and one of its fields. The hash does not depend on which node owns the slot. */
export function placeOf(parts: PartStore, slot: number, field: string | null, salt: number): number {
  return avalanche(fnv(field ?? "", Math.imul(parts.kindAt[slot] + 1, 0x9e3779b1) ^ salt));
}

/** Returns a text that identifies a list of states, regardless of their order. */
export function sortedText(states: readonly Int32Array[]): string {
  return states
    .map((ids) => ids.join())
    .sort()
    .join(";");
}

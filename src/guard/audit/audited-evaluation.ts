/**
 * Runs of a spec's functions as the audit sees them: what a run read and made, the same run repeated, and the same run
 * under other names. There is a class for each kind of function: audited-action.ts, audited-answer.ts,
 * audited-append.ts, audited-ignoring.ts.
 */

import { type Read, SHAPE } from "../../engine/evaluation/observe.ts";
import type { IgnoredMessages } from "../../engine/ignore/ignored.ts";
import { mapped } from "../../engine/mapped.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import { KEY_POSITION, keyOfField } from "../../engine/split/key-reads.ts";
import type { Canonicalizer } from "../../engine/symmetry/canonicalizer.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import type { Transitions } from "../../engine/transitions/transitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { NamePattern } from "./name-pattern.ts";

export interface AuditContext {
  readonly model: Model;
  readonly parts: PartStore;
  readonly transitions: Transitions;
  readonly checks: Checks;
  readonly ignored: IgnoredMessages;
  readonly canonicalizer: Canonicalizer;
  readonly renamedStates: RenamedStates;
}

/**
 * A state under other names. Keeps the renamings of the last state, because many runs in one state are audited one
 * after the other.
 */
export class RenamedStates {
  readonly #canonicalizer: Canonicalizer;
  #state = new Int32Array(0);
  /** By rank of the renaming. */
  readonly #renamed = new Map<number, Int32Array>();

  constructor(canonicalizer: Canonicalizer) {
    this.#canonicalizer = canonicalizer;
  }

  of(state: Int32Array, renaming: Renaming): Int32Array {
    if (!isSame(this.#state, state)) {
      this.#state = state.slice();
      this.#renamed.clear();
    }
    let renamed = this.#renamed.get(renaming.rank);
    if (renamed === undefined) {
      renamed = this.#canonicalizer.permute(state, renaming);
      this.#renamed.set(renaming.rank, renamed);
    }
    return renamed;
  }
}

function isSame(a: Int32Array, b: Int32Array): boolean {
  for (let at = 0; at < b.length; at++) if (a[at] !== b[at]) return false;
  return true;
}

export interface RepeatableRun {
  /** Position among all functions of the spec, and the function as messages name it. */
  readonly of: number;
  readonly name: string;
  /** The function, as errors name it to find its place in the source; null for a history. */
  readonly culprit: string | null;
  /**
   * Follows "gave different" in the error: what differed when the run was repeated, and what the function must not
   * read.
   */
  readonly impurity: string;
  /**
   * Hashes that are the same under all names: of the places that the run reads and writes, and of the values that it
   * found there.
   */
  readonly places: number;
  readonly content: number;
  /**
   * Copies the states, which the caller goes on to change, so that the run can be repeated at the end of the search.
   */
  keep(): void;
  /** Repeats the run on values that were built in another order. Returns whether the result is the same. */
  isRepeatable(): boolean;
}

/** `Made`: the type of the function's result in the search. */
export interface AuditedEvaluation<Made> extends RepeatableRun {
  readonly reads: readonly Read[];
  readonly made: Made;
  /** A cheaper part of `isRepeatable`, where there is one. */
  hasSameEffectAgain?(): boolean;
  /** Returns what the run reads if unordered collections are filled in the opposite order. */
  reversedReads?(): readonly Read[];
  under(renaming: Renaming): RenamedRun<Made>;
  /** Describes the result of the run under other names. */
  toldUnder(renaming: Renaming): string;
}

/** The runs of all instances of a function in one state. */
export interface Whole {
  /**
   * Describes what is remembered of these runs, in the names of the original run. It is the same text whichever
   * instance does what.
   */
  readonly told: string;
  readonly reads: readonly Read[];
}

/** A run with its parameters and its state under other names. */
export interface RenamedRun<Made> {
  /**
   * Returns a 53-bit hash of the function's input, as far as the original run has read it. If two inputs had the same
   * hash, the audit would leave out a run; nothing else depends on it.
   */
  readonly input: () => number;
  /** Runs the function. Null if it is not declared for the renamed parameters. */
  readonly make: () => { readonly made: Made; readonly reads: readonly Read[] } | null;
  /** Describes a result of this run, in the names of the original run. */
  readonly told: (made: Made) => string;
  /** The runs of all instances in the renamed state; null if instances are compared one by one. */
  readonly whole: () => Whole | null;
}

/** The parts that a run has read, as numbers, to be compared with the parts at the same places under other names. */
export class Inputs {
  readonly #parts: PartStore;
  /** Location, side and position of a field (-1 for the whole part) of each read, and the part there. */
  readonly #places: readonly Readonly<Record<"slot" | "side" | "position" | "part", number>>[];

  constructor(parts: PartStore, reads: readonly Read[], states: readonly Int32Array[]) {
    this.#parts = parts;
    this.#places = mapped(reads, ({ side, slot, field }) => {
      const part = states[side][slot];
      return { slot, side, position: parts.positionOf(parts.kindAt[slot], part, field), part };
    });
  }

  /**
   * Returns the hash of the input under other names: the same places and parts, renamed. `seed`: a hash of the
   * function's other arguments.
   */
  under(renaming: Renaming, seed: number): number {
    const { kindAt } = this.#parts;
    let high = seed;
    let low = avalanche(seed ^ 0x9e3779b1);
    for (const { slot: from, side, position: ownPosition, part: own } of this.#places) {
      const slot = renaming.slots[from];
      const kind = kindAt[from];
      const part = this.#parts.rename(kind, own, renaming);
      const position =
        ownPosition >= KEY_POSITION && this.#parts.isBucket(kind)
          ? KEY_POSITION +
            this.#parts.rename(this.#parts.keyKindOf(kind), ownPosition - KEY_POSITION, renaming)
          : ownPosition;
      const id = position < 0 ? part : this.#parts.member(kind, part, position);
      const place = side + 2 * (slot + kindAt.length * (position + 1));
      // A sum, as runs may read the same places in another order.
      const found = avalanche(Math.imul(place, 0x85ebca6b) ^ avalanche(id));
      high = (high + found) | 0;
      low = (low + avalanche(found ^ Math.imul(id, 0xc2b2ae35))) | 0;
    }
    return wideHash(high, low);
  }
}

/** Returns a 53-bit hash of two numbers. */
export function wideHash(first: number, second: number): number {
  const high = avalanche(first ^ avalanche(second));
  const low = avalanche(second ^ avalanche((first + 0x9e3779b1) | 0));
  return (high >>> 0) * 2 ** 21 + (low >>> 11);
}

/** Returns a hash of the places that a run reads, and adds the values that it found there to `pattern`. */
export function placesOf(
  parts: PartStore,
  reads: readonly Read[],
  states: readonly Int32Array[],
  pattern: NamePattern,
): number {
  let places = 0;
  for (const { side, slot, field } of reads) {
    // A run that reads the shape of a part also reads a field of it, or all of it.
    if (field === SHAPE) continue;
    const isOfBucket = field !== null && parts.isBucket(parts.kindAt[slot]);
    const place = placeOf(parts, slot, isOfBucket ? "" : field, side);
    places = (places + place) | 0;
    if (isOfBucket) addBucketRead(parts, states[side], { side, slot, field }, place, pattern);
    else pattern.addPart(...parts.foundWithKind(states[side], slot, field), slot, place);
  }
  return places;
}

/** Adds to `pattern` the entry that a run found in a bucket, the key that it missed there, or the size. */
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

/** Returns a hash of a variable and one of its fields, the same for every node. */
export function placeOf(parts: PartStore, slot: number, field: string | null, salt: number): number {
  let hash = Math.imul(parts.kindAt[slot] + 1, 0x9e3779b1) ^ salt;
  if (field !== null)
    for (let at = 0; at < field.length; at++) hash = Math.imul(hash ^ field.charCodeAt(at), 0x01000193);
  return avalanche(hash);
}

/** Returns the same text for the same states in any order. */
export function sortedText(states: readonly Int32Array[]): string {
  return states
    .map((ids) => ids.join())
    .sort()
    .join(";");
}

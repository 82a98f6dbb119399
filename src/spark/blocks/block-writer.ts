/** Collects states into blocks; see state-block.ts. */
import { withRoomFor } from "../../engine/parts/words.ts";
import { IntList } from "../../spec/int-list.ts";
import type { PartIndex } from "./part-index.ts";
import { encodeBlock, MASK_SLOTS } from "./state-block.ts";

/** Part numbers are collected with this offset, which distinguishes them from masks. */
const FIRST_PART = 2 ** MASK_SLOTS;

/**
 * Maps a collected part number to its index in the block plus 1, and a mask to itself plus 1. So one loop translates
 * both, without a branch that the processor could not predict. Outside `finish`, the entries of all parts are 0.
 */
let places: Int32Array = new Int32Array(FIRST_PART).map((_, mask) => mask + 1);

/** A writer can be reused after `finish`. */
export class BlockWriter {
  stateCount = 0;
  readonly #index: PartIndex;
  /** The state that was added last. */
  readonly #last: Int32Array;
  #changes: Int32Array = new Int32Array(64);
  #changeCount = 0;

  constructor(index: PartIndex, slotCount: number) {
    this.#index = index;
    this.#last = new Int32Array(slotCount).fill(-1);
  }

  /** Adds the state vector at `numbers[start]`, which consists of part numbers of the index. */
  add(numbers: Int32Array, start = 0): void {
    const last = this.#last;
    const { length } = last;
    let count = this.#changeCount;
    this.#changes = withRoomFor(this.#changes, count + 2 * length);
    const changes = this.#changes;
    for (let first = 0; first < length; first += MASK_SLOTS) {
      const end = Math.min(length, first + MASK_SLOTS);
      const maskAt = count++;
      let mask = 0;
      // This loop avoids a branch, because the processor could not predict it.
      for (let slot = first; slot < end; slot++) {
        const number = numbers[start + slot];
        const difference = number ^ last[slot];
        const isChanged = (difference | -difference) >>> 31;
        last[slot] = number;
        changes[count] = FIRST_PART + number;
        count += isChanged;
        mask |= isChanged << (slot - first);
      }
      changes[maskAt] = mask;
    }
    this.#changeCount = count;
    this.stateCount++;
  }

  /** Returns a block of the states that were added since the previous call. */
  finish(): Uint8Array {
    const { stateCount } = this;
    const states = this.#changes.subarray(0, this.#changeCount);
    places = withRoomFor(places, FIRST_PART + this.#index.parts.count);
    const used = renumber(states, places);
    for (const part of used) places[FIRST_PART + part] = 0;
    this.#last.fill(-1);
    this.stateCount = this.#changeCount = 0;
    return encodeBlock({ stateCount, slotCount: this.#last.length, ...contentOf(this.#index, used), states });
  }
}

/** Replaces each part number in `changes` by an index into the returned list of part numbers. */
function renumber(changes: Int32Array, placeOf: Int32Array): number[] {
  const used: number[] = [];
  for (let n = 0; n < changes.length; n++) {
    const change = changes[n];
    if (placeOf[change] === 0) placeOf[change] = used.push(change - FIRST_PART);
    changes[n] = placeOf[change] - 1;
  }
  return used;
}

/** Returns the sections of a block that describe the parts `used`. */
function contentOf(index: PartIndex, used: readonly number[]): { pieces: Int32Array; parts: Int32Array } {
  const placeOf = new Int32Array(index.pieces.count);
  const usedPieces: number[] = [];
  const parts = new IntList();
  for (const part of used) {
    const { words, starts } = index.parts;
    parts.push(starts[part + 1] - starts[part]);
    parts.push(index.kindOf(part));
    for (let at = starts[part] + 1; at < starts[part + 1]; at++) {
      placeOf[words[at]] ||= usedPieces.push(words[at]);
      parts.push(placeOf[words[at]] - 1);
    }
  }
  const pieces = new IntList();
  for (const piece of usedPieces) {
    const { words, starts } = index.pieces;
    pieces.push(starts[piece + 1] - starts[piece]);
    for (let at = starts[piece]; at < starts[piece + 1]; at++) pieces.push(words[at]);
  }
  return { pieces: pieces.toArray(), parts: parts.toArray() };
}

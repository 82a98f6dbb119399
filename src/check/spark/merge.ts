/**
 * Delayed duplicate detection: finds the successors that are in no earlier level. The caller first adds all successors,
 * then removes all known states. States are compared by content, not by hash, so the result is exact. A value that
 * occurs only in known states is never interned.
 */

import { avalanche } from "../../engine/parts/words.ts";
import { grown } from "../../search/grown.ts";
import { cached } from "../../util/maps.ts";
import { BlockWriter, decodeBlock, keyOf, type PartContent } from "./state-block.ts";

const SLOTS_FIRST = 2 ** 10;

export class Merge {
  readonly #ids = new Map<string, number>();
  readonly #parts: PartContent[] = [];
  #slotCount = 0;
  /** The state vectors of the distinct successors, concatenated. */
  #states = new Int32Array(1024);
  #count = 0;
  /** An open-addressing hash table. Each bucket holds the index of a state plus 1, or 0 if it is empty. */
  #slots = new Int32Array(SLOTS_FIRST);
  #isKnown = new Uint8Array(0);

  add(block: Uint8Array): void {
    const { parts, places, stateCount, slotCount } = decodeBlock(block);
    const ids = parts.map((part) => this.#intern(part));
    this.#slotCount = slotCount;
    this.#reserve(this.#count + stateCount);
    for (let n = 0; n < stateCount; n++) {
      const at = this.#count * slotCount;
      for (let k = 0; k < slotCount; k++) this.#states[at + k] = ids[places[n * slotCount + k]];
      const slot = this.#find(this.#states, at);
      if (this.#slots[slot] === 0) this.#slots[slot] = ++this.#count;
    }
  }

  #intern(part: PartContent): number {
    const key = keyOf(part);
    return cached(this.#ids, key, () => this.#parts.push({ kind: part.kind, bytes: part.bytes.slice() }) - 1);
  }

  #reserve(count: number): void {
    // Reserve room for one extra state, because `add` writes each candidate after the stored states to look it up.
    const words = (count + 1) * this.#slotCount;
    if (words > this.#states.length) this.#states = grown(this.#states, words);
    if (count * 2 <= this.#slots.length) return;
    this.#slots = new Int32Array(2 ** Math.ceil(Math.log2(count * 3)));
    for (let n = 0; n < this.#count; n++) this.#slots[this.#find(this.#states, n * this.#slotCount)] = n + 1;
  }

  /** Returns the bucket of the state vector at `words[start]`, or the empty bucket where it belongs. */
  #find(words: Int32Array, start: number): number {
    const length = this.#slotCount;
    const states = this.#states;
    const mask = this.#slots.length - 1;
    let hash = 0;
    for (let k = 0; k < length; k++) hash = avalanche(Math.imul(hash, 31) ^ words[start + k]);
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const other = this.#slots[slot] - 1;
      if (other < 0) return slot;
      let k = 0;
      while (k < length && states[other * length + k] === words[start + k]) k++;
      if (k === length) return slot;
    }
  }

  /** Removes the successors that occur in `block`, which is from an earlier level. Call it after the last `add`. */
  remove(block: Uint8Array): void {
    if (this.#count === 0) return;
    if (this.#isKnown.length === 0) this.#isKnown = new Uint8Array(this.#count);
    const { parts, places, stateCount, slotCount } = decodeBlock(block);
    const ids = parts.map((part) => this.#ids.get(keyOf(part)) ?? -1);
    const state = new Int32Array(slotCount);
    for (let n = 0; n < stateCount; n++) {
      let isFound = true;
      for (let k = 0; k < slotCount && isFound; k++) {
        state[k] = ids[places[n * slotCount + k]];
        isFound = state[k] >= 0;
      }
      if (!isFound) continue;
      const found = this.#slots[this.#find(state, 0)];
      if (found > 0) this.#isKnown[found - 1] = 1;
    }
  }

  /** Yields the new states, in blocks of at most `blockStates`. */
  *finish(blockStates: number): Iterable<{ readonly block: Uint8Array; readonly stateCount: number }> {
    const length = this.#slotCount;
    if (this.#count === 0) return;
    const kindAt = this.#states.slice(0, length).map((part) => this.#parts[part].kind);
    const writer = new BlockWriter(kindAt, (_, part) => this.#parts[part].bytes);
    let stateCount = 0;
    for (let n = 0; n < this.#count; n++) {
      if (this.#isKnown[n] === 1) continue;
      writer.add(this.#states, n * length);
      if (++stateCount < blockStates) continue;
      yield { block: writer.finish(), stateCount };
      stateCount = 0;
    }
    if (stateCount > 0) yield { block: writer.finish(), stateCount };
  }
}

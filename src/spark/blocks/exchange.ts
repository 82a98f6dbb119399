/** Translates between blocks and the state vectors of this process. It caches the parts in both directions. */
import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche, withRoomFor } from "../../engine/parts/words.ts";
import { BlockWriter } from "./block-writer.ts";
import { PartIndex } from "./part-index.ts";
import { decodeBlock } from "./state-block.ts";
import { BlockReader } from "./state-reader.ts";

const CACHE_BYTES = 2 ** 26;

/** A block of states and their partition. */
export interface PartitionBlock {
  readonly partition: number;
  readonly block: Uint8Array;
}

export class Exchange {
  readonly #store: PartStore;
  readonly #index = new PartIndex();
  /** By number in the index: the part id plus 1, or 0 if it is not cached. */
  #ids: Int32Array = new Int32Array(64);
  /** By state variable and part id: the number in the index. */
  readonly #numbers: Map<number, number>[];
  /** By slot, two words for each part id: its number in the index plus 1 (0 if it is not cached), and its hash. */
  readonly #bySlot: Int32Array[];
  /** By partition. */
  readonly #writers: (BlockWriter | undefined)[] = [];
  readonly #state: Int32Array;

  constructor(store: PartStore) {
    this.#store = store;
    this.#numbers = store.kinds.map(() => new Map());
    this.#bySlot = Array.from(store.kindAt, () => new Int32Array(64));
    this.#state = new Int32Array(store.kindAt.length);
  }

  /** Whether the caches are so large that the caller should use a new Exchange. */
  get isFull(): boolean {
    return this.#index.byteCount > CACHE_BYTES;
  }

  /** Decodes a block into concatenated state vectors. */
  read(bytes: Uint8Array): Int32Array {
    const block = decodeBlock(bytes);
    const { stateCount, slotCount } = block;
    if (slotCount !== this.#state.length)
      throw new Error("the stored states have other variables than the spec");
    const ids = this.#index.numbersOf(block, true).map((number) => this.#idOf(number));
    const reader = new BlockReader(block, ids);
    const { state } = reader;
    const states = new Int32Array(stateCount * slotCount);
    for (let at = 0; at < states.length; at += slotCount) {
      reader.next();
      for (let slot = 0; slot < slotCount; slot++) states[at + slot] = state[slot];
    }
    return states;
  }

  #idOf(number: number): number {
    if (number < this.#ids.length && this.#ids[number] !== 0) return this.#ids[number] - 1;
    const store = this.#store;
    const kind = this.#index.kindOf(number);
    const id = store.intern(kind, store.codec.decode(this.#index.bytesOf(number)));
    store.resizeIfNeeded();
    this.#link(kind, id, number);
    return id;
  }

  #link(kind: number, id: number, number: number): void {
    this.#ids = withRoomFor(this.#ids, number);
    this.#ids[number] = id + 1;
    this.#numbers[kind].set(id, number);
  }

  /**
   * Adds a state to the next block of its partition. The hash that decides the partition belongs to the stored format,
   * because a successor is compared only with the stored states of its own partition.
   */
  add(ids: Int32Array, partitions: number): void {
    const state = this.#state;
    const bySlot = this.#bySlot;
    let hash = 0;
    for (let slot = 0; slot < state.length; slot++) {
      const at = 2 * ids[slot];
      let cached = bySlot[slot];
      if (at >= cached.length || cached[at] === 0) cached = this.#cache(slot, ids[slot]);
      state[slot] = cached[at] - 1;
      hash = avalanche(Math.imul(hash, 31) ^ cached[at + 1]);
    }
    const partition = ((hash >>> 0) % (partitions >>> 0)) | 0;
    this.#writers[partition] ??= new BlockWriter(this.#index, state.length);
    this.#writers[partition].add(state);
  }

  /** Adds a part to `#bySlot[slot]`, and returns that array. */
  #cache(slot: number, id: number): Int32Array {
    const store = this.#store;
    const kind = store.kindAt[slot];
    const number = this.#numbers[kind].get(id) ?? this.#index.intern(kind, store.bytesOf(kind, id));
    this.#link(kind, id, number);
    const cached = withRoomFor(this.#bySlot[slot], 2 * id + 1);
    cached[2 * id] = number + 1;
    cached[2 * id + 1] = store.hashOfPart(slot, id);
    this.#bySlot[slot] = cached;
    return cached;
  }

  /** Yields the states that were added since the previous call. Within a partition, they keep their order. */
  *finish(): Iterable<PartitionBlock> {
    for (const [partition, writer] of this.#writers.entries())
      if (writer !== undefined && writer.stateCount > 0) yield { partition, block: writer.finish() };
  }
}

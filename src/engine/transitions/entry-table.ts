/** The shared hash table of cached transitions ("entries"; see entry-layout.ts). It is insert-only between barriers. */
import { EvaluationError } from "../../spec/errors.ts";
import { headerOf, SCRATCH_WORDS, type SharedMemory } from "../store/memory.ts";
import type { ActionGroup } from "./action-groups.ts";
import { ENTRY_EFFECTS, ENTRY_GROUP, ENTRY_KEY, finish, mix } from "./entry-layout.ts";

/** Header offsets. `top` is the number of words used, `needsResizing` is 0 or 1, and `version` counts the resets. */
const HEADER = { top: 0, slots: 1, entries: 2, needsResizing: 3, version: 4 } as const;

/** Returned in place of a position: the entry does not fit until the next barrier has emptied the table. */
export const NO_ROOM = -1;

export class EntryTable {
  readonly #memory: SharedMemory;
  readonly #header: Int32Array;
  readonly #scratchBase: number;
  readonly #arenaBase: number;
  #next = 0;
  #end = 0;

  constructor(memory: SharedMemory, worker: number, workers: number) {
    this.#memory = memory;
    this.#header = headerOf(memory, "effects");
    this.#scratchBase = worker * SCRATCH_WORDS;
    this.#arenaBase = workers * SCRATCH_WORDS;
  }

  get slots(): number {
    return this.#header[HEADER.slots];
  }

  get needsResizing(): boolean {
    return this.#header[HEADER.needsResizing] === 1;
  }

  /** Changes whenever the table is emptied. Until then, an entry keeps its position. */
  get version(): number {
    return this.#header[HEADER.version];
  }

  /** Empties the table. Runs in the serial section. */
  reset(slots = this.slots || 2 ** 14): void {
    const { effectIndex } = this.#memory;
    effectIndex.fill(0, 0, Math.max(slots, this.#header[HEADER.slots]));
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.entries] = 0;
    this.#header[HEADER.top] = this.#arenaBase;
    this.#header[HEADER.needsResizing] = 0;
    this.#header[HEADER.version]++;
  }

  /** Gives up the rest of this worker's allocation. Called after a barrier. */
  refresh(): void {
    this.#next = this.#end = 0;
  }

  /** Grows the index, or empties the table if it cannot grow. Runs in the serial section. */
  makeRoom(groups: readonly ActionGroup[]): void {
    const { effectIndex, effects } = this.#memory;
    const { slots } = this;
    const arenaFull = this.#header[HEADER.top] > effects.length * 0.9;
    const canGrow = slots * 4 <= effectIndex.length;
    if (arenaFull || (!canGrow && this.#header[HEADER.entries] > slots * 0.5)) {
      this.reset(slots);
      return;
    }
    this.#header[HEADER.needsResizing] = 0;
    if (canGrow && this.#header[HEADER.entries] > slots * 0.4) this.#reindex(groups, slots * 4);
  }

  /** Rebuilds the index. Drops the entries of groups that no longer exist. */
  #reindex(groups: readonly ActionGroup[], slots: number): void {
    const byTag = new Map(groups.map((group) => [group.tag, group]));
    const { effectIndex, effects } = this.#memory;
    const old = effectIndex.slice(0, this.#header[HEADER.slots]);
    effectIndex.fill(0, 0, slots);
    const mask = slots - 1;
    let count = 0;
    for (let slot = 0; slot < old.length; slot++) {
      const entry = old[slot];
      const group = entry === 0 ? undefined : byTag.get(effects[entry + ENTRY_GROUP]);
      if (group === undefined) continue;
      let hash = group.tag;
      for (let n = 0; n < group.key.length; n++) hash = mix(hash, effects[entry + ENTRY_KEY + n]);
      let at = finish(hash) & mask;
      while (effectIndex[at] !== 0) at = (at + 1) & mask;
      effectIndex[at] = entry;
      count++;
    }
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.entries] = count;
  }

  /** Stores an entry and returns its position, or NO_ROOM. An entry that cannot be cached goes to scratch memory. */
  add(words: readonly number[], hash: number, mask: number, isCacheable: boolean): number {
    const { effectIndex, effects } = this.#memory;
    const entries = this.#header[HEADER.entries];
    const slots = mask + 1;
    if (entries > slots * 0.6) this.#header[HEADER.needsResizing] = 1;
    const storable = isCacheable && entries < slots * 0.8 && this.#allocate(words.length);
    if (!storable) {
      if (words.length > SCRATCH_WORDS) return this.#placeApart(words);
      effects.set(words, this.#scratchBase);
      return this.#scratchBase;
    }
    const entry = this.#write(words);
    for (let at = hash & mask; ; at = (at + 1) & mask)
      if (Atomics.compareExchange(effectIndex, at, 0, entry) === 0) {
        // Another worker may have stored the same entry already. The duplicate is harmless.
        Atomics.add(this.#header, HEADER.entries, 1);
        return entry;
      }
  }

  /** Writes an uncached entry that is too large for scratch memory. It goes into the main region, but not the index. */
  #placeApart(words: readonly number[]): number {
    if (words.length > (this.#memory.effects.length - this.#arenaBase) / 2)
      throw new EvaluationError(
        "action",
        `one state has at least ${words[ENTRY_EFFECTS]} successors, which do not fit in memory; raise --max-memory, or split the nondeterministic choice into several steps`,
      );
    return this.#allocate(words.length) ? this.#write(words) : NO_ROOM;
  }

  #write(words: readonly number[]): number {
    const entry = this.#next;
    this.#next += words.length;
    this.#memory.effects.set(words, entry);
    return entry;
  }

  #allocate(count: number): boolean {
    if (this.#next + count <= this.#end) return true;
    const { effects } = this.#memory;
    if (this.#header[HEADER.top] > effects.length * 0.9) {
      this.#header[HEADER.needsResizing] = 1;
      if (this.#header[HEADER.top] + 2 * SCRATCH_WORDS > effects.length) return false;
    }
    const size = Math.max(8192, count);
    this.#next = Atomics.add(this.#header, HEADER.top, size);
    this.#end = this.#next + size;
    if (this.#end <= effects.length) return true;
    this.#next = this.#end = 0;
    return false;
  }
}

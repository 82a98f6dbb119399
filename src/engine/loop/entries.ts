/**
 * Stage 2 of the loop: finds the cached transition ("entry") of each action group for each state of a block.
 *
 * The index is read with plain loads. That is safe because an entry is written before its position is published, and is
 * read through that position. A 0 proves nothing, so on a miss `Transitions` looks again with `Atomics`.
 *
 * The stage is one long closure, so that V8 compiles its arrays as constants; see loop.ts.
 */

import { EMPTY_LINK } from "../parts/part-values.ts";
import type { StateTable } from "../state-table.ts";
import type { SharedMemory } from "../store/memory.ts";
import type { ActionGroup } from "../transitions/action-groups.ts";
import {
  ENTRY_BOUNDS_HIT,
  ENTRY_DISABLED_BY,
  ENTRY_EFFECTS,
  ENTRY_GROUP,
  ENTRY_KEY,
  finish,
  mix,
} from "../transitions/entry-layout.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { BLOCK_SIZE, fixedWords, type OpenBatch } from "./batch.ts";
import type { DecodedBlock } from "./block.ts";
import { createRecentEntries } from "./recent-entries.ts";

const CACHE_LINE_WORDS = 16;

export interface TransitionLookup {
  /**
   * Two words for each state and each action group that may be enabled in it. If the group's transition is cached, they
   * are the positions of that entry and of its first effect. If not, they are ~group.ordinal and the key's hash.
   */
  readonly found: Int32Array;
  /** State `n` uses the words of `found` from `n * stride` up to `ends[n]`. */
  readonly stride: number;
  readonly ends: Int32Array;
  /** Fills `found` for the `size` states of the block, which starts at parent index `first`. */
  readonly find: (first: number, size: number) => void;
  /** Call it after a barrier, once the batch has the new bit layout. */
  readonly refresh: () => void;
}

export function createEntries(
  batch: OpenBatch,
  block: DecodedBlock,
  { transitions, table }: { readonly transitions: Transitions; readonly table: StateTable },
  memory: SharedMemory,
): TransitionLookup {
  const { groups, instances, parts } = transitions;
  const slotCount = parts.kindAt.length;
  const stride = 2 * instances.length;
  const { idsIn, idsOf } = block;
  const own = {
    effects: memory.effects,
    effectIndex: memory.effectIndex,
    found: fixedWords(BLOCK_SIZE * stride),
    ends: fixedWords(BLOCK_SIZE),
    /** By state: a bit mask of the disabled groups, among the 32 groups that `find` is working on. */
    disabled: fixedWords(BLOCK_SIZE),
    /** The states for which the current group must be looked up in the shared table. */
    chosen: fixedWords(BLOCK_SIZE),
    /** By chosen state: its offset in `parentValues`. */
    bases: fixedWords(BLOCK_SIZE),
    /** Word `i` of the key of chosen state `c` is at `i * BLOCK_SIZE + c`. `hashes` holds the hash of each key. */
    keys: fixedWords(BLOCK_SIZE * slotCount),
    hashes: fixedWords(BLOCK_SIZE),
    /** Receives prefetched words, so that V8 does not eliminate the loads. */
    readAhead: fixedWords(1),
  };
  const { takeRecent, keep, isCached, refresh } = createRecentEntries(batch, table, instances.length, own);

  function find(first: number, size: number): void {
    const { ends, disabled } = own;
    const { all } = groups;
    const allStates = (-1 >>> (32 - size)) | 0;
    for (let n = 0; n < size; n++) ends[n] = n * stride;
    for (let word = 0; 32 * word < all.length; word++) {
      // Ask for the slots each time, because `lookUp` may have added one.
      const everywhere = groups.disabled.inAll(idsIn(groups.disabled.slots), size, word, disabled);
      let somewhere = 0;
      for (let n = 0; n < size; n++) somewhere |= disabled[n];
      for (let left = ~everywhere; left !== 0; left &= (left - 1) | 0) {
        const bit = 31 - Math.clz32(left & ((0 - left) | 0));
        const group = all[32 * word + bit];
        // Bit n of `states` is set while state n still needs the group's entry.
        let states = group.link < 0 ? allStates : withMessages(group.link, first, size);
        if (states !== 0 && ((somewhere >> bit) & 1) === 1) states &= ~whereDisabled(bit, size);
        if (states !== 0 && isCached(group.ordinal)) states = takeRecent(group, first, states);
        if (states === 0) continue;
        const count = choose(first, states);
        makeKeys(group, count);
        lookUp(group, count);
      }
    }
  }

  /** Returns a mask of the states in which a link is not empty. */
  function withMessages(link: number, first: number, size: number): number {
    const { parentValues, wordOf, shiftOf, maskOf } = batch;
    const { valueCount } = table;
    const shift = shiftOf[link];
    const mask = maskOf[link];
    let states = 0;
    // Branch-free, because the processor could not predict the branch.
    for (let n = 0, at = first * valueCount + wordOf[link]; n < size; n++, at += valueCount)
      states |= ((EMPTY_LINK - ((parentValues[at] >> shift) & mask)) >>> 31) << n;
    return states;
  }

  /** Returns a mask of the states that have this bit in `disabled`. */
  function whereDisabled(bit: number, size: number): number {
    const { disabled } = own;
    let states = 0;
    for (let n = 0; n < size; n++) states |= ((disabled[n] >> bit) & 1) << n;
    return states;
  }

  /** Lists the states of a mask in `chosen`, and counts them. */
  function choose(first: number, states: number): number {
    const { chosen, bases } = own;
    const { valueCount } = table;
    let count = 0;
    for (let left = states | 0; left !== 0; left &= (left - 1) | 0) {
      const n = 31 - Math.clz32(left & ((0 - left) | 0));
      chosen[count] = n;
      bases[count++] = Math.imul(first + n, valueCount);
    }
    return count;
  }

  function makeKeys({ tag, key, projections }: ActionGroup, count: number): void {
    const { parentValues, wordOf, shiftOf, maskOf } = batch;
    const { bases, keys, hashes } = own;
    for (let c = 0; c < count; c++) hashes[c] = tag;
    for (let position = 0; position < key.length; position++) {
      const isHead = key[position] >= slotCount;
      const slot = isHead ? key[position] - slotCount : key[position];
      const word = wordOf[slot];
      const shift = shiftOf[slot];
      const mask = maskOf[slot];
      const projection = projections[position]!;
      const row = position * BLOCK_SIZE;
      for (let c = 0; c < count; c++) {
        let seen = (parentValues[bases[c] + word] >> shift) & mask;
        if (isHead) seen = parts.head(parts.kindAt[slot], seen);
        else if (projection !== null) seen = projection.of(seen);
        keys[row + c] = seen;
        hashes[c] = mix(hashes[c], seen);
      }
    }
  }

  function lookUp(group: ActionGroup, count: number): void {
    const { effects, effectIndex, chosen, bases, hashes, found, ends, readAhead } = own;
    const { ordinal, tag, direct } = group;
    const { length } = group.key;
    const mask = transitions.entryMask;
    // Prefetch for all states first, so that their cache misses overlap.
    let ahead = 0;
    for (let c = 0; c < count; c++) {
      const hash = finish(hashes[c]);
      hashes[c] = hash;
      const entry = direct ? 0 : effectIndex[hash & mask];
      ahead ^= effects[entry] ^ effects[entry + CACHE_LINE_WORDS];
    }
    readAhead[0] = ahead;
    let hits = 0;
    for (let c = 0; c < count; c++) {
      const n = chosen[c];
      const entry = direct ? 0 : probe(tag, length, c, mask);
      const end = ends[n];
      if (entry === 0) {
        found[end] = ~ordinal;
        found[end + 1] = hashes[c];
        ends[n] = end + 2;
        continue;
      }
      hits++;
      const isEmpty = (effects[entry + ENTRY_EFFECTS] | effects[entry + ENTRY_BOUNDS_HIT]) === 0;
      if (isCached(ordinal)) keep(ordinal, bases[c], isEmpty ? 0 : entry);
      if (!isEmpty) {
        found[end] = entry;
        found[end + 1] = entry + ENTRY_KEY + length;
        ends[n] = end + 2;
      } else if (effects[entry + ENTRY_DISABLED_BY] !== 0) transitions.noteEmpty(group, entry, idsOf(n));
    }
    // Count the hits, because ActionGroups gives a group a finer cache key if its hit rate is low.
    group.lookups += hits;
  }

  /** Returns the position of the cached transition for the state `chosen[c]`, or 0 if there is none. */
  function probe(tag: number, length: number, c: number, mask: number): number {
    const { effects, effectIndex, keys, hashes } = own;
    for (let at = hashes[c] & mask; ; at = (at + 1) & mask) {
      const entry = effectIndex[at];
      if (entry === 0) return 0;
      if (effects[entry + ENTRY_GROUP] !== tag) continue;
      let same = 0;
      while (same < length && effects[entry + ENTRY_KEY + same] === keys[same * BLOCK_SIZE + c]) same++;
      if (same === length) return entry;
    }
  }

  return {
    found: own.found,
    stride,
    ends: own.ends,
    find,
    refresh: () => refresh(groups.all, transitions.entries.version),
  };
}

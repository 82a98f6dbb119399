/**
 * The second stage of the loop: finds the remembered entry of each group of actions for each state of a block.
 *
 * The index is read by plain loads. A word there is a position, the entry at that position was written before it, and a
 * processor reads through a position only after it has read the position. A word that is still 0 proves nothing: then
 * `Transitions` looks again, with `Atomics`.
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
import type { Block } from "./block.ts";
import { createRecentEntries } from "./recent-entries.ts";

/** Words in a cache line of common machines. */
const CACHE_LINE_WORDS = 16;

export interface Entries {
  /**
   * For each state, in the order of the groups, two words for each group that may do something there: the position of its
   * entry and of the first effect; or, if none was found, ~ordinal of the group and the hash of its key.
   */
  readonly found: Int32Array;
  /** The words of state `n` begin at `n * stride` and end before `ends[n]`. */
  readonly stride: number;
  readonly ends: Int32Array;
  /** Fills `found` for the `size` states of the block, which begins at the slot `first` of the batch. */
  readonly find: (first: number, size: number) => void;
  /** Called after a barrier, when the batch has the layout. */
  readonly refresh: () => void;
}

export function createEntries(
  batch: OpenBatch,
  block: Block,
  { transitions, table }: { readonly transitions: Transitions; readonly table: StateTable },
  memory: SharedMemory,
): Entries {
  const { groups, instances, parts } = transitions;
  const slotCount = parts.kindAt.length;
  const stride = 2 * instances.length;
  const { idsOf } = block;
  const own = {
    effects: memory.effects,
    effectIndex: memory.effectIndex,
    found: fixedWords(BLOCK_SIZE * stride),
    ends: fixedWords(BLOCK_SIZE),
    /** By state: those of 32 groups that do nothing there, as bits. */
    disabled: fixedWords(BLOCK_SIZE),
    /** The states that one group is looked up for, where their words begin in the batch, and their recent entries. */
    chosen: fixedWords(BLOCK_SIZE + 1),
    bases: fixedWords(BLOCK_SIZE + 1),
    entries: fixedWords(BLOCK_SIZE),
    /** Their keys, position after position, and the hashes of these. */
    keys: fixedWords(BLOCK_SIZE * slotCount),
    hashes: fixedWords(BLOCK_SIZE),
    /** Takes the words that were read ahead, so that V8 does not leave out the reading. */
    readAhead: fixedWords(1),
  };
  const { find: findRecent, keep, isCached, refresh } = createRecentEntries(batch, instances.length, own);

  function find(first: number, size: number): void {
    const { ends, disabled } = own;
    const { ids } = block;
    const { all } = groups;
    for (let n = 0; n < size; n++) ends[n] = n * stride;
    for (let word = 0; 32 * word < all.length; word++) {
      const everywhere = groups.disabled.inAll(ids, size, word, disabled);
      for (let left = ~everywhere; left !== 0; left &= (left - 1) | 0) {
        const bit = 31 - Math.clz32(left & ((0 - left) | 0));
        const group = all[32 * word + bit];
        let count = choose(group.link, bit, first, size);
        if (count > 0 && isCached(group.ordinal)) count = takeRecent(group, count);
        if (count === 0) continue;
        makeKeys(group, count);
        lookUp(group, count);
      }
    }
  }

  /** Lists the states in which a group may do something, and returns their number. An empty link disables its groups. */
  function choose(link: number, bit: number, first: number, size: number): number {
    const { chosen, bases, disabled } = own;
    const { ids } = block;
    const { valueCount } = table;
    let count = 0;
    for (let n = 0; n < size; n++) {
      chosen[count] = n;
      bases[count] = Math.imul(first + n, valueCount);
      // Without a branch, which the processor could not predict.
      const hasMessages = link < 0 ? 1 : (EMPTY_LINK - ids[n * slotCount + link]) >>> 31;
      count += (~disabled[n] >> bit) & hasMessages;
    }
    return count;
  }

  /** Takes the states whose entries are recent off the list, and returns how many stay. */
  function takeRecent(group: ActionGroup, count: number): number {
    const { effects, chosen, bases, entries, found, ends, readAhead } = own;
    const effectsAt = ENTRY_KEY + group.key.length;
    findRecent(group.ordinal, count);
    let left = 0;
    let ahead = 0;
    // The loop writes to both lists, to avoid a branch. An entry above 0 lengthens `found`, and -1 lengthens `chosen`.
    for (let c = 0; c < count; c++) {
      const n = chosen[c];
      const entry = entries[c];
      const end = ends[n];
      found[end] = entry;
      found[end + 1] = entry + effectsAt;
      ends[n] = end + (((0 - entry) >> 31) & 2);
      chosen[left] = n;
      bases[left] = bases[c];
      left += entry >>> 31;
      // The next stage reads the entry; reading it here lets the cache misses overlap.
      ahead ^= effects[entry & ~(entry >> 31)];
    }
    readAhead[0] = ahead;
    group.lookups += count - left;
    return left;
  }

  function makeKeys({ ordinal, key, projections }: ActionGroup, count: number): void {
    const { chosen, keys, hashes } = own;
    const { ids } = block;
    for (let c = 0; c < count; c++) hashes[c] = ordinal + 1;
    for (let position = 0; position < key.length; position++) {
      const at = key[position];
      const projection = projections[position]!;
      const row = position * BLOCK_SIZE;
      for (let c = 0; c < count; c++) {
        const n = chosen[c];
        const part = at < slotCount ? ids[n * slotCount + at] : transitions.idAt(at, idsOf[n]);
        const seen = projection === null ? part : projection.of(part);
        keys[row + c] = seen;
        hashes[c] = mix(hashes[c], seen);
      }
    }
  }

  function lookUp(group: ActionGroup, count: number): void {
    const { effects, effectIndex, chosen, bases, hashes, found, ends, readAhead } = own;
    const { ordinal, direct } = group;
    const { length } = group.key;
    const mask = transitions.entryMask;
    // Reading for all states first lets their cache misses overlap.
    let ahead = 0;
    for (let c = 0; c < count; c++) {
      const hash = finish(hashes[c]);
      hashes[c] = hash;
      const entry = effectIndex[hash & mask];
      ahead ^= effects[entry] ^ effects[entry + CACHE_LINE_WORDS];
    }
    readAhead[0] = ahead;
    let hits = 0;
    for (let c = 0; c < count; c++) {
      const n = chosen[c];
      const entry = direct ? 0 : probe(ordinal, length, c, mask);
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
      } else if (effects[entry + ENTRY_DISABLED_BY] !== 0) transitions.noteEmpty(group, entry, idsOf[n]);
    }
    // Groups decide by their look-ups how finely they are keyed.
    group.lookups += hits;
  }

  /** Returns the position of the entry for chosen state `c`, or 0. */
  function probe(ordinal: number, length: number, c: number, mask: number): number {
    const { effects, effectIndex, keys, hashes } = own;
    for (let at = hashes[c] & mask; ; at = (at + 1) & mask) {
      const entry = effectIndex[at];
      if (entry === 0) return 0;
      if (effects[entry + ENTRY_GROUP] !== ordinal) continue;
      let same = 0;
      while (same < length && effects[entry + ENTRY_KEY + same] === keys[same * BLOCK_SIZE + c]) same++;
      if (same === length) return entry;
    }
  }

  return { found: own.found, stride, ends: own.ends, find, refresh: () => refresh(groups.all) };
}

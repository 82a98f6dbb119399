/**
 * A worker's cache in front of the shared cached transitions ("entries"). Its key is the bits of a packed state that an
 * action group reads. Neighbouring states share most parts, so most look-ups hit here and need no shared key or index.
 *
 * Entries, groups and the layout change only at barriers. Each cache slot holds the tag of its group. After such a
 * change each group gets a new tag, which invalidates the old cache slots.
 */
import type { StateTable } from "../state-table.ts";
import type { ActionGroup } from "../transitions/action-groups.ts";
import { ENTRY_KEY } from "../transitions/entry-layout.ts";
import { fixedWords, type OpenBatch } from "./batch.ts";

/** A group that reads a quorum of nodes has tens of thousands of keys. */
const SLOT_BITS = 15;

/** An action group bypasses this cache if it reads more than this many words of a state. */
const KEY_WORDS = 4;

/** A cache slot holds a group's tag, the four key words, and the entry's position (0 if it has no effects). */
const SLOT_WORDS = 6;

export interface RecentEntries {
  /** Call it after a barrier. `version` is that of the EntryTable. */
  readonly refresh: (groups: readonly ActionGroup[], version: number) => void;
  readonly isCached: (ordinal: number) => boolean;
  /**
   * Looks up a group for some states, and appends each hit that has effects to `found`. Bit n of `states` stands for the
   * parent `first + n`. Returns such a mask of the misses.
   */
  readonly takeRecent: (group: ActionGroup, first: number, states: number) => number;
  /** Caches the entry of a group for the state whose words begin at `base`. */
  readonly keep: (ordinal: number, base: number, entry: number) => void;
}

export function createRecentEntries(
  batch: OpenBatch,
  table: StateTable,
  groupsMax: number,
  stage: Readonly<Record<"effects" | "found" | "ends" | "readAhead", Int32Array>>,
): RecentEntries {
  const own = { slots: fixedWords(SLOT_WORDS << SLOT_BITS) };
  /** By group: its tag (0 if it is not cached), the state words that it reads, and its mask for each word. */
  const tags = fixedWords(groupsMax);
  const words = fixedWords(KEY_WORDS * groupsMax);
  const masks = fixedWords(KEY_WORDS * groupsMax);
  let described: readonly ActionGroup[] = [];
  let cachedVersion = -1;
  let lastTag = 0;

  function refresh(groups: readonly ActionGroup[], version: number): void {
    if (groups === described && version === cachedVersion) return;
    cachedVersion = version;
    // Comparing the arrays also detects a new bit layout, because that always creates a new array of groups.
    if (groups !== described) for (const group of groups) tags[group.ordinal] = Number(describe(group));
    described = groups;
    if (lastTag > 2 ** 30) {
      own.slots.fill(0);
      lastTag = 0;
    }
    for (let ordinal = 0; ordinal < groups.length; ordinal++)
      if (tags[ordinal] !== 0) tags[ordinal] = ++lastTag;
  }

  /** Records the bits that a group reads. Returns false if they span too many words. */
  function describe({ ordinal, key }: ActionGroup): boolean {
    // In a key, `slot + slotCount` stands for the head of a channel. Treat that as a read of the whole channel.
    const pairs = table.bitsOf(key.map((place) => place % table.wordOf.length));
    for (let n = 0; n < KEY_WORDS; n++)
      [words[KEY_WORDS * ordinal + n], masks[KEY_WORDS * ordinal + n]] = pairs[n] ?? [0, 0];
    return pairs.length <= KEY_WORDS;
  }

  function slotOf(tag: number, a: number, b: number, c: number, d: number): number {
    const mixed =
      (Math.imul(a, 0x85ebca6b) +
        Math.imul(b, 0xc2b2ae35) +
        Math.imul(c, 0x2c1b3c6d) +
        Math.imul(d, 0x27d4eb2f) +
        tag) |
      0;
    return (Math.imul(mixed ^ (mixed >>> 16), 0x9e3779b1) >>> (32 - SLOT_BITS)) * SLOT_WORDS;
  }

  function takeRecent(group: ActionGroup, firstParent: number, states: number): number {
    const { parentValues } = batch;
    const { effects, found, ends, readAhead } = stage;
    const { valueCount } = table;
    const { ordinal } = group;
    const effectsAt = ENTRY_KEY + group.key.length;
    const { slots } = own;
    const tag = tags[ordinal];
    const first = KEY_WORDS * ordinal;
    const wordA = words[first];
    const wordB = words[first + 1];
    const wordC = words[first + 2];
    const wordD = words[first + 3];
    const maskA = masks[first];
    const maskB = masks[first + 1];
    const maskC = masks[first + 2];
    const maskD = masks[first + 3];
    const firstBase = firstParent * valueCount;
    let missed = 0;
    let hits = 0;
    let ahead = 0;
    for (let left = states | 0; left !== 0; left &= (left - 1) | 0) {
      const bit = left & ((0 - left) | 0);
      const n = 31 - Math.clz32(bit);
      const base = (firstBase + Math.imul(n, valueCount)) | 0;
      const a = parentValues[base + wordA] & maskA;
      const b = parentValues[base + wordB] & maskB;
      const c = parentValues[base + wordC] & maskC;
      const d = parentValues[base + wordD] & maskD;
      const at = slotOf(tag, a, b, c, d);
      const difference =
        (slots[at] ^ tag) |
        (slots[at + 1] ^ a) |
        (slots[at + 2] ^ b) |
        (slots[at + 3] ^ c) |
        (slots[at + 4] ^ d);
      // Words and tags have 31 bits, so any difference makes this -1, without a branch.
      const miss = (0 - difference) >> 31;
      const entry = slots[at + 5] & ~miss;
      missed |= bit & miss;
      hits = (hits + 1 + miss) | 0;
      // To avoid a branch, always write the entry, but advance only if it has effects.
      const end = ends[n];
      found[end] = entry;
      found[end + 1] = entry + effectsAt;
      ends[n] = end + (((0 - entry) >> 31) & 2);
      // Prefetch the entry for the next stage, so that the cache misses overlap.
      ahead ^= effects[entry];
    }
    readAhead[0] = ahead;
    group.lookups += hits;
    return missed;
  }

  function keep(ordinal: number, base: number, entry: number): void {
    const { parentValues } = batch;
    const { slots } = own;
    const tag = tags[ordinal];
    const first = KEY_WORDS * ordinal;
    const a = parentValues[base + words[first]] & masks[first];
    const b = parentValues[base + words[first + 1]] & masks[first + 1];
    const c = parentValues[base + words[first + 2]] & masks[first + 2];
    const d = parentValues[base + words[first + 3]] & masks[first + 3];
    const at = slotOf(tag, a, b, c, d);
    slots[at] = tag;
    slots[at + 1] = a;
    slots[at + 2] = b;
    slots[at + 3] = c;
    slots[at + 4] = d;
    slots[at + 5] = entry;
  }

  return { refresh, isCached: (ordinal) => tags[ordinal] !== 0, takeRecent, keep };
}

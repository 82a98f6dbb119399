/**
 * A worker's cache in front of the shared entries, keyed by the bits of a state that a group reads. States that are stored
 * next to each other have most parts in common, so most look-ups end here, without ids of parts, views or the index.
 *
 * Entries, groups and the layout change only at barriers. Each group gets a new tag there, and so finds no older slot.
 */
import type { ActionGroup } from "../transitions/action-groups.ts";
import { fixedWords, type OpenBatch } from "./batch.ts";

const SLOT_BITS = 12;

/** A group that reads more words of a state is not cached. */
const KEY_WORDS = 3;

/** A slot holds the tag of a group, the three words of a key, and the entry; 0 for one that does nothing. */
const SLOT_WORDS = 5;

export interface RecentEntries {
  /** Called after a barrier, when the batch has the layout. */
  readonly refresh: (groups: readonly ActionGroup[]) => void;
  readonly isCached: (ordinal: number) => boolean;
  /** For each of the first `count` states, whose words begin at `bases`: writes a group's entry, or -1 if it is not here. */
  readonly find: (ordinal: number, count: number) => void;
  /** Keeps the entry of a group for the state whose words begin at `base`. */
  readonly keep: (ordinal: number, base: number, entry: number) => void;
}

export function createRecentEntries(
  batch: OpenBatch,
  groupsMax: number,
  asked: { readonly bases: Int32Array; readonly entries: Int32Array },
): RecentEntries {
  const own = { slots: fixedWords(SLOT_WORDS << SLOT_BITS) };
  /** By group: its tag, or 0 if it is not cached; the words of a state that it reads, and the bits that it reads of them. */
  const tags = fixedWords(groupsMax);
  const words = fixedWords(KEY_WORDS * groupsMax);
  const masks = fixedWords(KEY_WORDS * groupsMax);
  let described: readonly ActionGroup[] = [];
  let lastTag = 0;

  function refresh(groups: readonly ActionGroup[]): void {
    // A new layout comes with new groups.
    if (groups !== described) for (const group of groups) tags[group.ordinal] = Number(describe(group));
    described = groups;
    if (lastTag > 2 ** 30) {
      own.slots.fill(0);
      lastTag = 0;
    }
    for (let ordinal = 0; ordinal < groups.length; ordinal++)
      if (tags[ordinal] !== 0) tags[ordinal] = ++lastTag;
  }

  /** Notes the bits that a group reads; false if they are in too many words. */
  function describe({ ordinal, key }: ActionGroup): boolean {
    const { wordOf, shiftOf, maskOf } = batch;
    const read = new Map<number, number>();
    for (const place of key) {
      // The head of a channel follows from the whole channel.
      const at = place % wordOf.length;
      if (maskOf[at] !== 0) read.set(wordOf[at], (read.get(wordOf[at]) ?? 0) | (maskOf[at] << shiftOf[at]));
    }
    const pairs = [...read];
    for (let n = 0; n < KEY_WORDS; n++)
      [words[KEY_WORDS * ordinal + n], masks[KEY_WORDS * ordinal + n]] = pairs[n] ?? [0, 0];
    return read.size <= KEY_WORDS;
  }

  function slotOf(tag: number, a: number, b: number, c: number): number {
    const mixed = (Math.imul(a, 0x85ebca6b) + Math.imul(b, 0xc2b2ae35) + Math.imul(c, 0x2c1b3c6d) + tag) | 0;
    return (Math.imul(mixed ^ (mixed >>> 16), 0x9e3779b1) >>> (32 - SLOT_BITS)) * SLOT_WORDS;
  }

  function find(ordinal: number, count: number): void {
    const { parentValues } = batch;
    const { bases, entries } = asked;
    const { slots } = own;
    const tag = tags[ordinal];
    const first = KEY_WORDS * ordinal;
    const wordA = words[first];
    const wordB = words[first + 1];
    const wordC = words[first + 2];
    const maskA = masks[first];
    const maskB = masks[first + 1];
    const maskC = masks[first + 2];
    for (let n = 0; n < count; n++) {
      const base = bases[n];
      const a = parentValues[base + wordA] & maskA;
      const b = parentValues[base + wordB] & maskB;
      const c = parentValues[base + wordC] & maskC;
      const at = slotOf(tag, a, b, c);
      const difference = (slots[at] ^ tag) | (slots[at + 1] ^ a) | (slots[at + 2] ^ b) | (slots[at + 3] ^ c);
      // Words and tags have 31 bits, so any difference makes this -1, without a branch.
      entries[n] = slots[at + 4] | ((0 - difference) >> 31);
    }
  }

  function keep(ordinal: number, base: number, entry: number): void {
    const { parentValues } = batch;
    const { slots } = own;
    const tag = tags[ordinal];
    const first = KEY_WORDS * ordinal;
    const a = parentValues[base + words[first]] & masks[first];
    const b = parentValues[base + words[first + 1]] & masks[first + 1];
    const c = parentValues[base + words[first + 2]] & masks[first + 2];
    const at = slotOf(tag, a, b, c);
    slots[at] = tag;
    slots[at + 1] = a;
    slots[at + 2] = b;
    slots[at + 3] = c;
    slots[at + 4] = entry;
  }

  return { refresh, isCached: (ordinal) => tags[ordinal] !== 0, find, keep };
}

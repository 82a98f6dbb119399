/**
 * A worker's first-level cache of property results. Properties are cached in groups. The key is taken from the words of
 * a packed state or step, so no state is unpacked. A hit means that all of the group's properties hold.
 *
 * It is a closure, so that V8 compiles its arrays as constants; see engine/loop/loop.ts.
 */
import { type Batch, fixedWords } from "../../engine/loop/batch.ts";
import type { CheckGroup } from "../../engine/properties/check-groups.ts";
import type { StateTable } from "../../engine/state-table.ts";
import { type ProjectedParts, UNPROJECTED } from "./projected-parts.ts";

const SLOT_BITS = 16;

/** A cache slot holds a group's tag and this many words of a key. */
const KEY_WORDS = 3;
const SLOT_WORDS = 1 + KEY_WORDS;

/** Describes one word of a key: bits of a packed state, and the column of ProjectedParts to apply to them. */
type Source = readonly [word: number, shift: number, mask: number, column: number];
const NO_SOURCE: Source = [0, 0, 0, UNPROJECTED];

/** A group's recipe: its tag (NOT_CACHED if its key is too long), 1 if the first Source is in the parent, and three Sources. */
const RECIPE_WORDS = 14;
const NOT_CACHED = -1;

/** The room in `asked`, in pairs. */
export const ASKED_MAX = 256;

export interface RecentAnswers {
  /** Gives a number to a group, under the current bit layout. Forgets the answers that this number had. */
  readonly describe: (number: number, group: CheckGroup, isOfSteps: boolean) => void;
  /** Pairs (number of a group, successor). The caller fills it for `keepUnknown`. */
  readonly asked: Int32Array;
  /**
   * Of the first `count` pairs in `asked`, removes those whose group is known to hold for the successor, or for the step
   * to it. Counts the rest.
   */
  readonly keepUnknown: (count: number) => number;
  /** Caches that a group holds for successor `k`. */
  readonly confirm: (number: number, k: number) => void;
}

export function createRecentAnswers(
  batch: Batch,
  table: StateTable,
  projected: ProjectedParts,
  groupsMax: number,
): RecentAnswers {
  const own = {
    slots: fixedWords(SLOT_WORDS << SLOT_BITS),
    asked: fixedWords(2 * ASKED_MAX),
    /** By asked pair: the content that its cache slot has on a hit, and the offset of that slot. */
    keys: fixedWords(SLOT_WORDS * ASKED_MAX),
    places: fixedWords(ASKED_MAX + 1),
    recipes: fixedWords(RECIPE_WORDS * groupsMax),
  };
  const { project, columnOf } = projected;
  let lastTag = 0;

  function sourcesOf({ slots, projections }: CheckGroup): Source[] {
    const { wordOf, shiftOf, maskOf } = table;
    const whole = slots.filter((_, n) => projections[n].positions === null);
    const sources = table.bitsOf(whole).map(([word, mask]): Source => [word, 0, mask, UNPROJECTED]);
    for (const [n, at] of slots.entries())
      if (projections[n].positions !== null)
        sources.push([wordOf[at], shiftOf[at], maskOf[at], columnOf(projections[n])]);
    return sources;
  }

  /** A step has room for one Source. Slots that share a word fit into it if their unread fields are included. */
  function stepSourcesOf(group: CheckGroup): Source[] {
    const sources =
      group.slots.length === 1
        ? sourcesOf(group)
        : table.bitsOf(group.slots).map(([word, mask]): Source => [word, 0, mask, UNPROJECTED]);
    return [...sources, ...sources];
  }

  function describe(number: number, group: CheckGroup, isOfSteps: boolean): void {
    const sources = isOfSteps ? stepSourcesOf(group) : sourcesOf(group);
    const tag = sources.length > KEY_WORDS ? NOT_CACHED : ++lastTag;
    const padded = Array.from({ length: KEY_WORDS }, (_, n) =>
      tag === NOT_CACHED ? NO_SOURCE : (sources[n] ?? NO_SOURCE),
    );
    own.recipes.set([tag, Number(isOfSteps), ...padded.flat()], number * RECIPE_WORDS);
  }

  /** Writes key `n`, and returns the offset of its cache slot. */
  function makeKey(number: number, k: number, n: number): number {
    const { words, parentValues, parentOf } = batch;
    const { keys, recipes } = own;
    const r = Math.imul(number, RECIPE_WORDS);
    const tag = recipes[r];
    const base = Math.imul(k, table.wordCount);
    const first =
      recipes[r + 1] === 1
        ? parentValues[Math.imul(parentOf[k], table.valueCount) + recipes[r + 2]]
        : words[base + recipes[r + 2]];
    const a = project(recipes[r + 5], (first >> recipes[r + 3]) & recipes[r + 4]);
    const b = project(recipes[r + 9], (words[base + recipes[r + 6]] >> recipes[r + 7]) & recipes[r + 8]);
    const c = project(recipes[r + 13], (words[base + recipes[r + 10]] >> recipes[r + 11]) & recipes[r + 12]);
    const mixed = (Math.imul(a, 0x85ebca6b) + Math.imul(b, 0xc2b2ae35) + Math.imul(c, 0x2c1b3c6d) + tag) | 0;
    keys[n * SLOT_WORDS] = tag;
    keys[n * SLOT_WORDS + 1] = a;
    keys[n * SLOT_WORDS + 2] = b;
    keys[n * SLOT_WORDS + 3] = c;
    return (Math.imul(mixed ^ (mixed >>> 16), 0x9e3779b1) >>> (32 - SLOT_BITS)) * SLOT_WORDS;
  }

  function keepUnknown(count: number): number {
    const { asked, keys, places, slots } = own;
    for (let n = 0; n < count; n++) places[n] = makeKey(asked[2 * n], asked[2 * n + 1], n);
    // Reading all slots first lets their cache misses overlap. Storing the result keeps V8 from dropping the reads.
    let ahead = 0;
    for (let n = 0; n < count; n++) ahead ^= slots[places[n]];
    places[count] = ahead;
    let left = 0;
    for (let n = 0; n < count; n++) {
      const at = places[n];
      const key = n * SLOT_WORDS;
      const difference =
        (slots[at] ^ keys[key]) |
        (slots[at + 1] ^ keys[key + 1]) |
        (slots[at + 2] ^ keys[key + 2]) |
        (slots[at + 3] ^ keys[key + 3]);
      if (difference === 0) continue;
      asked[2 * left] = asked[2 * n];
      asked[2 * left + 1] = asked[2 * n + 1];
      left++;
    }
    return left;
  }

  function confirm(number: number, k: number): void {
    const { keys, slots } = own;
    const at = makeKey(number, k, 0);
    if (keys[0] !== NOT_CACHED) for (let w = 0; w < SLOT_WORDS; w++) slots[at + w] = keys[w];
  }

  return { describe, asked: own.asked, keepUnknown, confirm };
}

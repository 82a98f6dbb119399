/**
 * The layout of a state vector: which bits of which 31-bit word hold the part id of each slot.
 *
 * Each state variable has a bit width. The slots of one node are adjacent, in one word if they fit. So states that
 * differ only in other nodes have these words in common, and the state table stores them once.
 *
 * A network's links have width 0 until they carry a message. Links from a node to itself have their own width, as most
 * protocols never use them. When ids outgrow a width, a new layout is made at a barrier and all states are re-encoded.
 * The layout depends only on the widths, so each worker computes it.
 */
import type { Model } from "../spec/model/model.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";

const WORD_BITS = 31;

/** The initial bit width of a state variable. */
const FIRST_BITS = 6;

export interface VectorLayout {
  readonly wordCount: number;
  /** By slot: the word that holds its part id, and the shift and mask within that word. */
  readonly wordOf: Int32Array;
  readonly shiftOf: Int32Array;
  readonly maskOf: Int32Array;
}

/** Returns the index of a slot's width in `bits`. A network has two widths: for self-links and for other links. */
export function bitsAt(variable: StateVariable, slot: number): number {
  if (variable.rules === null) return 2 * variable.ordinal;
  const [from, to] = variable.ownersAt(slot);
  return 2 * variable.ordinal + (from === to ? 0 : 1);
}

/** Returns the number of bit widths: two for each state variable. */
export function bitsCount(model: Model): number {
  return 2 * model.variables.length;
}

export function initialBits(model: Model): number[] {
  return model.variables.flatMap((variable) => {
    if (variable.rules !== null) return [0, 0];
    // Start with narrow slots, because a TLA+ model has many slots and most of them take few values.
    if (model.frontEnd !== null) return [2, 0];
    return [isSmallBudget(variable) ? Math.ceil(Math.log2(Math.max(2, variable.limit + 1))) : FIRST_BITS, 0];
  });
}

/** All values of a budget are known in advance, so a small budget never outgrows its initial width. */
function isSmallBudget({ role, limit }: StateVariable): boolean {
  return role === "budget" && limit < 2 ** FIRST_BITS;
}

/** A bit width is too narrow when more than this share of its ids is in use. */
const FULL = 0.9;

/** In a new layout, a TLA+ variable with more than FEW values gets room for ROOM_TO_GROW times as many. */
const ROOM_TO_GROW = 4;
const FEW = 16;

/** A variable gets at most this many spare bits. It gets a spare bit only if the state then needs no extra word. */
const SPARE_MAX = 3;

/**
 * Recomputes `bits` if any variable's ids have outgrown their width, and returns whether it did. Each variable first
 * gets the bits that it needs. Bits left over in the words go to the variables with the most distinct values.
 */
export function growBits(
  model: Model,
  bits: Int32Array,
  used: Int32Array,
  counts: (kind: number) => number,
): boolean {
  const before = bits.slice();
  const countAt = (at: number): number => (used[at] === 0 ? 0 : counts(at >>> 1));
  const isKnown = (at: number): boolean => isSmallBudget(model.variables[at >>> 1]);
  const isNarrow = (at: number): boolean =>
    (used[at] !== 0 && before[at] === 0) || countAt(at) > 2 ** before[at] * FULL;
  if (!bits.some((_, at) => isNarrow(at) && before[at] < WORD_BITS)) return false;
  // A TLA+ model has many variables that grow. Room to grow spares it several new layouts in each level.
  const room = model.frontEnd === null ? 1 : ROOM_TO_GROW;
  // Start again from the minimum widths, because one variable's spare bits may now be needed by another.
  for (let at = 0; at < bits.length; at++) {
    const needed = Math.max(used[at] === 0 ? 0 : 1, bitsNeeded(countAt(at) * (countAt(at) > FEW ? room : 1)));
    bits[at] = isKnown(at)
      ? Math.max(needed, before[at])
      : isNarrow(at)
        ? Math.max(needed, before[at] + 1)
        : needed;
  }
  const { wordCount } = layoutFor(model, bits);
  // A split variable grows in its buckets, and what remains of it mostly keeps its one value.
  const split = new Set(model.variables.map(({ partOf }) => partOf));
  const isEmptied = (at: number): boolean => split.has(model.variables[at >>> 1]) && countAt(at) === 1;
  const weightAt = (at: number): number => countAt(at) * (model.variables[at >>> 1].isBucket ? 2 : 1);
  const byCount = [...bits.keys()]
    .filter((at) => used[at] !== 0 && !isKnown(at) && !isEmptied(at))
    .sort((a, b) => weightAt(b) - weightAt(a));
  for (let spare = 0; spare < SPARE_MAX; spare++)
    for (const at of byCount) {
      if (bits[at] >= WORD_BITS) continue;
      bits[at]++;
      if (layoutFor(model, bits).wordCount > wordCount) bits[at]--;
    }
  return true;
}

function bitsNeeded(count: number): number {
  let bits = 0;
  while (count > 2 ** bits * FULL && bits < WORD_BITS) bits++;
  return bits;
}

export function layoutFor(model: Model, bits: Int32Array): VectorLayout {
  const wordOf = new Int32Array(model.slotCount);
  const shiftOf = new Int32Array(model.slotCount);
  const maskOf = new Int32Array(model.slotCount);
  const used: number[] = [];
  const widths = new Int32Array(model.slotCount);
  for (const variable of model.variables)
    for (let at = variable.firstSlot; at < variable.firstSlot + variable.slotCount; at++)
      widths[at] = bits[bitsAt(variable, at)];
  const place = (unit: readonly number[], firstWord = 0): void => {
    const size = unit.reduce((sum, slot) => sum + widths[slot], 0);
    if (size > WORD_BITS) {
      // These slots need several words. Start a new word, so that changes of other nodes do not affect these words.
      const own = used.length;
      for (const slot of unit) place([slot], own);
      return;
    }
    let word = used.findIndex((taken, at) => at >= firstWord && taken + size <= WORD_BITS);
    if (word < 0) word = used.push(0) - 1;
    for (const slot of unit) {
      wordOf[slot] = word;
      shiftOf[slot] = used[word];
      maskOf[slot] = 2 ** widths[slot] - 1;
      used[word] += widths[slot];
    }
  };
  const units = unitsOf(model);
  for (const unit of units) place(unit);
  if (units.every((unit) => unit.every((slot) => wordOf[slot] === wordOf[unit[0]]))) balance(wordOf, used);
  return { wordCount: Math.max(2, used.length), wordOf, shiftOf, maskOf };
}

/**
 * With 5, 9, 17... words, the state table pairs the last word with all the others. If that word has few values, nearly
 * every state needs an inner pair of its own. So it changes places with the word before it, if that uses more bits.
 */
function balance(wordOf: Int32Array, used: readonly number[]): void {
  const last = used.length - 1;
  if (last < 4 || (last & (last - 1)) !== 0 || used[last] >= used[last - 1]) return;
  for (const [slot, word] of wordOf.entries())
    if (word >= last - 1) wordOf[slot] = word === last ? last - 1 : last;
}

/**
 * Returns a function that unpacks the words of a state into part ids. It reuses its result array and unpacks only the
 * words that differ from the previous call, because consecutive states share most of their words.
 */
export function unpackerOf({
  wordCount,
  wordOf,
  shiftOf,
  maskOf,
}: VectorLayout): (words: Int32Array) => Int32Array {
  const slotsIn = Array.from({ length: wordCount }, (): number[] => []);
  for (const [slot, word] of wordOf.entries()) slotsIn[word].push(slot);
  const last = new Int32Array(wordCount);
  const ids = new Int32Array(wordOf.length);
  return (words) => {
    for (let word = 0; word < wordCount; word++) {
      const bits = words[word];
      if (bits === last[word]) continue;
      last[word] = bits;
      for (const slot of slotsIn[word]) ids[slot] = (bits >>> shiftOf[slot]) & maskOf[slot];
    }
    return ids;
  };
}

/** Serializes a layout: the word count of a state, then the word, shift and mask of each slot. */
export function placesOf({ wordCount, wordOf, shiftOf, maskOf }: VectorLayout): number[] {
  return [wordCount, ...Array.from(wordOf, (word, at) => [word, shiftOf[at], maskOf[at]]).flat()];
}

export function placesWords(slotCount: number): number {
  return 1 + 3 * slotCount;
}

/** The inverse of `placesOf`. */
export function layoutIn([wordCount, ...places]: readonly number[]): VectorLayout {
  const column = (at: number): Int32Array => Int32Array.from(places.filter((_, n) => n % 3 === at));
  return { wordCount: wordCount, wordOf: column(0), shiftOf: column(1), maskOf: column(2) };
}

/** Returns the groups of slots to place together: the slots of each node, then the global slots. */
function unitsOf(model: Model): number[][] {
  const byOwner = new Map<string, number[]>();
  const global: number[] = [];
  for (const variable of model.variables)
    for (let n = 0; n < variable.slotCount; n++) {
      const slot = variable.firstSlot + n;
      if (variable.owners.length === 0) {
        global.push(slot);
        continue;
      }
      const owners = variable.ownersAt(slot);
      const last = owners.length - 1;
      const key = `${variable.owners[last].ordinal}:${owners[last]}`;
      const unit = byOwner.get(key);
      if (unit === undefined) byOwner.set(key, [slot]);
      else unit.push(slot);
    }
  return [...byOwner.values(), global];
}

/**
 * The layout of a state: which bits of which word hold the id of the part at each location.
 *
 * A state is a vector of words of 31 bits. Every part kind has a number of bits for its ids; the parts of
 * one node stand next to each other, in one word if they fit, because states that differ in other nodes
 * then share pairs of words. Links of a network have none while no message has been on them; those from nodes to
 * themselves are told apart from the others, as most protocols never use them. When a kind outgrows its bits, a new
 * layout is made at a barrier and the stored states are encoded anew. The layout follows from the bits alone, so workers
 * compute it themselves.
 */
import type { Model } from "../spec/model/model.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";

const WORD_BITS = 31;

/** Bits that a part kind begins with. */
const FIRST_BITS = 6;

export interface Layout {
  readonly wordCount: number;
  /** By location. */
  readonly wordOf: Int32Array;
  readonly shiftOf: Int32Array;
  readonly maskOf: Int32Array;
}

/** Where the bits of a kind stand: those of a network's links between different nodes, and of all else. */
export function bitsAt(variable: StateVariable, slot: number): number {
  if (variable.rules === null) return 2 * variable.ordinal;
  const [from, to] = variable.ownersAt(slot);
  return 2 * variable.ordinal + (from === to ? 0 : 1);
}

/** How many numbers of bits there are: two for each kind. */
export function bitsCount(model: Model): number {
  return 2 * model.variables.length;
}

/** Bits to begin with. */
export function initialBits(model: Model): number[] {
  return model.variables.flatMap((variable) => {
    if (variable.rules !== null) return [0, 0];
    // A model of TLA+ has many parts, most of them with few values.
    if (model.frontEnd !== null) return [2, 0];
    return [isSmallBudget(variable) ? Math.ceil(Math.log2(Math.max(2, variable.limit + 1))) : FIRST_BITS, 0];
  });
}

/** Of a budget all values are known: a small one needs no more bits than it begins with. */
function isSmallBudget({ role, limit }: StateVariable): boolean {
  return role === "budget" && limit < 2 ** FIRST_BITS;
}

/** A kind is too narrow when more than this share of its ids is in use. */
const FULL = 0.9;

/** Spare bits that a kind is given when they do not cost a word. */
const SPARE_MAX = 3;

/**
 * Bits for the next layout, into `bits`: as few as each kind needs, at least as many as before, and then spare
 * ones for the kinds with most parts as long as the states do not get longer by it. `used` says which numbers of bits
 * are needed at all. False if nothing changed.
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
  // Spare bits given earlier may be in the way now: begin again from what is needed.
  for (let at = 0; at < bits.length; at++) {
    const needed = Math.max(used[at] === 0 ? 0 : 1, bitsNeeded(countAt(at)));
    bits[at] = isKnown(at)
      ? Math.max(needed, before[at])
      : isNarrow(at)
        ? Math.max(needed, before[at] + 1)
        : needed;
  }
  const { wordCount } = layoutFor(model, bits);
  const byCount = [...bits.keys()]
    .filter((at) => used[at] !== 0 && !isKnown(at))
    .sort((a, b) => countAt(b) - countAt(a));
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

export function layoutFor(model: Model, bits: Int32Array): Layout {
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
      // Words of its own, so that states that differ in other nodes share them.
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
  for (const unit of unitsOf(model)) place(unit);
  return { wordCount: Math.max(2, used.length), wordOf, shiftOf, maskOf };
}

/** A layout as words: how many words a state has, and for each location its word, its first bit there, and its mask. */
export function placesOf({ wordCount, wordOf, shiftOf, maskOf }: Layout): number[] {
  return [wordCount, ...Array.from(wordOf, (word, at) => [word, shiftOf[at], maskOf[at]]).flat()];
}

export function placesWords(slotCount: number): number {
  return 1 + 3 * slotCount;
}

/** The layout that `placesOf` gave. */
export function layoutIn([wordCount, ...places]: readonly number[]): Layout {
  const column = (at: number): Int32Array => Int32Array.from(places.filter((_, n) => n % 3 === at));
  return { wordCount: wordCount, wordOf: column(0), shiftOf: column(1), maskOf: column(2) };
}

/** Locations that belong together: what one node owns, then the global parts. */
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

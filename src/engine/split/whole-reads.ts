/**
 * Counts each function's evaluations that read a whole split collection. Such an evaluation is repeated for every new
 * value of the collection, so the report names functions with high counts. No verdict depends on the counts.
 */
import type { Model } from "../../spec/model/model.ts";
import type { Read } from "../evaluation/observe.ts";
import type { PartStore } from "../parts/part-store.ts";

/** Each spec function has two words: its count, and the ordinal of the bucket variable in its latest whole read. */
const WORDS = 2;

/** A spec function that often reads all members of a split collection. */
export interface WholeReader {
  readonly name: string;
  readonly variable: string;
}

export interface WholeReads {
  note(of: number, reads: readonly Read[]): void;
  /** Returns the functions with at least `evaluationsMin` whole reads. Functions that share a name are listed once. */
  readers(evaluationsMin: number): WholeReader[];
}

export function wholeReadWords(functionCount: number): number {
  return WORDS * functionCount;
}

/** `names`: the names of the functions, by number. All workers share `words`. */
export function wholeReadCounts(
  model: Model,
  parts: PartStore,
  names: readonly string[],
  words: Int32Array,
): WholeReads {
  return { note, readers };

  function note(of: number, reads: readonly Read[]): void {
    const read = reads.find(({ slot, field }) => field === null && parts.isBucket(parts.kindAt[slot]));
    if (read === undefined) return;
    // All workers add to this counter. It is read only after the search has ended.
    Atomics.add(words, WORDS * of, 1);
    words[WORDS * of + 1] = parts.kindAt[read.slot];
  }

  function readers(evaluationsMin: number): WholeReader[] {
    const found = new Map<string, WholeReader>();
    names.forEach((name, of) => {
      if (words[WORDS * of] >= evaluationsMin)
        found.set(name, { name, variable: model.variables[words[WORDS * of + 1]].name });
    });
    return [...found.values()];
  }
}

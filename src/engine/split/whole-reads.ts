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

export class WholeReads {
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #names: readonly string[];
  readonly #words: Int32Array;

  static tableWords(functionCount: number): number {
    return WORDS * functionCount;
  }

  /** `names`: the names of the functions, by number. All workers share `words`. */
  constructor(model: Model, parts: PartStore, names: readonly string[], words: Int32Array) {
    this.#model = model;
    this.#parts = parts;
    this.#names = names;
    this.#words = words;
  }

  note(of: number, reads: readonly Read[]): void {
    const parts = this.#parts;
    const read = reads.find(({ slot, field }) => field === null && parts.isBucket(parts.kindAt[slot]));
    if (read === undefined) return;
    // All workers add to this counter. It is read only after the search has ended.
    Atomics.add(this.#words, WORDS * of, 1);
    this.#words[WORDS * of + 1] = parts.kindAt[read.slot];
  }

  /** Returns the functions with at least `evaluationsMin` whole reads. Functions that share a name are listed once. */
  readers(evaluationsMin: number): WholeReader[] {
    const found = new Map<string, WholeReader>();
    this.#names.forEach((name, of) => {
      if (this.#words[WORDS * of] >= evaluationsMin)
        found.set(name, { name, variable: this.#model.variables[this.#words[WORDS * of + 1]].name });
    });
    return [...found.values()];
  }
}

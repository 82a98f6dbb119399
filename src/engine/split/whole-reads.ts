/**
 * Counts the runs of each function that go through all members of a split collection. Such a run is made again for each new
 * value of the collection, so the report names the function if they are many. No verdict depends on the counts.
 */
import type { Model } from "../../spec/model/model.ts";
import type { Read } from "../evaluation/observe.ts";
import type { PartStore } from "../parts/part-store.ts";

/** Words for each function: the number of these runs, and the kind of the bucket that the last of them read first. */
const WORDS = 2;

/** A function that often goes through all members of a variable. */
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

  /** `names`: of the functions, by their numbers. All workers share `words`. */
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
    // Pairs with the same addition in other workers. The words are read when the search is over.
    Atomics.add(this.#words, WORDS * of, 1);
    this.#words[WORDS * of + 1] = parts.kindAt[read.slot];
  }

  /** Returns the functions with at least so many of these runs. A property and its premise have one name. */
  readers(evaluationsMin: number): WholeReader[] {
    const found = new Map<string, WholeReader>();
    this.#names.forEach((name, of) => {
      if (this.#words[WORDS * of] >= evaluationsMin)
        found.set(name, { name, variable: this.#model.variables[this.#words[WORDS * of + 1]].name });
    });
    return [...found.values()];
  }
}

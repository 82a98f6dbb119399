/**
 * The queue and the visited set of a small breadth-first search in one thread. The caller adds the initial states,
 * iterates, and adds the successors of each state inside the loop. The search of a check has its own tables.
 */
export class BreadthFirstQueue<State> {
  readonly #indexes = new Map<string, number>();
  #nextLevel: State[] = [];

  /** The number of distinct states that were added. */
  get size(): number {
    return this.#indexes.size;
  }

  has(key: string): boolean {
    return this.#indexes.has(key);
  }

  /** Queues a state unless its key is known. Returns the index of the key: keys are numbered from 0 as they are added. */
  add(key: string, state: State): number {
    const known = this.#indexes.get(key);
    if (known !== undefined) return known;
    const index = this.#indexes.size;
    this.#indexes.set(key, index);
    this.#nextLevel.push(state);
    return index;
  }

  /** Yields the states in the order of their indexes. Iterate only once: the states of a finished level are freed. */
  *[Symbol.iterator](): Generator<{ readonly state: State; readonly index: number; readonly depth: number }> {
    let index = 0;
    for (let depth = 0; this.#nextLevel.length > 0; depth++) {
      const level = this.#nextLevel;
      this.#nextLevel = [];
      for (const state of level) yield { state, index: index++, depth };
    }
  }
}

/**
 * Memoizes a function of a state by the parts that it reads. One thread owns the cache, and no audit tests its calls. So
 * it suits evaluations outside the searched model, which must leave no record in the shared decision trees.
 */
import type { PartAt } from "./observe.ts";

/** The function reads `slot` next. `next` has a node for each part that it has found there. */
interface Read<T> {
  readonly slot: number;
  readonly next: Map<number, Node<T>>;
}

type Node<T> = Read<T> | { readonly result: T };

/** The key of the first node. */
const START = 0;

/** Reads one form of states. Two parts in a slot have the same id only if they are equal. */
export interface StateReader<State> {
  idAt(state: State, slot: number): number;
  partAt(state: State, slot: number): unknown;
}

export class ReadCache<State, T> {
  readonly #first = new Map<number, Node<T>>();
  readonly #reader: StateReader<State>;
  readonly #compute: (partAt: PartAt) => T;

  constructor(reader: StateReader<State>, compute: (partAt: PartAt) => T) {
    this.#reader = reader;
    this.#compute = compute;
  }

  resultIn(state: State): T {
    let node = this.#first.get(START);
    while (node !== undefined && "slot" in node) node = node.next.get(this.#reader.idAt(state, node.slot));
    return node === undefined ? this.#computed(state) : node.result;
  }

  #computed(state: State): T {
    const slots = new Set<number>();
    const result = this.#compute((slot) => {
      slots.add(slot);
      return this.#reader.partAt(state, slot);
    });
    let [nodes, key] = [this.#first, START];
    for (const slot of slots) {
      const read = nodes.getOrInsertComputed(key, () => ({ slot, next: new Map() }));
      // A comparison of values can make an evaluation repeat itself with other reads. Such a result is not stored.
      if (!("slot" in read) || read.slot !== slot) return result;
      [nodes, key] = [read.next, this.#reader.idAt(state, slot)];
    }
    nodes.getOrInsert(key, { result });
    return result;
  }
}

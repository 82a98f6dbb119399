/**
 * A single-worker engine that holds a few states of a level at a time. It reads and writes states as values, since ids
 * differ between processes. Between tasks it keeps its interned values and its caches of transitions and checks.
 */
import { Engine } from "../engine/engine.ts";
import { SpecErrors } from "../engine/evaluation/spec-errors.ts";
import { growBits } from "../engine/layout.ts";
import { CapacityError } from "../engine/parts/capacity-error.ts";
import { Findings } from "../engine/properties/findings.ts";
import { CONTROL, type SharedMemory } from "../engine/store/memory.ts";
import type { SearchOptions } from "../search/options.ts";
import { reserve } from "../search/reserve.ts";
import { memoryNeeds } from "../search/worker.ts";
import type { Model } from "../spec/model/model.ts";
import { Exchange, type PartitionBlock } from "./blocks/exchange.ts";

const SLOTS_FIRST = 2 ** 14;

/** `stored` collects at most this many words of state vectors before it yields them. */
const COLLECTED_WORDS = 2 ** 24;

export function reserveTables(model: Model, bytesMax: number): SharedMemory {
  return reserve(bytesMax, 1, { ...memoryNeeds(model), nodeWords: 0 });
}

/** Describes the slots of a state and the actions. Processes can exchange states only if their descriptions agree. */
export function layoutOf({ variables, actions }: Model): string {
  return JSON.stringify([variables.map(({ name, slotCount }) => [name, slotCount]), actions.length]);
}

export class LevelTables {
  readonly engine: Engine;
  readonly specErrors: SpecErrors;
  #exchange: Exchange;

  constructor(model: Model, options: SearchOptions, memory: SharedMemory) {
    this.engine = new Engine(model, memory, { ...options, symmetry: options.plan.symmetry, workers: 1 }, 0);
    const { parts } = this.engine;
    this.specErrors = new SpecErrors(memory.control);
    this.engine.noteSpecErrors(this.specErrors);
    this.#exchange = new Exchange(parts);
    this.engine.begin(SLOTS_FIRST);
    this.engine.refresh();
  }

  /** Decodes a block into concatenated state vectors. Each slot holds the id that this process uses for the value. */
  read(block: Uint8Array): Int32Array {
    if (this.#exchange.isFull) this.#exchange = new Exchange(this.engine.parts);
    return this.#exchange.read(block);
  }

  /** Removes all states. Widens the bit layout of a state if the part ids no longer fit in it. */
  empty(): void {
    const { model, memory, parts, transitions, space } = this.engine;
    const { roots, inner } = space.table;
    const { control } = memory;
    roots.clear();
    inner.clear();
    if (this.mustWiden) {
      control[CONTROL.layoutOverflow] = 0;
      if (growBits(model, transitions.bits, transitions.bitsUsed, (kind) => parts.countOf(kind))) {
        control[CONTROL.layoutVersion]++;
        transitions.entries.reset();
      }
    }
    this.engine.refresh();
  }

  get mustWiden(): boolean {
    return this.engine.memory.control[CONTROL.layoutOverflow] === 1;
  }

  /** Replaces the stored states by `vectors`, in order and without duplicates. Retries if the bit layout must widen. */
  replaceAll(vectors: readonly Int32Array[]): void {
    do this.empty();
    while (!vectors.every((states) => this.insertAll(states)));
  }

  /** The findings in the engine's tables; see `Counted.notes`. */
  get notes(): Int32Array {
    const { model, memory, findingsAt } = this.engine;
    return memory.tables.subarray(findingsAt, findingsAt + Findings.tableWords(model));
  }

  /** Stores state vectors, which must be canonical under symmetry. Returns false if the bit layout is too narrow. */
  insertAll(states: Int32Array): boolean {
    const { table, from } = this.engine.space;
    const { roots, inner } = table;
    const ids = new Int32Array(from.length);
    for (let at = 0; at < states.length; at += ids.length) {
      for (let slot = 0; slot < ids.length; slot++) ids[slot] = states[at + slot];
      if (table.insert(ids) < 0) {
        if (roots.full || inner.full) throw new CapacityError("states");
        return false;
      }
      if (roots.wantsGrowth || inner.wantsGrowth) this.#grow();
    }
    return true;
  }

  #grow(): void {
    const { roots, inner } = this.engine.space.table;
    for (const table of [roots, inner]) {
      table.release();
      if (!table.grow(Math.ceil(table.idCount * 0.05))) throw new CapacityError("states");
      table.refresh();
    }
  }

  /** Grows the tables that need resizing. Call it between two batches, while no ids are held. */
  makeRoom(): void {
    const { memory, parts, tree, transitions } = this.engine;
    memory.control[CONTROL.pause] = 0;
    parts.makeRoom();
    tree.makeRoom();
    transitions.makeRoom();
    transitions.regroup();
    if (parts.full) throw new CapacityError("values");
    this.#grow();
    this.engine.refresh();
  }

  forgetOutdated(): void {
    this.engine.forgetOutdated();
    this.engine.refresh();
  }

  /** Yields the stored states from index `first` on, in blocks of one partition each. */
  *stored(first: number, partitions: number): Iterable<PartitionBlock> {
    const { table, from } = this.engine.space;
    const countMax = Math.ceil(COLLECTED_WORDS / from.length);
    for (let start = first; start < table.roots.idCount; start += countMax) {
      this.#collect(start, Math.min(start + countMax, table.roots.idCount), partitions);
      yield* this.#exchange.finish();
    }
  }

  /** Returns a block of one or more stored states, in the given order. */
  blockOf(states: readonly number[]): Uint8Array {
    for (const state of states) this.#collect(state, state + 1, 1);
    const [{ block }] = this.#exchange.finish();
    return block;
  }

  #collect(first: number, end: number, partitions: number): void {
    const { table, from } = this.engine.space;
    const values = new Int32Array(table.valueCount);
    const ids = new Int32Array(from.length);
    for (let state = first; state < end; state++) {
      table.decode(state, values, 0);
      table.unpack(values, 0, ids);
      this.#exchange.add(ids, partitions);
    }
  }
}

/**
 * Hashes of local states and sets that no renaming changes. They only rule out that one set is a renamed subset of
 * another. A collision costs time, but never changes a result.
 */
import type { Engine } from "../../../engine/engine.ts";
import { avalanche, withRoomFor } from "../../../engine/parts/words.ts";
import type { ComponentSlot } from "../components.ts";
import type { LocalSets } from "../local-sets.ts";
import { ABSENT, hashOfPair, IdMap } from "../tables.ts";

/** The words of a Bloom filter of shapes, with one bit for each. */
export const FILTER_WORDS = 8;

/**
 * Word offsets in the sketch of a set. `hash` is the sum of the members' shapes. `roles` has a word for each scalarset
 * member: a Bloom filter of the roles that it has in the local states.
 */
export const SKETCH = { hash: 0, size: 1, filter: 2, roles: 2 + FILTER_WORDS } as const;

export class Sketches {
  /** The sketches of sets. A later call of `of` may replace this array. */
  words: Int32Array = new Int32Array(1024);
  readonly #engine: Engine;
  readonly #sets: LocalSets;
  readonly #nameCount: number;
  readonly #starts = new IdMap();
  #top = 0;
  /** By local state: its shape, which is never 0, and then a bit for the role of each scalarset member. */
  #ofLocals: Int32Array = new Int32Array(1024);
  /** By component and position: a number that is the same for cells that a renaming exchanges. */
  readonly #orbits: readonly (readonly number[])[];

  constructor(engine: Engine, sets: LocalSets) {
    this.#engine = engine;
    this.#sets = sets;
    this.#nameCount = engine.parts.names.nameCount;
    this.#orbits = sets.components.cellsOf.map((cells) => [0, ...cells.map((cell) => this.#orbitOf(cell))]);
  }

  /** Returns a hash of a local state that treats all scalarset members alike. */
  shapeOf(local: number): number {
    const at = local * (1 + this.#nameCount);
    if (at >= this.#ofLocals.length || this.#ofLocals[at] === 0) this.#describe(local, at);
    return this.#ofLocals[at];
  }

  /** Returns the position of a set's sketch in `words`. */
  of(set: number): number {
    const known = this.#starts.get(set);
    if (known !== ABSENT) return known;
    const { sets } = this.#sets;
    const start = this.#starts.set(set, this.#top);
    this.#top += SKETCH.roles + this.#nameCount;
    this.words = withRoomFor(this.words, this.#top);
    const { words } = this;
    words[start + SKETCH.size] = sets.lengthOf(set);
    for (let at = 0; at < sets.lengthOf(set); at++) {
      const local = sets.at(set, at);
      const shape = this.shapeOf(local);
      words[start + SKETCH.hash] += shape;
      words[start + SKETCH.filter + ((shape >>> 8) % FILTER_WORDS)] |= 1 << (shape >>> 16);
      const roles = local * (1 + this.#nameCount) + 1;
      for (let name = 0; name < this.#nameCount; name++)
        words[start + SKETCH.roles + name] |= this.#ofLocals[roles + name];
    }
    return start;
  }

  #describe(local: number, start: number): void {
    const { parts, memory } = this.#engine;
    const sets = this.#sets;
    const component = sets.componentOf(local);
    this.#ofLocals = withRoomFor(this.#ofLocals, start + this.#nameCount);
    const words = this.#ofLocals;
    let shape = 0;
    for (const cell of sets.components.cellsOf[component]) {
      const { slot, variable, position } = cell;
      const orbit = this.#orbits[component][position];
      const part = sets.partIn(local, cell);
      // A part without scalarset members keeps its id under every renaming.
      if (parts.namesOf(variable.ordinal, part) === 0) shape = (shape + hashOfPair(orbit, part)) | 0;
      if (this.#nameCount === 0) continue;
      const signatures = parts.signaturesAt(variable.ordinal, part, slot);
      for (let name = 0; name < this.#nameCount; name++)
        words[start + 1 + name] += avalanche(orbit ^ memory.arena[signatures + name]);
    }
    for (let name = 1; name <= this.#nameCount; name++) shape = (shape + avalanche(words[start + name])) | 0;
    words[start] = avalanche(shape) | 1;
    for (let name = 1; name <= this.#nameCount; name++)
      words[start + name] = 1 << hashOfPair(shape, words[start + name]);
  }

  #orbitOf({ variable, slot, isOutbox }: ComponentSlot): number {
    const { firstName } = this.#engine.parts.names;
    let orbit = hashOfPair(variable.ordinal + 1, Number(isOutbox));
    for (const [at, position] of variable.ownersAt(slot).entries())
      if (firstName[variable.owners[at].ordinal] < 0) orbit = hashOfPair(orbit, position);
    return orbit;
  }
}

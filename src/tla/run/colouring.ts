/**
 * Hashes a state so that all its permutations get the same hash, without building any permutation.
 *
 * This is colour refinement. Each symmetric model value has a colour, at first that of its symmetry set. An iteration hashes
 * the state with colours in place of these values. It then recolours each value by the hashes of the collections that
 * contain it. Nothing here may depend on the name or the order of a symmetric value, or an orbit would be stored twice.
 */
import { hashOf } from "../values/hash.ts";
import { Atom, FiniteSet, type Mapping, type TlaValue } from "../values/value.ts";

export interface Colouring {
  readonly hash: number;
  /** One colour for each symmetric value. A permutation from one state to another preserves the colours. */
  readonly colours: readonly number[];
}

const SEED = { set: 1, function: 2, key: 3, orbit: 4 } as const;

export class Colourer {
  readonly #atoms: readonly Atom[];
  #colours: readonly number[] = [];
  /** For each occurrence of a symmetric value in this iteration: its index in `#atoms`, and a hash of its surroundings. */
  readonly #occurring: number[] = [];
  readonly #contexts: number[] = [];
  #count = 0;

  constructor(atoms: readonly Atom[]) {
    this.#atoms = atoms;
  }

  colouringOf(state: TlaValue): Colouring {
    this.#colours = this.#atoms.map(({ orbit }) => mixed(SEED.orbit, orbit));
    for (;;) {
      const colours = this.#colours;
      this.#count = 0;
      const hash = this.#hashOf(state);
      this.#colours = this.#refined();
      if (new Set(this.#colours).size <= new Set(colours).size) return { hash, colours };
    }
  }

  #refined(): number[] {
    const sums = this.#atoms.map(() => 0);
    for (let at = 0; at < this.#count; at++) {
      const atom = this.#occurring[at];
      sums[atom] = (sums[atom] + this.#contexts[at]) | 0;
    }
    return sums.map((sum, atom) => mixed(this.#colours[atom], sum));
  }

  #hashOf(value: TlaValue): number {
    if (typeof value !== "object") return hashOf(value);
    if (value instanceof Atom) return value.orbit < 0 ? value.hash : this.#occurrenceOf(value);
    return value instanceof FiniteSet ? this.#hashOfSet(value) : this.#hashOfFunction(value);
  }

  #occurrenceOf(atom: Atom): number {
    const index = this.#atoms.indexOf(atom);
    this.#occurring[this.#count] = index;
    this.#contexts[this.#count++] = 0;
    return this.#colours[index];
  }

  /** A sum does not depend on the order of the members. */
  #hashOfSet({ members }: FiniteSet): number {
    let sum = 0;
    for (let at = 0; at < members.length; at++) {
      const first = this.#count;
      const member = mixed(SEED.set, this.#hashOf(members[at]));
      this.#surround(first, member);
      sum = (sum + member) | 0;
    }
    return mixed(sum, SEED.set);
  }

  #hashOfFunction({ keys, values }: Mapping): number {
    let sum = 0;
    for (let at = 0; at < values.length; at++) {
      const first = this.#count;
      const key = keys === null ? at + 1 : this.#hashOf(keys[at]);
      this.#surround(first, SEED.key);
      const entry = mixed(key, this.#hashOf(values[at]));
      this.#surround(first, entry);
      sum = (sum + entry) | 0;
    }
    return mixed(sum, SEED.function);
  }

  /** Adds `hash` to the context of the occurrences from `first` on. */
  #surround(first: number, hash: number): void {
    const contexts = this.#contexts;
    for (let at = first; at < this.#count; at++) contexts[at] = mixed(contexts[at], hash);
  }
}

function mixed(first: number, second: number): number {
  const sum = (Math.imul(first + 1, 0x9e3779b1) + second) | 0;
  const product = Math.imul(sum ^ (sum >>> 16), 0x85ebca6b);
  return product ^ (product >>> 13);
}

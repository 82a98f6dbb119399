/**
 * Decides what counts most in the signatures by which names are sorted. Every choice gives the same orbits. A good one
 * makes representatives alike, so that what is remembered or stored of one is found again for the next.
 *
 * Names are sorted first by the part that says most about them, as a leader's record does about its followers. That record
 * then occurs in one arrangement of names, not in 120. Next come all variables, and last the messages. A part adds too
 * little to a signature to overturn what comes before it, unless a state has very many parts.
 */
import type { ScalarsetMembers } from "./permutation.ts";

/** The bits of its hash that a variable, or a link, adds to a signature. */
export const VARIABLE_MASK = 2 ** 19 - 1;
export const LINK_MASK = 2 ** 11 - 1;

/** A rank is shifted by so many bits, by the number of fields that tell names apart. */
const SHIFTS = [0, 21, 23, 25, 27];

/** Ranks the names in one part by those of its fields that hold several names and tell them apart. */
export class Ranking {
  readonly #names: ScalarsetMembers;
  readonly #owners: readonly number[];
  /** For each such field, the signatures of all names in it. */
  readonly #fields: Int32Array[] = [];

  constructor(names: ScalarsetMembers, owners: readonly number[]) {
    this.#names = names;
    this.#owners = owners;
  }

  /** `held`: the names in the field, as bits. Their signatures stand in `arena` from `at` on. */
  addField(held: number, arena: Int32Array, at: number): void {
    if ((held & (held - 1)) === 0) return;
    const row = arena.subarray(at, at + this.#names.nameCount);
    if (row.some((_, name) => !this.#owners.includes(name) && this.#countBefore(name, [row]) > 0))
      this.#fields.push(row);
  }

  /** Returns what the rank of a name adds to its signature. The owner of the part comes last. */
  of(name: number): number {
    const fields = this.#fields;
    if (fields.length === 0) return 0;
    const rank = this.#owners.includes(name) ? this.#names.nameCount : this.#countBefore(name, fields);
    return rank << SHIFTS[Math.min(fields.length, SHIFTS.length - 1)];
  }

  /** Counts the names of the same set, without the owners, that these fields put before a name. */
  #countBefore(name: number, fields: readonly Int32Array[]): number {
    const { nameCount, setOf } = this.#names;
    let count = 0;
    for (let other = 0; other < nameCount; other++) {
      if (setOf[other] !== setOf[name] || this.#owners.includes(other)) continue;
      const row = fields.find((one) => one[other] !== one[name]);
      if (row !== undefined && row[other] < row[name]) count++;
    }
    return count;
  }
}

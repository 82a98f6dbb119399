/**
 * Weights the signatures by which scalarset members are sorted. Every weighting gives the same orbits. A good one makes
 * representatives similar, so that they share cached results and stored pairs.
 *
 * The heaviest part is the one that best tells members apart, such as a leader's record about its followers. Members
 * are then sorted by that record, so it is stored in one arrangement only (5 members have 120). Other variables weigh
 * less, and messages least. Lighter parts cannot overturn the order, unless a state has very many parts.
 */
import type { ScalarsetMembers } from "./permutation.ts";

/** Masks for the hash that a variable or a link adds to a signature. Links get fewer bits, so they weigh less. */
export const VARIABLE_MASK = 2 ** 19 - 1;
export const LINK_MASK = 2 ** 11 - 1;

/** A member's rank is shifted left by SHIFTS[n] bits in its signature, where n fields tell members apart. */
const SHIFTS = [0, 21, 23, 25, 27];

/** Orders the scalarset members in one record, by the fields that contain several members and tell them apart. */
export class Ranking {
  readonly #names: ScalarsetMembers;
  readonly #owners: readonly number[];
  /** For each field that tells scalarset members apart: the signature of every member in that field. */
  readonly #fields: Int32Array[] = [];

  constructor(names: ScalarsetMembers, owners: readonly number[]) {
    this.#names = names;
    this.#owners = owners;
  }

  /**
   * Adds a field of the record to the ranking, if the field tells scalarset members apart. `held` is a mask of the
   * members that occur in the field. Their signatures in this field start at `arena[at]`.
   */
  addField(held: number, arena: Int32Array, at: number): void {
    if ((held & (held - 1)) === 0) return;
    const row = arena.subarray(at, at + this.#names.nameCount);
    if (row.some((_, name) => !this.#owners.includes(name) && this.#countBefore(name, [row]) > 0))
      this.#fields.push(row);
  }

  /** Returns the amount that a member's rank adds to its signature. The owner of the part ranks last. */
  of(name: number): number {
    const fields = this.#fields;
    if (fields.length === 0) return 0;
    const rank = this.#owners.includes(name) ? this.#names.nameCount : this.#countBefore(name, fields);
    return rank << SHIFTS[Math.min(fields.length, SHIFTS.length - 1)];
  }

  /** Counts the members of `name`'s scalarset that sort before it by their signatures in `fields`. Skips owners. */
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

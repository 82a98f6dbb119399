/**
 * Decides how much each part of a state counts in the signatures by which scalarset members are sorted. Any weights are
 * correct. Good weights make representatives similar, so that they share cached results and pairs in the state table.
 *
 * The part that best tells members apart gets the most weight, such as a leader's record about its followers. That
 * record then decides the order of the members. So representatives hold only one renaming of it, instead of up to 120
 * for 5 members. Other variables get less weight, and messages the least. They cannot change the order that the record
 * gives, unless a state has very many parts.
 */
import type { ScalarsetMembers } from "./permutation.ts";

/** Masks for the hash that a variable or a link adds to a signature. Links get fewer bits, so they weigh less. */
export const VARIABLE_MASK = 2 ** 19 - 1;
export const LINK_MASK = 2 ** 11 - 1;

/** If n fields of a record tell members apart, a member's rank in it adds `rank << SHIFTS[n]` to its signature. */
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

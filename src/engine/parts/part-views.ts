/**
 * The parts of one kind as a function sees them that reads some of their fields: a number for each part, equal for
 * parts that have the same there. Numbers are the same in all workers; the table of them is private to one.
 */
import type { PartStore } from "./part-store.ts";

export class PartViews {
  /** Of the fields among the members of a part; null for the whole part. */
  readonly positions: readonly number[] | null;
  readonly #parts: PartStore;
  readonly #kind: number;
  /** By part, plus 1; 0 where `of` has not been asked yet. */
  #numbers = new Int32Array(1024);

  constructor(parts: PartStore, kind: number, positions: readonly number[] | null) {
    this.#parts = parts;
    this.#kind = kind;
    this.positions = positions;
  }

  /** `seen`: positions of fields as bits; all bits, or any below 0, for the whole part. */
  static seenBy(parts: PartStore, kind: number, seen: number): PartViews {
    const positions = Array.from({ length: 31 }, (_, position) => position);
    const some = seen < 0 ? null : positions.filter((position) => (seen & (1 << position)) !== 0);
    return new PartViews(parts, kind, some);
  }

  of(part: number): number {
    if (this.positions === null) return part;
    const known = part < this.#numbers.length ? this.#numbers[part] : 0;
    return known !== 0 ? known - 1 : this.#number(part);
  }

  #number(part: number): number {
    if (part >= this.#numbers.length) {
      const larger = new Int32Array(2 ** Math.ceil(Math.log2(part + 2)));
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    const number = this.#parts.internView(this.#kind, part, this.positions!);
    this.#numbers[part] = number + 1;
    return number;
  }
}

/** Projections of parts onto some of their fields. Parts that agree on these fields get the same id in all workers. */
import type { PartTable } from "./part-table.ts";
import { withRoomFor } from "./words.ts";

/** In a field mask, this bit means "the whole part". Fields at position 31 or higher also map to it. */
export const WHOLE = 31;

/** Returns the mask of the field at a position; a negative position stands for the whole part. */
export function fieldBit(position: number): number {
  return 1 << (position < 0 ? WHOLE : Math.min(position, WHOLE));
}

/** Returns the positions of the fields in a mask, or null if the mask includes the whole part. */
export function positionsIn(mask: number): number[] | null {
  const positions = Array.from({ length: WHOLE }, (_, position) => position);
  return mask < 0 ? null : positions.filter((position) => (mask & (1 << position)) !== 0);
}

const projections = new WeakMap<PartTable, Map<string, Projection>>();

export class Projection {
  /** The positions of the projected fields; null for the whole part. */
  readonly positions: readonly number[] | null;
  readonly #parts: PartTable;
  readonly #kind: number;
  /** This worker's cache, by part id: the id of the part's projection + 1, or 0 if not computed yet. */
  #numbers: Int32Array = new Int32Array(1024);

  constructor(parts: PartTable, kind: number, positions: readonly number[] | null) {
    this.#parts = parts;
    this.#kind = kind;
    this.positions = positions;
  }

  /** Returns the projection onto the fields in the mask `seen`. A negative mask stands for the whole part. */
  static seenBy(parts: PartTable, kind: number, seen: number): Projection {
    const known = projections.getOrInsertComputed(parts, () => new Map());
    const key = `${kind}:${Math.max(-1, seen)}`;
    return known.getOrInsertComputed(key, () => new Projection(parts, kind, positionsIn(seen)));
  }

  of(part: number): number {
    if (this.positions === null) return part;
    const known = part < this.#numbers.length ? this.#numbers[part] : 0;
    return known !== 0 ? known - 1 : this.#number(part);
  }

  #number(part: number): number {
    this.#numbers = withRoomFor(this.#numbers, part);
    const number = this.#parts.internProjection(this.#kind, part, this.positions!);
    this.#numbers[part] = number + 1;
    return number;
  }
}

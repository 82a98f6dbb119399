/** Merges the states of several sorted segments, and drops duplicates. */
import type { SegmentReader } from "./state-reader.ts";

export class MergedStates {
  /** The readers that have strings left, the one with the smallest current string first. */
  readonly #readers: SegmentReader[] = [];
  /** The current string. */
  readonly bytes: Uint8Array;
  length = 0;
  /** The length of the prefix that the current string shares with the previous one. */
  shared = 0;
  /** The reader that supplied the current string. */
  from: SegmentReader | null = null;

  constructor(readers: readonly SegmentReader[], bytesMax: number) {
    this.bytes = new Uint8Array(bytesMax);
    for (const reader of readers) if (reader.next()) this.#insert(reader);
  }

  /** Advances to the next string. Returns false if there is none. */
  next(): boolean {
    const readers = this.#readers;
    if (this.from !== null) this.#advance();
    for (;;) {
      const least = readers[0];
      if (least === undefined) return false;
      this.from = least;
      const { bytes } = this;
      const given = least.bytes;
      const before = this.length;
      const most = Math.min(before, least.length);
      let shared = readers.length === 1 ? Math.min(least.shared, most) : 0;
      while (shared < most && given[shared] === bytes[shared]) shared++;
      if (shared === before && before === least.length) {
        this.#advance();
        continue;
      }
      for (let at = shared; at < least.length; at++) bytes[at] = given[at];
      this.shared = shared;
      this.length = least.length;
      return true;
    }
  }

  /** Advances the first reader and moves it to its sorted position. */
  #advance(): void {
    const readers = this.#readers;
    const reader = readers[0];
    const isOver = !reader.next();
    if (!isOver && (readers.length === 1 || !isBefore(readers[1], reader))) return;
    readers.shift();
    if (!isOver) this.#insert(reader);
  }

  #insert(reader: SegmentReader): void {
    const readers = this.#readers;
    let low = 0;
    let high = readers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isBefore(readers[middle], reader)) low = middle + 1;
      else high = middle;
    }
    readers.splice(low, 0, reader);
  }
}

function isBefore(a: SegmentReader, b: SegmentReader): boolean {
  const most = Math.min(a.length, b.length);
  let at = 0;
  while (at < most && a.bytes[at] === b.bytes[at]) at++;
  return at < most && a.bytes[at] < b.bytes[at];
}

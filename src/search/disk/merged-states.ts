/** The states of several segments as one: in order, and each once. */
import type { StateReader } from "./state-reader.ts";

export class MergedStates {
  /** Sorted by the strings that they have read. */
  readonly #readers: StateReader[] = [];
  /** The string that was read last. */
  readonly bytes: Uint8Array;
  length = 0;
  /** How many bytes it shares with the one before. */
  shared = 0;
  /** Where the string is from. */
  from: StateReader | null = null;

  constructor(readers: readonly StateReader[], bytesMax: number) {
    this.bytes = new Uint8Array(bytesMax);
    for (const reader of readers) if (reader.next()) this.#insert(reader);
  }

  /** The next string; false if there is none. */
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

  /** The first reader goes on, and to its new place. */
  #advance(): void {
    const readers = this.#readers;
    const reader = readers[0];
    const isOver = !reader.next();
    if (!isOver && (readers.length === 1 || !isBefore(readers[1], reader))) return;
    readers.shift();
    if (!isOver) this.#insert(reader);
  }

  #insert(reader: StateReader): void {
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

function isBefore(a: StateReader, b: StateReader): boolean {
  const most = Math.min(a.length, b.length);
  let at = 0;
  while (at < most && a.bytes[at] === b.bytes[at]) at++;
  return at < most && a.bytes[at] < b.bytes[at];
}

/** A reusable buffer that collects and sorts byte strings. No string may be a prefix of another. */
import { grown } from "../../engine/parts/words.ts";

/** Groups up to this size use insertion sort. */
const SMALL = 24;

/** The bits of an integer that a double holds exactly. */
const NUMBER_BITS = 53;

export class ByteStrings {
  bytes: Uint8Array = new Uint8Array(2 ** 20);
  /** The offset of each string, followed by the end of the last one. */
  starts: Int32Array = new Int32Array(2 ** 14);
  count = 0;
  /** The indexes of the strings in sorted order, after `sort`. */
  order: Int32Array = new Int32Array(0);
  #keys = new Float64Array(0);

  clear(): void {
    this.count = 0;
  }

  /** Makes room for another string of at most `bytes` bytes, and returns its offset. */
  room(bytes: number): number {
    const start = this.starts[this.count];
    if (start + bytes > this.bytes.length) {
      const larger = new Uint8Array(Math.max(this.bytes.length * 2, start + bytes));
      larger.set(this.bytes.subarray(0, start));
      this.bytes = larger;
    }
    return start;
  }

  /** Adds a string that the caller has written into `bytes`. It starts where `room` said, and ends at offset `end`. */
  add(end: number): void {
    if (this.count + 2 > this.starts.length) this.starts = grown(this.starts, this.count + 2);
    this.starts[++this.count] = end;
  }

  sort(): void {
    if (this.order.length < this.count) {
      this.order = new Int32Array(this.starts.length);
      this.#keys = new Float64Array(this.starts.length);
    }
    for (let n = 0; n < this.count; n++) this.order[n] = n;
    this.#sort(0, this.count, 0);
  }

  /**
   * Radix-sorts a range of strings whose first `skip` bytes are equal. Each sort key is a double, with the string's
   * next bytes in the high bits and its index in the low bits.
   */
  #sort(from: number, to: number, skip: number): void {
    if (to - from <= SMALL) return this.#sortFew(from, to, skip);
    const { bytes, starts, order } = this;
    const alike = this.#alike(from, to, skip);
    // All strings of the group are equal.
    if (alike === starts[order[from] + 1] - starts[order[from]]) return;
    const places = 2 ** Math.ceil(Math.log2(to - from));
    const width = Math.floor((NUMBER_BITS - Math.log2(places)) / 8);
    const keys = this.#keys.subarray(from, to);
    for (let n = 0; n < keys.length; n++) {
      const string = order[from + n];
      const end = starts[string + 1];
      let at = starts[string] + alike;
      let key = 0;
      for (let left = width; left > 0; left--) {
        key = key * 256 + (at < end ? bytes[at] : 0);
        at++;
      }
      keys[n] = key * places + n;
    }
    keys.sort();
    const sorted = new Int32Array(keys.length);
    for (let n = 0; n < keys.length; n++) sorted[n] = order[from + (keys[n] % places)];
    order.set(sorted, from);
    let first = 0;
    let key = Math.floor(keys[0] / places);
    // A recursive call overwrites `keys`, but only in a range that this loop has already passed.
    for (let n = 1; n <= keys.length; n++) {
      const next = n < keys.length ? Math.floor(keys[n] / places) : -1;
      if (next === key) continue;
      if (n - first > 1) this.#sort(from + first, from + n, alike + width);
      first = n;
      key = next;
    }
  }

  /** Returns the length of the common prefix of strings that are known to share `skip` bytes. */
  #alike(from: number, to: number, skip: number): number {
    const { bytes, starts, order } = this;
    const first = starts[order[from]];
    let alike = starts[order[from] + 1] - first;
    for (let n = from + 1; n < to && alike > skip; n++) {
      const start = starts[order[n]];
      let at = skip;
      while (at < alike && bytes[first + at] === bytes[start + at]) at++;
      alike = at;
    }
    return alike;
  }

  #sortFew(from: number, to: number, skip: number): void {
    const { order } = this;
    for (let n = from + 1; n < to; n++) {
      const string = order[n];
      let at = n;
      for (; at > from && this.#isBefore(string, order[at - 1], skip); at--) order[at] = order[at - 1];
      order[at] = string;
    }
  }

  #isBefore(one: number, other: number, skip: number): boolean {
    const { bytes, starts } = this;
    let a = starts[one] + skip;
    let b = starts[other] + skip;
    const end = starts[one + 1];
    while (a < end && bytes[a] === bytes[b]) {
      a++;
      b++;
    }
    return a < end && bytes[a] < bytes[b];
  }
}

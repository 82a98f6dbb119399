/**
 * Reads the sorted states of a segment, or looks up a series of ascending states in it. For each string, the file
 * records how long a prefix it shares with the previous string. So a look-up skips most strings without comparing them.
 */
import type { Storage } from "./storage.ts";

const BUFFER_BYTES = 2 ** 18;

/** The place of one partition in a physical file. */
export interface Segment {
  readonly file: string;
  readonly position: number;
  readonly byteCount: number;
}

export class SegmentReader {
  /** The current string. */
  readonly bytes: Uint8Array;
  length = 0;
  /** The length of the prefix that the current string shares with the previous one. */
  shared = 0;
  isOver = false;
  readonly #storage: Storage;
  readonly #segment: Segment;
  readonly #buffer: Uint8Array;
  #at = 0;
  #filled = 0;
  /** A string that starts at or after this offset may extend beyond the buffered bytes. */
  #safeEnd = 0;
  #read = 0;
  readonly #entryBytesMax: number;
  /** The number of leading bytes that the current string shares with the last argument of `has`; -1 at first. */
  #common = -1;

  /** `bytesMax`: the maximum length of a string. */
  constructor(storage: Storage, segment: Segment, bytesMax: number) {
    this.#storage = storage;
    this.#segment = segment;
    this.bytes = new Uint8Array(bytesMax);
    this.#entryBytesMax = bytesMax + 10;
    this.#buffer = new Uint8Array(
      Math.min(Math.max(BUFFER_BYTES, 4 * this.#entryBytesMax), segment.byteCount + 1),
    );
  }

  /** Advances to the next string. Returns false if there is none. */
  next(): boolean {
    if (this.#at >= this.#safeEnd && !this.#refill()) {
      this.isOver = true;
      return false;
    }
    const buffer = this.#buffer;
    let at = this.#at;
    let shared = buffer[at++];
    if (shared >= 0x80) {
      shared &= 0x7f;
      for (let shift = 7, more = true; more; shift += 7) {
        const byte = buffer[at++];
        shared |= (byte & 0x7f) << shift;
        more = byte >= 0x80;
      }
    }
    let rest = buffer[at++];
    if (rest >= 0x80) {
      rest &= 0x7f;
      for (let shift = 7, more = true; more; shift += 7) {
        const byte = buffer[at++];
        rest |= (byte & 0x7f) << shift;
        more = byte >= 0x80;
      }
    }
    const { bytes } = this;
    const end = shared + rest;
    for (let to = shared; to < end; to++) bytes[to] = buffer[at++];
    this.shared = shared;
    this.length = end;
    this.#at = at;
    return true;
  }

  /** Reads more of the segment into the buffer. Returns false at the end of the segment. */
  #refill(): boolean {
    const { byteCount, position, file } = this.#segment;
    const left = this.#filled - this.#at;
    const missing = byteCount - this.#read;
    if (missing === 0) return left > 0;
    const buffer = this.#buffer;
    buffer.copyWithin(0, this.#at, this.#filled);
    const wanted = Math.min(missing, buffer.length - left);
    const into = buffer.subarray(left, left + wanted);
    for (let got = 0; got < wanted;) {
      const count = this.#storage.read(file, position + this.#read + got, into.subarray(got));
      if (count === 0) throw new Error(`${file} is truncated`);
      got += count;
    }
    this.#read += wanted;
    this.#at = 0;
    this.#filled = left + wanted;
    this.#safeEnd = this.#read === byteCount ? this.#filled : this.#filled - this.#entryBytesMax;
    return this.#filled > 0;
  }

  /**
   * Returns whether some string in the segment starts with `wanted`. Each call must pass a greater `wanted` than the
   * previous call. `sharedBefore` is the length of the common prefix of the new and the previous `wanted`.
   */
  has(wanted: Uint8Array, length: number, sharedBefore: number): boolean {
    if (this.isOver) return false;
    if (this.#common >= 0 && sharedBefore > this.#common) return false;
    let common = this.#common < 0 ? 0 : sharedBefore;
    // Invariant: the current string is >= the previous `wanted`, and shares `#common` bytes with it.
    // If sharedBefore < #common, the current string is less than the new `wanted`, so it is skipped.
    // If sharedBefore === #common, the remaining bytes must be compared.
    if (sharedBefore === this.#common) {
      common = this.#alike(wanted, length, common);
      if (!this.#isLess(wanted, length, common)) {
        this.#common = common;
        return common === length;
      }
    }
    while (this.#nextAlike(common)) {
      const { shared } = this;
      if (shared === common) {
        common = this.#alike(wanted, length, common);
        if (this.#isLess(wanted, length, common)) continue;
      } else common = shared;
      this.#common = common;
      return common === length;
    }
    return false;
  }

  /**
   * Advances to the next string that shares at most `common` bytes with its predecessor. The current string must be
   * less than the string that `has` looks for, and first differ from it at byte `common`. The skipped strings agree
   * with the current one up to and including that byte. So they are less too, and need no decoding.
   */
  #nextAlike(common: number): boolean {
    const buffer = this.#buffer;
    let at = this.#at;
    while (at < this.#safeEnd) {
      const shared = buffer[at];
      const rest = buffer[at + 1];
      if (shared <= common || shared >= 0x80 || rest >= 0x80) break;
      at += 2 + rest;
    }
    this.#at = at;
    while (this.next()) if (this.shared <= common) return true;
    return false;
  }

  #alike(wanted: Uint8Array, length: number, from: number): number {
    const { bytes } = this;
    const end = Math.min(length, this.length);
    let at = from;
    while (at < end && wanted[at] === bytes[at]) at++;
    return at;
  }

  /** Returns whether the current string is less than `wanted`, given that they share exactly `common` bytes. */
  #isLess(wanted: Uint8Array, length: number, common: number): boolean {
    return common < length && common < this.length && this.bytes[common] < wanted[common];
  }
}

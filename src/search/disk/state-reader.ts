/**
 * Reads the states of a segment in order, and finds those that are asked for in order.
 *
 * Of two strings that follow each other the file says how far they are alike. So most of those that are passed on the way to
 * another are never compared.
 */
import type { Storage } from "./storage.ts";

const BUFFER_BYTES = 2 ** 18;

/** Where the sorted states of a partition stand. */
export interface Segment {
  readonly file: string;
  readonly position: number;
  readonly byteCount: number;
}

export class StateReader {
  /** The string that was read last. */
  readonly bytes: Uint8Array;
  length = 0;
  /** How many bytes it shares with the one before. */
  shared = 0;
  isOver = false;
  readonly #storage: Storage;
  readonly #segment: Segment;
  readonly #buffer: Uint8Array;
  #at = 0;
  #filled = 0;
  /** From here on a string may go beyond what was read. */
  #safeEnd = 0;
  #read = 0;
  readonly #entryBytesMax: number;
  /** How many bytes it shares with the string that was asked for last, which is not greater; -1 before the first. */
  #common = -1;

  /** `bytesMax`: of one string. */
  constructor(storage: Storage, segment: Segment, bytesMax: number) {
    this.#storage = storage;
    this.#segment = segment;
    this.bytes = new Uint8Array(bytesMax);
    this.#entryBytesMax = bytesMax + 10;
    this.#buffer = new Uint8Array(
      Math.min(Math.max(BUFFER_BYTES, 4 * this.#entryBytesMax), segment.byteCount + 1),
    );
  }

  /** The next string; false if there is none. */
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

  /** False when there is nothing left. */
  #refill(): boolean {
    const { byteCount, position, file } = this.#segment;
    const left = this.#filled - this.#at;
    const missing = byteCount - this.#read;
    if (missing === 0) return left > 0;
    const buffer = this.#buffer;
    buffer.copyWithin(0, this.#at, this.#filled);
    const wanted = Math.min(missing, buffer.length - left);
    const into = buffer.subarray(left, left + wanted);
    for (let got = 0; got < wanted; ) {
      const count = this.#storage.read(file, position + this.#read + got, into.subarray(got));
      if (count === 0) throw new Error(`${file} ends too early`);
      got += count;
    }
    this.#read += wanted;
    this.#at = 0;
    this.#filled = left + wanted;
    this.#safeEnd = this.#read === byteCount ? this.#filled : this.#filled - this.#entryBytesMax;
    return this.#filled > 0;
  }

  /**
   * Whether a string is here, perhaps with something behind it. It must be greater than the one that was asked for before,
   * with which it shares so many bytes.
   */
  has(wanted: Uint8Array, length: number, sharedBefore: number): boolean {
    if (this.isOver) return false;
    if (this.#common >= 0 && sharedBefore > this.#common) return false;
    let common = this.#common < 0 ? 0 : sharedBefore;
    // The string that was read last is not smaller than the one asked for before. It is, than this one, if it shares more
    // with that one than this one does.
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
   * The next string that shares at most so many bytes with the one before it. What is passed on the way has the same byte
   * behind them as the last one, so it is as small; and the string has all others from the file.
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

  /** Whether the last string is smaller than another that is alike up to a byte. */
  #isLess(wanted: Uint8Array, length: number, common: number): boolean {
    return common < length && common < this.length && this.bytes[common] < wanted[common];
  }
}

/**
 * Writes sorted states to a file, segment by segment, with prefix compression. Each state is written as the number of
 * bytes that it shares with the previous one, the number of remaining bytes, and the remaining bytes themselves. If the
 * file has labels, a state's label counts as part of the state; see StateFile.labelBytes.
 */
import type { Storage } from "./storage.ts";

const BUFFER_BYTES = 2 ** 20;

/** The maximum size of the two lengths (shared bytes, remaining bytes) that are written before each string. */
const COUNTS_BYTES_MAX = 10;

export class StateWriter {
  readonly #storage: Storage;
  readonly #file: string;
  #buffer = new Uint8Array(BUFFER_BYTES);
  #used = 0;
  /** The number of bytes that have been flushed. */
  #written = 0;
  readonly #last: Uint8Array;
  #lastLength = 0;
  /** The number of strings in the current segment. */
  count = 0;

  /** `bytesMax`: the maximum length of a string. */
  constructor(storage: Storage, file: string, bytesMax: number) {
    this.#storage = storage;
    this.#file = file;
    this.#last = new Uint8Array(bytesMax);
    if (bytesMax + COUNTS_BYTES_MAX > BUFFER_BYTES) this.#buffer = new Uint8Array(4 * bytesMax);
  }

  get position(): number {
    return this.#written + this.#used;
  }

  beginSegment(): void {
    this.#lastLength = 0;
    this.count = 0;
  }

  /** Adds a string, which must be greater than the previous one in the segment. */
  add(bytes: Uint8Array, start: number, end: number): void {
    const last = this.#last;
    const length = end - start;
    const most = Math.min(length, this.#lastLength);
    let shared = 0;
    while (shared < most && last[shared] === bytes[start + shared]) shared++;
    if (this.#used + length + COUNTS_BYTES_MAX > this.#buffer.length) this.flush();
    this.#putCount(shared);
    this.#putCount(length - shared);
    const buffer = this.#buffer;
    let used = this.#used;
    for (let at = shared; at < length; at++) {
      const byte = bytes[start + at];
      buffer[used++] = byte;
      last[at] = byte;
    }
    this.#used = used;
    this.#lastLength = length;
    this.count++;
  }

  #putCount(count: number): void {
    let rest = count;
    for (; rest >= 0x80; rest >>>= 7) this.#buffer[this.#used++] = (rest & 0x7f) | 0x80;
    this.#buffer[this.#used++] = rest;
  }

  flush(): void {
    if (this.#used === 0) return;
    this.#storage.append(this.#file, this.#buffer.subarray(0, this.#used));
    this.#written += this.#used;
    this.#used = 0;
  }
}

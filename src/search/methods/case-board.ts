/** The shared memory through which the workers of the search by paths claim cases and publish their results, as text. */
import { Verified } from "../../sanitizer/audit/verified.ts";

/** `claimed` counts the claims. `published` counts the results and wakes the workers. `top` counts the used bytes. */
const HEADER = { claimed: 0, published: 1, top: 2, isClosed: 3 } as const;
const HEADER_WORDS = 4;

/** The directory has two words for each case: where its result starts, and its length. */
const BYTES_PER_CASE = 512;

/** Only the pages that are written take memory. */
const BYTES_MAX = 2 ** 28;

/** The cache of passed tests takes this share of the board, at its end. */
const PASSED_SHARE = 1 / 32;

/** A worker that waits looks this often whether it must stop. */
const WAIT_MS = 50;

export function caseBoard(memoryBytesMax: number): SharedArrayBuffer {
  return new SharedArrayBuffer(2 ** Math.floor(Math.log2(Math.min(BYTES_MAX, memoryBytesMax / 8))));
}

export class CaseBoard {
  /** The evaluations that have passed the test of equivariance. */
  readonly passed: Verified;
  readonly #words: Int32Array;
  readonly #bytes: Buffer;

  constructor(buffer: SharedArrayBuffer) {
    const wordCount = HEADER_WORDS + (2 * buffer.byteLength) / BYTES_PER_CASE;
    this.#words = new Int32Array(buffer, 0, wordCount);
    const passedAt = buffer.byteLength * (1 - PASSED_SHARE);
    this.#bytes = Buffer.from(buffer, 4 * wordCount, passedAt - 4 * wordCount);
    this.passed = new Verified(new Int32Array(buffer, passedAt));
  }

  /** Returns a number that no other call returns. The numbers count from 0. */
  claim(): number {
    return Atomics.add(this.#words, HEADER.claimed, 1);
  }

  /** Returns false if the board is full. */
  publish(claim: number, text: string): boolean {
    const length = Buffer.byteLength(text);
    const start = Atomics.add(this.#words, HEADER.top, length);
    const entry = HEADER_WORDS + 2 * claim;
    if (start + length > this.#bytes.length || entry >= this.#words.length) return false;
    this.#bytes.write(text, start);
    this.#words[entry] = start;
    // Pairs with the load in `read`, which then sees the text and its start.
    Atomics.store(this.#words, entry + 1, length);
    this.#wake();
    return true;
  }

  /** Returns null if there is no result yet. */
  read(claim: number): string | null {
    const entry = HEADER_WORDS + 2 * claim;
    const length = entry < this.#words.length ? Atomics.load(this.#words, entry + 1) : 0;
    return length === 0
      ? null
      : this.#bytes.toString("utf8", this.#words[entry], this.#words[entry] + length);
  }

  /** Waits a short time for a result. */
  waitFor(claim: number): void {
    // Pairs with `#wake`. A result that comes after this load changes the word, and so ends the wait at once.
    const published = Atomics.load(this.#words, HEADER.published);
    if (this.read(claim) === null && !this.isClosed)
      Atomics.wait(this.#words, HEADER.published, published, WAIT_MS);
  }

  /** Tells all workers that no further result is needed. */
  close(): void {
    // Pairs with the load in `isClosed`. The results that have ended the search are visible before it.
    Atomics.store(this.#words, HEADER.isClosed, 1);
    this.#wake();
  }

  get isClosed(): boolean {
    return Atomics.load(this.#words, HEADER.isClosed) === 1;
  }

  #wake(): void {
    Atomics.add(this.#words, HEADER.published, 1);
    Atomics.notify(this.#words, HEADER.published);
  }
}

/**
 * The number of walks that `--walks` has written, in memory that its two threads share. It is also a lock, so that the
 * parent never terminates the writing thread in the middle of a walk's files.
 */

const COUNT = 0;
const IS_WRITING = 1;
const IS_CLOSED = 2;

export class WalkTally {
  readonly memory: SharedArrayBuffer;
  readonly #words: Int32Array;

  constructor(memory = new SharedArrayBuffer(3 * Int32Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#words = new Int32Array(memory);
  }

  get count(): number {
    // Pairs with the addition in `add`.
    return Atomics.load(this.#words, COUNT);
  }

  /** Calls `write` and counts its walk, unless the tally is closed. */
  add(write: () => void): void {
    // Pairs with `close`. Each thread sets its own flag and then reads the other's, so at least one sees both.
    Atomics.store(this.#words, IS_WRITING, 1);
    try {
      if (Atomics.load(this.#words, IS_CLOSED) === 1) return;
      write();
      Atomics.add(this.#words, COUNT, 1);
    } finally {
      Atomics.store(this.#words, IS_WRITING, 0);
    }
  }

  /** Prevents further walks. Returns false while one is still being written. */
  close(): boolean {
    // Pairs with `add`.
    Atomics.store(this.#words, IS_CLOSED, 1);
    return Atomics.load(this.#words, IS_WRITING) === 0;
  }
}

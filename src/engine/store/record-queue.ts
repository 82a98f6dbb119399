/**
 * A bounded queue of fixed-length records in shared memory, without locks. One thread puts records, and any thread takes them.
 *
 * A taker copies the first record, and then claims it by advancing `taken`. The writer reuses a record's words only after
 * `taken` has passed it. So a copy is whole if its claim succeeds. The counters wrap around, and only their difference matters.
 */

/** The counters are in separate cache lines, because different threads write them. */
const HEADER = { put: 0, taken: 16 } as const;
const RECORDS_AT = 32;

export class RecordQueue {
  readonly #words: Int32Array;
  readonly #length: number;
  readonly #mask: number;

  /** Returns the size in words of a queue for `capacity` records. The capacity must be a power of two. */
  static words(capacity: number, recordLength: number): number {
    return RECORDS_AT + capacity * recordLength;
  }

  /** `words` has the size that `RecordQueue.words` gives. Zeroed words are an empty queue. */
  constructor(words: Int32Array, recordLength: number) {
    this.#words = words;
    this.#length = recordLength;
    this.#mask = (words.length - RECORDS_AT) / recordLength - 1;
  }

  /** The number of waiting records. Other threads may change it at any time. */
  get size(): number {
    // The loads pair with the store in `put` and the swap in `take`.
    const taken = Atomics.load(this.#words, HEADER.taken);
    return (Atomics.load(this.#words, HEADER.put) - taken) | 0;
  }

  get isFull(): boolean {
    return this.size > this.#mask;
  }

  /** Appends a copy of `record`. Returns false if the queue is full. Only one thread may call it. */
  put(record: Int32Array): boolean {
    if (this.isFull) return false;
    const words = this.#words;
    const put = words[HEADER.put];
    words.set(record, this.#offsetOf(put));
    // Pairs with the load in `take`, which then sees the whole record.
    Atomics.store(words, HEADER.put, put + 1);
    return true;
  }

  /** Moves the first record into `record`. Returns false if the queue is empty. */
  take(record: Int32Array): boolean {
    const words = this.#words;
    for (;;) {
      const taken = Atomics.load(words, HEADER.taken);
      if (taken === Atomics.load(words, HEADER.put)) return false;
      const first = this.#offsetOf(taken);
      for (let n = 0; n < record.length; n++) record[n] = words[first + n];
      // Pairs with the load in `size`, after which `put` may overwrite the record.
      if (Atomics.compareExchange(words, HEADER.taken, taken, taken + 1) === taken) return true;
    }
  }

  #offsetOf(count: number): number {
    return RECORDS_AT + (count & this.#mask) * this.#length;
  }
}

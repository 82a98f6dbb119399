/**
 * Which function of the spec each thread is in: written to shared memory, because a thread whose function never
 * returns can tell nothing. Each thread writes its own slot, the one that watches reads them all.
 *
 * A slot holds a count of what has begun and ended, the length of the name (0: in none), and the name in UTF-8.
 */

const SLOT_BYTES = 256;
const SLOT_WORDS = SLOT_BYTES / 4;
const COUNT = 0;
const LENGTH = 1;
const NAME_BYTE = 8;

/** The shared memory for a number of threads. */
export function callMemory(threads: number): SharedArrayBuffer {
  return new SharedArrayBuffer(threads * SLOT_BYTES);
}

// --- the thread that runs the spec -----------------------------------------------------------------------

class CallWriter {
  readonly #words: Int32Array;
  readonly #name: Uint8Array;
  readonly #encoded = new Map<string, Uint8Array>();

  constructor(memory: SharedArrayBuffer, thread: number) {
    this.#words = new Int32Array(memory, thread * SLOT_BYTES, SLOT_WORDS);
    this.#name = new Uint8Array(memory, thread * SLOT_BYTES + NAME_BYTE, SLOT_BYTES - NAME_BYTE);
  }

  begins(name: string): void {
    let encoded = this.#encoded.get(name);
    if (encoded === undefined) {
      encoded = new TextEncoder().encode(name).subarray(0, this.#name.length);
      this.#encoded.set(name, encoded);
    }
    this.#name.set(encoded);
    this.#words[LENGTH] = encoded.length;
    // Pairs with the loads of `CallReader`, which takes a name only if the count is the same before and after.
    Atomics.add(this.#words, COUNT, 1);
  }

  ends(): void {
    this.#words[LENGTH] = 0;
    Atomics.add(this.#words, COUNT, 1);
  }
}

let writer: CallWriter | null = null;

/** From now on this thread writes what it is in to a slot. */
export function publishCalls(memory: SharedArrayBuffer, thread: number): void {
  writer = new CallWriter(memory, thread);
}

export function callBegins(name: string): void {
  writer?.begins(name);
}

export function callEnds(): void {
  writer?.ends();
}

/** Runs something of the spec, perhaps a promise, which is told by its name meanwhile. */
export function whileTold<T>(name: string, run: () => T): T {
  callBegins(name);
  let made: T | undefined;
  try {
    made = run();
    return made instanceof Promise ? (made.finally(callEnds) as T) : made;
  } finally {
    if (!(made instanceof Promise)) callEnds();
  }
}

// --- the thread that watches -------------------------------------------------------------------------------

interface Seen {
  count: number;
  /** When the count was seen first. */
  since: number;
  name: string | null;
}

/** Looks at all slots from time to time, and so knows what has not returned for how long. */
export class CallReader {
  readonly #memory: SharedArrayBuffer;
  readonly #words: Int32Array;
  readonly #seen: Seen[];

  constructor(memory: SharedArrayBuffer) {
    this.#memory = memory;
    this.#words = new Int32Array(memory);
    this.#seen = Array.from({ length: this.#words.length / SLOT_WORDS }, () => ({
      count: -1,
      since: 0,
      name: null,
    }));
  }

  look(now: number): void {
    for (const [thread, seen] of this.#seen.entries()) {
      const count = Atomics.load(this.#words, thread * SLOT_WORDS + COUNT);
      if (count === seen.count) continue;
      seen.count = count;
      seen.since = now;
      seen.name = this.#nameOf(thread);
    }
  }

  /** The function that a thread has been in for longest, if that is `ms` or more; of all threads, or of some. */
  unended(now: number, ms: number, threads?: ReadonlySet<number>): string | null {
    let longest: Seen | null = null;
    for (const [thread, seen] of this.#seen.entries()) {
      if (threads?.has(thread) === false || seen.name === null || now - seen.since < ms) continue;
      if (longest === null || seen.since < longest.since) longest = seen;
    }
    return longest?.name ?? null;
  }

  /** A name that is torn, because the thread goes on meanwhile, is replaced at the next look. */
  #nameOf(thread: number): string | null {
    const length = this.#words[thread * SLOT_WORDS + LENGTH];
    if (length === 0) return null;
    // A decoder takes no shared memory.
    const name = new Uint8Array(this.#memory, thread * SLOT_BYTES + NAME_BYTE, length).slice();
    return new TextDecoder().decode(name);
  }
}

/**
 * Random numbers that every thread can repeat. Each evaluation of a formula has a stream of its own, which the seed, the formula, its
 * arguments and the whole state decide. So the cache, the audit and a replay see a function of the state, as for any other formula.
 */

type Words = [number, number, number, number];

class Stream {
  readonly #key: () => string;
  #words: Words | null = null;
  #origin = "";
  #forks = 0;

  /** `key` is called at the first draw, so an evaluation that draws nothing does not read the whole state. */
  constructor(key: () => string) {
    this.#key = key;
  }

  /** Returns a function that makes streams by name. They do not depend on what this one has drawn. */
  fork(): (name: () => string) => Stream {
    const number = this.#forks++;
    return (name) =>
      new Stream(() => {
        this.#begin();
        return `${this.#origin} ${number} ${name()}`;
      });
  }

  /** The generator is Doty-Humphrey's sfc32. */
  next(): number {
    const [a, b, c, count] = this.#begin();
    const word = (a + b + count) | 0;
    this.#words = [b ^ (b >>> 9), (c + (c << 3)) | 0, (((c << 21) | (c >>> 11)) + word) | 0, (count + 1) | 0];
    return word >>> 0;
  }

  #begin(): Words {
    if (this.#words !== null) return this.#words;
    const key = this.#key();
    this.#words = [0x9e3779b1, 0x85ebca6b, 0xc2b2ae35, 0x27d4eb2f].map((factor) => {
      let hash = factor;
      for (let at = 0; at < key.length; at++)
        hash = Math.imul(hash ^ (hash >>> 15) ^ key.charCodeAt(at), factor);
      return hash;
    }) as Words;
    this.#origin = this.#words.join();
    for (let round = 0; round < 12; round++) this.next();
    return this.#words;
  }
}

let current: Stream | null = null;

/** How many numbers this thread has drawn. */
export let drawCount = 0;

function within<T>(stream: Stream, run: () => T): T {
  const outer = current;
  current = stream;
  try {
    return run();
  } finally {
    current = outer;
  }
}

export function drawing<T>(key: () => string, run: () => T): T {
  return within(new Stream(key), run);
}

/**
 * Makes a function that is called on demand give one result for each argument, whenever and however often it is called. One that
 * `draws` nothing must not use the stream: it may be part of a constant, which only the first evaluation in a thread computes.
 */
export function settled<A, T>(
  draws: boolean | undefined,
  compute: (argument: A) => T,
  nameOf = (_: A): string => "",
): (argument: A) => T {
  const streamOf = draws && current?.fork();
  return streamOf
    ? (argument) =>
        within(
          streamOf(() => nameOf(argument)),
          () => compute(argument),
        )
    : compute;
}

/** Returns a number from 0 to below 1. */
export function fraction(): number {
  drawCount++;
  return ((current!.next() >>> 11) * 2 ** 32 + current!.next()) / 2 ** 53;
}

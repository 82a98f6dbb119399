/**
 * Random numbers that every thread can reproduce. Each evaluation of a formula has its own stream, determined by the
 * seed, the formula, its arguments and the whole state. A random formula is therefore a pure function of the state, so
 * it can be cached, audited and replayed.
 */

/** Advances the four words of Doty-Humphrey's generator sfc32, and returns an integer in [0, 2^32). */
export function nextWord(words: Int32Array): number {
  const word = (words[0] + words[1] + words[3]++) | 0;
  words[0] = words[1] ^ (words[1] >>> 9);
  words[1] = words[2] + (words[2] << 3);
  words[2] = ((words[2] << 21) | (words[2] >>> 11)) + word;
  return word >>> 0;
}

class Stream {
  readonly #key: () => string;
  #words: Int32Array | null = null;
  #origin = "";
  #forks = 0;

  /** `key` is called at the first draw, so an evaluation that draws nothing does not read the whole state. */
  constructor(key: () => string) {
    this.#key = key;
  }

  /** Returns a factory of named substreams. They are independent of the numbers that this stream has drawn. */
  fork(): (name: () => string) => Stream {
    const number = this.#forks++;
    return (name) =>
      new Stream(() => {
        this.#begin();
        return `${this.#origin} ${number} ${name()}`;
      });
  }

  next(): number {
    return nextWord(this.#begin());
  }

  #begin(): Int32Array {
    if (this.#words !== null) return this.#words;
    const key = this.#key();
    const hashes = [0x9e3779b1, 0x85ebca6b, 0xc2b2ae35, 0x27d4eb2f].map((factor) => {
      let hash = factor;
      for (let at = 0; at < key.length; at++)
        hash = Math.imul(hash ^ (hash >>> 15) ^ key.charCodeAt(at), factor);
      return hash;
    });
    this.#words = Int32Array.from(hashes);
    this.#origin = hashes.join();
    for (let count = 0; count < 12; count++) this.next();
    return this.#words;
  }
}

let current: Stream | null = null;

let drawCount = 0;

export const drawsSoFar = (): number => drawCount;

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
 * Wraps a lazily called function so that its random draws depend only on its argument, not on when or how often it is
 * called. To do so, it forks the current stream.
 *
 * If `draws` is false, it must not fork, because each fork changes the numbers that later forks yield. A constant is
 * computed only once, so a fork inside it would make the first evaluation of a formula differ from the later ones.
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

/** Returns a random number in [0, 1). */
export function fraction(): number {
  drawCount++;
  return ((current!.next() >>> 11) * 2 ** 32 + current!.next()) / 2 ** 53;
}

/**
 * Random numbers that every thread can reproduce. Each evaluation of a formula has its own stream, determined by the
 * seed, the formula, its arguments and the whole state. A random formula is therefore a pure function of the state, so
 * it can be cached, audited and replayed.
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

  /** Returns a factory of named substreams. They are independent of the numbers that this stream has drawn. */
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
    for (let count = 0; count < 12; count++) this.next();
    return this.#words;
  }
}

let current: Stream | null = null;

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

/** A single-threaded set of fixed-length keys of non-negative integers. At its largest size it drops all keys. */
const WORDS_MIN = 2 ** 10;
const WORDS_MAX = 2 ** 23;

export class KeySet {
  readonly #length: number;
  #words: Int32Array;
  #mask: number;
  #size = 0;

  constructor(length: number) {
    this.#length = length;
    // The table has room for at least one key, however long the keys are.
    this.#mask = 2 ** Math.max(0, Math.floor(Math.log2(WORDS_MIN / length))) - 1;
    this.#words = new Int32Array((this.#mask + 1) * length);
  }

  hashOf(keys: Int32Array, from: number): number {
    let hash = 0;
    for (let n = 0; n < this.#length; n++)
      hash = Math.imul(hash ^ keys[from + n], 0x9e3779b1) ^ (hash >>> 15);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    return hash ^ (hash >>> 13);
  }

  /** Prefetches the word at which a look-up will start. */
  firstWordAt(hash: number): number {
    return this.#words[(hash & this.#mask) * this.#length];
  }

  /** Returns the position of a key, or of the free slot for it. A key's first word is stored + 1, as 0 means free. */
  #find(keys: Int32Array, from: number, hash: number): number {
    const words = this.#words;
    const length = this.#length;
    const mask = this.#mask;
    const first = keys[from] + 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const at = slot * length;
      if (words[at] === 0) return at;
      if (words[at] !== first) continue;
      let n = 1;
      while (n < length && words[at + n] === keys[from + n]) n++;
      if (n === length) return at;
    }
  }

  has(keys: Int32Array, from = 0, hash = this.hashOf(keys, from)): boolean {
    return this.#words[this.#find(keys, from, hash)] !== 0;
  }

  add(keys: Int32Array, from = 0, hash = this.hashOf(keys, from)): void {
    const at = this.#find(keys, from, hash);
    if (this.#words[at] !== 0) return;
    this.#words[at] = keys[from] + 1;
    for (let n = 1; n < this.#length; n++) this.#words[at + n] = keys[from + n];
    if (++this.#size > this.#mask * 0.5) this.#grow();
  }

  #grow(): void {
    const old = this.#words;
    const length = this.#length;
    this.#size = 0;
    if (old.length * 2 > WORDS_MAX) {
      old.fill(0);
      return;
    }
    this.#words = new Int32Array(old.length * 2);
    this.#mask = this.#mask * 2 + 1;
    for (let at = 0; at < old.length; at += length) {
      if (old[at] === 0) continue;
      old[at]--;
      this.add(old, at);
    }
  }
}

/** A list of 32-bit integers that grows at its end. */
export class Words {
  /** A later `push` may replace this array. */
  all = new Int32Array(1024);
  length = 0;

  push(word: number): void {
    if (this.length === this.all.length) this.reserve(1);
    this.all[this.length++] = word;
  }

  /** Makes room for `count` more words. */
  reserve(count: number): void {
    if (this.length + count <= this.all.length) return;
    const larger = new Int32Array(2 * (this.length + count));
    larger.set(this.all);
    this.all = larger;
  }
}

/** Lists of integers, one for each key, that never change. */
export interface Index {
  /** The list of `key` is in `words`, from `starts[key]` to `starts[key + 1]`. */
  readonly starts: Int32Array;
  readonly words: Int32Array;
}

/** Groups pairs of a key and a word by their key. Each list keeps the order of the pairs. */
export function indexOf({ all, length }: Words, keyCount: number): Index {
  const starts = new Int32Array(keyCount + 1);
  for (let at = 0; at < length; at += 2) starts[all[at]]++;
  for (let key = 0; key < keyCount; key++) starts[key + 1] += starts[key];
  const words = new Int32Array(length / 2);
  for (let at = length - 2; at >= 0; at -= 2) words[--starts[all[at]]] = all[at + 1];
  return { starts, words };
}

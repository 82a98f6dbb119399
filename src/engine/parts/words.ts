/** Hashing, comparing, growing and sorting of 32-bit words. */

export function avalanche(word: number): number {
  let hash = word;
  hash ^= hash >>> 16;
  hash = Math.imul(hash, 0x7feb352d);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x846ca68b);
  return hash ^ (hash >>> 16);
}

export function hashWords(words: Int32Array, count: number): number {
  let hash = count;
  for (let at = 0; at < count; at++) hash = Math.imul(hash ^ words[at], 0x9e3779b1) ^ (hash >>> 13);
  return avalanche(hash);
}

export function equalWords(a: Int32Array, from: number, b: Int32Array, count: number): boolean {
  for (let at = 0; at < count; at++) if (a[from + at] !== b[at]) return false;
  return true;
}

/** Returns a copy of `words` with room for at least `length` words. The new words are 0. */
export function grown(words: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(2 ** Math.ceil(Math.log2(length)));
  larger.set(words);
  return larger;
}

/** Returns `words` if `at` is a valid index into it, else a copy that is long enough. */
export function withRoomFor(words: Int32Array, at: number): Int32Array {
  return at < words.length ? words : grown(words, at + 2);
}

/** Sorts pairs of words by their first word, in place. Insertion sort suits them: they are few and nearly sorted. */
export function sortPairs(words: number[]): number[] {
  for (let n = 2; n < words.length; n += 2) {
    const key = words[n];
    const count = words[n + 1];
    let at = n;
    for (; at > 0 && words[at - 2] > key; at -= 2) {
      words[at] = words[at - 2];
      words[at + 1] = words[at - 1];
    }
    words[at] = key;
    words[at + 1] = count;
  }
  return words;
}

/** Continues the hash FNV-1a with the characters of a text. */
export function fnv(text: string, start = 0x811c9dc5): number {
  let hash = start;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

export function hashOfText(text: string): number {
  return avalanche(fnv(text));
}

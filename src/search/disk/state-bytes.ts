/**
 * Encodes a state for files, as a sequence of part ids. Each id takes one to five bytes; smaller ids take fewer.
 *
 * The byte strings sort in the same order as the ids, and do not depend on the bit layout of states in memory. No
 * string is a prefix of another, so a prefix comparison finds a state even if a label follows it.
 */

/** Ids below these take one, two, three and four bytes; all others take five. */
const ONE = 2 ** 7;
const TWO = ONE + 2 ** 14;
const THREE = TWO + 2 ** 21;
const FOUR = THREE + 2 ** 28;

const ID_BYTES_MAX = 5;

/** The states on disk are split into this many partitions, which are sorted and merged independently. */
export const PARTITIONS = 128;

export function stateBytesMax(slotCount: number): number {
  return slotCount * ID_BYTES_MAX;
}

/** Writes a state at offset `at`, with its slots in the given order. Returns the end offset. */
export function encodeState(ids: Int32Array, order: Int32Array, bytes: Uint8Array, at: number): number {
  let end = at;
  for (let n = 0; n < order.length; n++) {
    const id = ids[order[n]];
    if (id < ONE) bytes[end++] = id;
    else if (id < TWO) {
      const rest = id - ONE;
      bytes[end++] = 0x80 | (rest >>> 8);
      bytes[end++] = rest;
    } else if (id < THREE) {
      const rest = id - TWO;
      bytes[end++] = 0xc0 | (rest >>> 16);
      bytes[end++] = rest >>> 8;
      bytes[end++] = rest;
    } else {
      const isLong = id >= FOUR;
      const rest = isLong ? id : id - THREE;
      if (isLong) bytes[end++] = 0xf0;
      bytes[end++] = isLong ? rest >>> 24 : 0xe0 | (rest >>> 24);
      bytes[end++] = rest >>> 16;
      bytes[end++] = rest >>> 8;
      bytes[end++] = rest;
    }
  }
  return end;
}

/** Reads the state at offset `at` into `ids`. Returns the end offset. */
export function decodeState(bytes: Uint8Array, order: Int32Array, at: number, ids: Int32Array): number {
  let end = at;
  for (let n = 0; n < order.length; n++) {
    const slot = order[n];
    const first = bytes[end++];
    if (first < 0x80) ids[slot] = first;
    else if (first < 0xc0) ids[slot] = ONE + (((first & 0x3f) << 8) | bytes[end++]);
    else if (first < 0xe0) ids[slot] = TWO + (((first & 0x1f) << 16) | (bytes[end++] << 8) | bytes[end++]);
    else {
      const top = first < 0xf0 ? first & 0x0f : bytes[end++];
      const rest = (top << 24) | (bytes[end++] << 16) | (bytes[end++] << 8) | bytes[end++];
      ids[slot] = first < 0xf0 ? THREE + rest : rest;
    }
  }
  return end;
}

export function partitionOf(ids: Int32Array): number {
  let hash = 0;
  for (let n = 0; n < ids.length; n++) {
    hash = Math.imul(hash ^ ids[n], 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return Math.imul(hash, 0x85ebca6b) >>> 25;
}

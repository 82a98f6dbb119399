/**
 * A block encodes states for other processes. A part is the value in one slot of a state, and part ids are local to a
 * process. So a block lists each distinct part once, in canonical encoding. A state is a row of indices into that list.
 *
 * Layout, in little-endian words: the state count, part count and slot count; the state variable of each part; the end
 * offset of each part; the bytes of all parts, padded to a word. The states follow, with 1, 2 or 4 bytes per index.
 */
import { grown } from "../../search/grown.ts";
import { IntList } from "../../spec/int-list.ts";

const HEADER_WORDS = 3;

/** The value in one slot of a state: the index of its state variable (`kind`), and the value's canonical encoding. */
export interface PartContent {
  readonly kind: number;
  readonly bytes: Uint8Array;
}

/** Collects states into blocks. It can be reused after `finish`. */
export class BlockWriter {
  readonly #kindAt: Int32Array;
  readonly #bytesOf: (kind: number, part: number) => Uint8Array;
  /** `#placeOf[variable][partId]` is 1 plus the part's index in the current block, or 0 if it is not in the block. */
  readonly #placeOf: Int32Array[];
  readonly #parts: (PartContent & { readonly id: number })[] = [];
  readonly #places = new IntList();

  constructor(kindAt: Int32Array, bytesOf: (kind: number, part: number) => Uint8Array) {
    this.#kindAt = kindAt;
    this.#bytesOf = bytesOf;
    this.#placeOf = Array.from({ length: Math.max(...new Set(kindAt)) + 1 }, () => new Int32Array(64));
  }

  /** Adds the state vector at `ids[start]`. */
  add(ids: Int32Array, start = 0): void {
    const kindAt = this.#kindAt;
    for (let at = 0; at < kindAt.length; at++) this.#places.push(this.#place(kindAt[at], ids[start + at]));
  }

  #place(kind: number, id: number): number {
    if (id >= this.#placeOf[kind].length) this.#placeOf[kind] = grown(this.#placeOf[kind], id + 1);
    const places = this.#placeOf[kind];
    places[id] ||= this.#parts.push({ kind, id, bytes: this.#bytesOf(kind, id) });
    return places[id] - 1;
  }

  /** Returns a block of the states that were added since the previous call. */
  finish(): Uint8Array {
    const block = encodeBlock(this.#parts, this.#places.toArray(), this.#kindAt.length);
    for (const { kind, id } of this.#parts.splice(0)) this.#placeOf[kind][id] = 0;
    this.#places.length = 0;
    return block;
  }
}

/** Encodes a block. `places` has `slotCount` indices into `parts` for each state. */
function encodeBlock(parts: readonly PartContent[], places: Int32Array, slotCount: number): Uint8Array {
  const contentBytes = parts.reduce((sum, { bytes }) => sum + bytes.length, 0);
  const placesAt = 4 * (HEADER_WORDS + 2 * parts.length + Math.ceil(contentBytes / 4));
  const width = widthFor(parts.length);
  const block = new Uint8Array(placesAt + places.length * width);
  const view = new DataView(block.buffer);
  for (const [n, word] of [places.length / slotCount, parts.length, slotCount].entries())
    view.setUint32(4 * n, word, true);
  const contentsAt = 4 * (HEADER_WORDS + 2 * parts.length);
  let end = 0;
  for (const [n, { kind, bytes }] of parts.entries()) {
    block.set(bytes, contentsAt + end);
    end += bytes.length;
    view.setUint32(4 * (HEADER_WORDS + n), kind, true);
    view.setUint32(4 * (HEADER_WORDS + parts.length + n), end, true);
  }
  for (let n = 0, at = placesAt; n < places.length; n++, at += width)
    if (width === 1) block[at] = places[n];
    else if (width === 2) view.setUint16(at, places[n], true);
    else view.setUint32(at, places[n], true);
  return block;
}

/** Decodes a block. `places` has `slotCount` indices into `parts` for each state. */
export function decodeBlock(block: Uint8Array) {
  const view = new DataView(block.buffer, block.byteOffset, block.length);
  const word = (at: number): number => view.getUint32(4 * at, true);
  const [stateCount, partCount, slotCount] = [word(0), word(1), word(2)];
  const contentsAt = 4 * (HEADER_WORDS + 2 * partCount);
  let start = 0;
  const parts = Array.from({ length: partCount }, (_, n) => {
    const end = word(HEADER_WORDS + partCount + n);
    const bytes = block.subarray(contentsAt + start, contentsAt + end);
    start = end;
    return { kind: word(HEADER_WORDS + n), bytes };
  });
  const places = new Int32Array(stateCount * slotCount);
  const width = widthFor(partCount);
  let at = contentsAt + 4 * Math.ceil(start / 4);
  if (at + places.length * width !== block.length) throw new Error("Spark delivered truncated state data");
  for (let n = 0; n < places.length; n++, at += width)
    places[n] = width === 1 ? block[at] : width === 2 ? view.getUint16(at, true) : view.getUint32(at, true);
  return { stateCount, slotCount, parts, places };
}

function widthFor(partCount: number): number {
  return partCount <= 2 ** 8 ? 1 : partCount <= 2 ** 16 ? 2 : 4;
}

// This encoding maps each byte to one character.
const LATIN = new TextDecoder("latin1");

/** Returns a string that is equal only for equal parts. */
export function keyOf({ kind, bytes }: PartContent): string {
  return `${kind} ${LATIN.decode(bytes)}`;
}

/**
 * A block encodes states for other processes. A part is the value in one slot of a state, and part ids are local to a
 * process. So a block lists each distinct part once, in canonical encoding. A state is a row of indices into that list.
 *
 * Layout, in little-endian words: the state count, part count and slot count; the state variable of each part; the end
 * offset of each part; the bytes of all parts, padded to a word. The states follow, with 1, 2 or 4 bytes per index.
 */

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
  #kinds: number[] = [];
  #ids: number[] = [];
  #places = new Int32Array(1024);
  #length = 0;

  constructor(kindAt: Int32Array, kindCount: number, bytesOf: (kind: number, part: number) => Uint8Array) {
    this.#kindAt = kindAt;
    this.#bytesOf = bytesOf;
    this.#placeOf = Array.from({ length: kindCount }, () => new Int32Array(64));
  }

  add(ids: Int32Array): void {
    const end = this.#length + ids.length;
    if (end > this.#places.length) this.#places = grown(this.#places, end);
    for (let at = 0; at < ids.length; at++)
      this.#places[this.#length + at] = this.#place(this.#kindAt[at], ids[at]);
    this.#length = end;
  }

  #place(kind: number, id: number): number {
    let places = this.#placeOf[kind];
    if (id >= places.length) {
      places = grown(places, id + 1);
      this.#placeOf[kind] = places;
    }
    if (places[id] === 0) {
      this.#kinds.push(kind);
      places[id] = this.#ids.push(id);
    }
    return places[id] - 1;
  }

  /** Returns a block of the states that were added since the previous call. */
  finish(): Uint8Array {
    const contents = this.#ids.map((id, n) => this.#bytesOf(this.#kinds[n], id));
    for (const [n, id] of this.#ids.entries()) this.#placeOf[this.#kinds[n]][id] = 0;
    const block = encodeBlock(
      contents.map((bytes, n) => ({ kind: this.#kinds[n], bytes })),
      this.#places.subarray(0, this.#length),
      this.#kindAt.length,
    );
    this.#kinds = [];
    this.#ids = [];
    this.#length = 0;
    return block;
  }
}

function grown(words: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const made = new Int32Array(2 ** Math.ceil(Math.log2(length)));
  made.set(words);
  return made;
}

/** Encodes a block. `places` has `slotCount` indices into `parts` for each state. */
export function encodeBlock(
  parts: readonly PartContent[],
  places: Int32Array,
  slotCount: number,
): Uint8Array {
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
  let at = placesAt;
  for (let n = 0; n < places.length; n++) {
    const place = places[n];
    block[at++] = place;
    if (width > 1) block[at++] = place >>> 8;
    if (width > 2) {
      block[at++] = place >>> 16;
      block[at++] = place >>> 24;
    }
  }
  return block;
}

export class StateBlock {
  readonly stateCount: number;
  readonly slotCount: number;
  readonly parts: readonly PartContent[];
  /** `slotCount` indices into `parts` for each state. */
  readonly places: Int32Array;

  constructor(block: Uint8Array) {
    const view = new DataView(block.buffer, block.byteOffset, block.length);
    const word = (at: number): number => view.getUint32(4 * at, true);
    const partCount = word(1);
    this.stateCount = word(0);
    this.slotCount = word(2);
    const contentsAt = 4 * (HEADER_WORDS + 2 * partCount);
    let start = 0;
    this.parts = Array.from({ length: partCount }, (_, n) => {
      const end = word(HEADER_WORDS + partCount + n);
      const bytes = block.subarray(contentsAt + start, contentsAt + end);
      start = end;
      return { kind: word(HEADER_WORDS + n), bytes };
    });
    const places = new Int32Array(this.stateCount * this.slotCount);
    const width = widthFor(partCount);
    let at = contentsAt + 4 * Math.ceil(start / 4);
    if (at + places.length * width !== block.length) throw new Error("Spark delivered truncated state data");
    for (let n = 0; n < places.length; n++, at += width)
      places[n] =
        width === 1
          ? block[at]
          : width === 2
            ? block[at] | (block[at + 1] << 8)
            : block[at] | (block[at + 1] << 8) | (block[at + 2] << 16) | (block[at + 3] << 24);
    this.places = places;
  }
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

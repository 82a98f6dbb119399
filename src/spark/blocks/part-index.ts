/** Numbers the distinct parts of any number of blocks. Parts are compared by content, and are not decoded. */
import { withRoomFor } from "../../engine/parts/words.ts";
import { pieceEnds } from "./pieces.ts";
import { SequenceSet } from "./sequence-set.ts";
import type { StateBlock } from "./state-block.ts";

export class PartIndex {
  /** A piece is its length in bytes, and then its bytes, padded with zeros to a word. */
  readonly pieces = new SequenceSet();
  /** A part is its state variable, and then the numbers of its pieces. */
  readonly parts = new SequenceSet();
  #key: Int32Array = new Int32Array(64);

  /** The memory that the content of the parts takes. */
  get byteCount(): number {
    return this.pieces.words.byteLength + this.parts.words.byteLength;
  }

  /** Returns the number of a part, given the index of its state variable and its canonical encoding. */
  intern(kind: number, bytes: Uint8Array): number {
    const ends = pieceEnds(bytes);
    const pieces = ends.map((end, n) => this.#internPiece(bytes, n === 0 ? 0 : ends[n - 1], end));
    const key = this.#keyFor(1 + pieces.length);
    key[0] = kind;
    key.set(pieces, 1);
    return this.parts.numberOf(key, 1 + pieces.length, true);
  }

  #internPiece(bytes: Uint8Array, start: number, end: number): number {
    const length = 1 + Math.ceil((end - start) / 4);
    const key = this.#keyFor(length).fill(0, 0, length);
    key[0] = end - start;
    for (let at = 0; at < end - start; at++) key[1 + (at >> 2)] |= bytes[start + at] << (8 * (at & 3));
    return this.pieces.numberOf(key, length, true);
  }

  #keyFor(length: number): Int32Array {
    this.#key = withRoomFor(this.#key, length);
    return this.#key;
  }

  /** Returns the number of each part of a block. A new part is added if `adds`, and else gets -1. */
  numbersOf({ pieces, parts }: StateBlock, adds: boolean): Int32Array {
    const pieceNumbers: number[] = [];
    for (let at = 0; at < pieces.length;) {
      const length = pieces[at++];
      const key = this.#keyFor(length);
      for (let n = 0; n < length; n++) key[n] = pieces[at++];
      pieceNumbers.push(this.pieces.numberOf(key, length, adds));
    }
    const numbers: number[] = [];
    for (let at = 0; at < parts.length;) {
      const length = parts[at++];
      const key = this.#keyFor(length);
      key[0] = parts[at++];
      for (let n = 1; n < length; n++) key[n] = pieceNumbers[parts[at++]];
      numbers.push(this.parts.numberOf(key, length, adds));
    }
    return new Int32Array(numbers);
  }

  kindOf(part: number): number {
    return this.parts.words[this.parts.starts[part]];
  }

  bytesOf(part: number): Uint8Array {
    const { words, starts } = this.pieces;
    const pieces = this.parts.words.subarray(this.parts.starts[part] + 1, this.parts.starts[part + 1]);
    return Buffer.concat(
      Array.from(
        pieces,
        (piece) => new Uint8Array(words.buffer, 4 * (starts[piece] + 1), words[starts[piece]]),
      ),
    );
  }
}

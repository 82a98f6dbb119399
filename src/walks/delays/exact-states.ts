/** The stored states of a search that claims its coverage. It compares them word by word, so it never merges two states. */
import { equalWords, hashWords, withRoomFor } from "../../engine/parts/words.ts";

const PLACES_MIN = 1024;

export class ExactStates {
  count = 0;
  /** Each key follows its length. The first word is unused, so that 0 marks a free place. */
  #keys: Int32Array = new Int32Array(PLACES_MIN);
  #end = 1;
  /** A hash table of offsets into `#keys`. Its size is a power of two. */
  #places = new Int32Array(PLACES_MIN);

  get bytes(): number {
    return this.#keys.byteLength + this.#places.byteLength;
  }

  /** Adds a key. Returns false if it was there already. */
  add(key: readonly number[]): boolean {
    const start = this.#end;
    this.#keys = withRoomFor(this.#keys, start + key.length);
    this.#keys[start] = key.length;
    this.#keys.set(key, start + 1);
    const place = this.#placeOf(start);
    if (this.#places[place] !== 0) return false;
    this.#places[place] = start;
    this.#end += 1 + key.length;
    if (2 * ++this.count > this.#places.length) this.#grow();
    return true;
  }

  /** Returns the place of an equal key, or the free place for the key at the offset `start`. */
  #placeOf(start: number): number {
    const places = this.#places;
    const mask = places.length - 1;
    const words = this.#keys.subarray(start, start + 1 + this.#keys[start]);
    let place = hashWords(words, words.length) & mask;
    while (places[place] !== 0 && !equalWords(this.#keys, places[place], words, words.length))
      place = (place + 1) & mask;
    return place;
  }

  #grow(): void {
    const old = this.#places;
    this.#places = new Int32Array(2 * old.length);
    for (const start of old) if (start !== 0) this.#places[this.#placeOf(start)] = start;
  }
}

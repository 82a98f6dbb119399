/** Converts between the ids of parts and a front end's own values, with one worker's caches. */
import type { Encoding } from "../../spec/model/front-end.ts";
import { PartCache } from "../parts/part-cache.ts";
import type { PartStore } from "../parts/part-store.ts";

/** The size of each of the two generations of a cache, in encoded bytes. */
const CACHED_BYTES_MAX = 2 ** 24;

/** Estimated overhead of a cached value, in bytes. */
const VALUE_BYTES = 32;

/** The number of recently read parts that are kept for each slot. A power of 2. */
const RECENT = 64;

export class PlainParts {
  readonly #parts: PartStore;
  readonly #encoding: Encoding;
  readonly #values = new PartCache<unknown>(CACHED_BYTES_MAX);
  /** By hash: the last value with that hash, and its id. */
  readonly #ids = new PartCache<{ readonly value: unknown; readonly id: number }>(CACHED_BYTES_MAX);
  /** By slot and by the low bits of an id: the part that was read last, and its value. */
  readonly #lastIds: Int32Array;
  readonly #lastValues: unknown[];

  constructor(parts: PartStore, encoding: Encoding) {
    this.#parts = parts;
    this.#encoding = encoding;
    this.#lastIds = new Int32Array(RECENT * parts.kindAt.length).fill(-1);
    this.#lastValues = Array.from(this.#lastIds, () => null);
  }

  valueOf(slot: number, id: number): unknown {
    const at = RECENT * slot + (id & (RECENT - 1));
    if (this.#lastIds[at] !== id) {
      this.#lastValues[at] = this.#decoded(slot, id);
      this.#lastIds[at] = id;
    }
    return this.#lastValues[at];
  }

  #decoded(slot: number, id: number): unknown {
    const parts = this.#parts;
    const kind = parts.kindAt[slot];
    const known = this.#values.get(kind, id);
    if (known !== undefined) return known;
    const { buffer, byteOffset, length } = parts.viewOf(kind, id);
    const value = this.#encoding.decode(Buffer.from(buffer, byteOffset, length).toString("latin1"), slot);
    this.#values.put(kind, id, value, VALUE_BYTES + length);
    return value;
  }

  idOf(kind: number, value: unknown): number {
    const hash = this.#encoding.hashOf(value);
    const known = this.#ids.get(kind, hash);
    if (known !== undefined && this.#encoding.areSame(known.value, value)) return known.id;
    const encoded = this.#encoding.encode(value);
    const id = this.#parts.internEncoded(kind, Buffer.from(encoded, "latin1"));
    this.#ids.put(kind, hash, { value, id }, VALUE_BYTES + encoded.length);
    return id;
  }
}

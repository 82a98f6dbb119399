/** Converts between the ids of parts and a front end's own values, with one worker's caches. */
import type { Encoding } from "../../spec/model/front-end.ts";
import { PartCache } from "../parts/part-cache.ts";
import type { PartStore } from "../parts/part-store.ts";

/** The size of each of the two generations of a cache, in encoded bytes. */
const CACHED_BYTES_MAX = 2 ** 24;

/** Estimated overhead of a cached value, in bytes. */
const VALUE_BYTES = 32;

export class PlainParts {
  readonly #parts: PartStore;
  readonly #encoding: Encoding;
  readonly #values = new PartCache<unknown>(CACHED_BYTES_MAX);
  readonly #ids = new PartCache<number, string>(CACHED_BYTES_MAX);
  /** By slot: the part that was read last, and its value. Consecutive evaluations mostly read the same state. */
  readonly #lastIds: Int32Array;
  readonly #lastValues: unknown[];

  constructor(parts: PartStore, encoding: Encoding) {
    this.#parts = parts;
    this.#encoding = encoding;
    this.#lastIds = new Int32Array(parts.kindAt.length).fill(-1);
    this.#lastValues = Array.from(parts.kindAt, () => null);
  }

  valueOf(slot: number, id: number): unknown {
    if (this.#lastIds[slot] !== id) {
      this.#lastValues[slot] = this.#decoded(slot, id);
      this.#lastIds[slot] = id;
    }
    return this.#lastValues[slot];
  }

  #decoded(slot: number, id: number): unknown {
    const parts = this.#parts;
    const kind = parts.kindAt[slot];
    const known = this.#values.get(kind, id);
    if (known !== undefined) return known;
    const bytes = parts.bytesOf(parts.kinds[kind].members, parts.member(kind, id, 1));
    const value = this.#encoding.decode(Buffer.from(bytes).toString("latin1"), slot);
    this.#values.put(kind, id, value, VALUE_BYTES + bytes.length);
    return value;
  }

  idOf(kind: number, value: unknown): number {
    const encoded = this.#encoding.encode(value);
    const known = this.#ids.get(kind, encoded);
    if (known !== undefined) return known;
    const id = this.#parts.internEncoded(kind, Buffer.from(encoded, "latin1"));
    this.#ids.put(kind, encoded, id, VALUE_BYTES + encoded.length);
    return id;
  }
}

/** Converts states between the part ids of the search and the values of the cross-check's own copy of the model. */

import type { Engine } from "../../engine/engine.ts";
import type { Codec } from "../../engine/parts/codec.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { Model } from "../../spec/model/model.ts";

const VALUE_BYTES_MAX = 2 ** 20;

export class CopyValues {
  readonly #engine: Engine;
  readonly #copy: Model;
  readonly #codec: Codec;
  /** Caches the values decoded for the copy of the model. `valueBytes` is the total size of their encodings. */
  readonly #decoded = new Map<number | string, unknown>();
  #valueBytes = 0;

  /** `codec` belongs to `copy`. */
  constructor(engine: Engine, copy: Model, codec: Codec) {
    this.#engine = engine;
    this.#copy = copy;
    this.#codec = codec;
  }

  /** Decodes a state into values for the copy of the model, which has its own objects for scalarset members. */
  valuesOf(ids: Int32Array): Parts {
    return Array.from({ length: this.#copy.slotCount }, (_, at) => this.#valueAt(ids, at));
  }

  #valueAt(ids: Int32Array, slot: number): unknown {
    const { parts, values } = this.#engine;
    const kind = parts.kindAt[slot];
    const key = values.isSplitAt(slot) ? `${slot} ${ids.join()}` : ids[slot] * ids.length + kind;
    if (!this.#decoded.has(key)) {
      const bytes = values.bytesAt(ids, slot);
      this.#valueBytes += bytes.length;
      this.#decoded.set(key, this.#codec.decode(bytes));
    }
    return this.#decoded.get(key);
  }

  /** Empties `decoded` if it is large. Call it only between states, so that unchanged values keep their identity. */
  makeRoom(): void {
    if (this.#valueBytes < VALUE_BYTES_MAX) return;
    this.#decoded.clear();
    this.#valueBytes = 0;
  }

  /** Converts the values `after` to part ids. A value that is the same as in `before` takes its id from `known`. */
  idsOf(after: Parts, before: Parts, known: Int32Array | null): Int32Array {
    const { model, values, parts } = this.#engine;
    const ids = known?.slice() ?? new Int32Array(model.slotCount);
    after.forEach((value, at) => {
      if (known !== null && value === before[at]) return;
      // A split variable is looked up by the search model's own id objects, so convert the value to that model.
      values.put(ids, at, values.isSplitAt(at) ? parts.codec.decode(parts.codec.encode(value)) : value);
    });
    return ids;
  }

  /** Returns the state without ignored messages, as the search stores it. Properties are evaluated in it. */
  asStored(ids: Int32Array): Parts {
    return this.valuesOf(this.#withoutIgnored(ids));
  }

  #withoutIgnored(ids: Int32Array): Int32Array {
    const settled = ids.slice();
    this.#engine.ignored.settle(settled);
    return settled;
  }

  /** Returns the stored state that represents this one, or -1. */
  find(ids: Int32Array): number {
    const { space, memory } = this.#engine;
    return space.table.find(space.canonicalizer.representative(this.#withoutIgnored(ids), memory.arena));
  }
}

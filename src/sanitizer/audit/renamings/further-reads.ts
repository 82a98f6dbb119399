/** Collects the reads that the renamings of an evaluation make, and the evaluation itself does not. */

import { type Read, Recorder } from "../../../engine/evaluation/observe.ts";
import type { PartStore } from "../../../engine/parts/part-store.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";

export class FurtherReads {
  readonly #parts: PartStore;
  readonly #own = new Recorder();
  readonly #further = new Recorder();

  constructor(parts: PartStore, own: readonly Read[]) {
    this.#parts = parts;
    for (const { side, slot, field } of own) this.#own.note(side, slot, field);
  }

  get reads(): readonly Read[] {
    return this.#further.reads;
  }

  /** `back` maps `reads` to the ids of the evaluation. Returns whether the evaluation lacks one of them. */
  note(reads: readonly Read[], back: Renaming): boolean {
    const parts = this.#parts;
    let hasFurther = false;
    for (const read of reads) {
      const { side } = read;
      const slot = back.slots[read.slot];
      const field = parts.renameField(parts.kindAt[read.slot], read.field, back);
      if (this.#own.has({ side, slot, field })) continue;
      this.#further.note(side, slot, field);
      hasFurther = true;
    }
    return hasFurther;
  }
}

/** The two states that the properties are asked about. Tells each reader of a slot when that slot gets another object. */
import type { PartAt } from "../../engine/evaluation/observe.ts";
import type { Parts } from "../../engine/step/stepper.ts";

export interface SlotReader {
  forget(): void;
}

export class CheckedState {
  #parts: Parts = [];
  /** By slot: every reader that has ever read it. */
  readonly #readers: (Set<SlotReader> | undefined)[] = [];

  get parts(): Parts {
    return this.#parts;
  }

  moveTo(parts: Parts): void {
    const old = this.#parts;
    this.#parts = parts;
    for (let slot = 0; slot < this.#readers.length; slot++) {
      const readers = this.#readers[slot];
      if (readers !== undefined && parts[slot] !== old[slot]) for (const reader of readers) reader.forget();
    }
  }

  /** Returns `partAt`, but registers `reader` for each slot that it is called with. */
  registering(reader: SlotReader, partAt: PartAt): PartAt {
    return (slot) => {
      this.#readers[slot] ??= new Set();
      this.#readers[slot].add(reader);
      return partAt(slot);
    };
  }
}

/** An initial state is both `before` and `after`. */
export class CheckedStep {
  readonly before = new CheckedState();
  readonly after = new CheckedState();

  moveTo(before: Parts, after: Parts): void {
    this.before.moveTo(before);
    this.after.moveTo(after);
  }
}

/** Reads the rounds of real states. They only steer a search, so a wrong declaration cannot change a verdict. */

import type { Engine } from "../../../engine/engine.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";

/** Without a written or inferred `m.rounds`, every round is 0. */
export class RealRounds {
  readonly #engine: Engine;
  readonly #slots: readonly number[];
  readonly #ofRecords = new Map<number, number>();

  constructor({ engine }: ModelSystem) {
    this.#engine = engine;
    this.#slots = engine.model.roundsDefinition?.variable.kind.slots ?? [];
  }

  /** Returns the highest round of a node. */
  latestIn(state: Ids): number {
    return this.#slots.reduce((latest, slot) => Math.max(latest, this.#ofRecord(state[slot])), 0);
  }

  #ofRecord(record: number): number {
    const { model, parts } = this.#engine;
    const { variable, of } = model.roundsDefinition!;
    return this.#ofRecords.getOrInsertComputed(record, () =>
      numberFrom(() => of(parts.value(variable.kind.ordinal, record))),
    );
  }
}

/** A function of `m.rounds` may throw or return no number. The refusal reports that. */
function numberFrom(read: () => unknown): number {
  try {
    return Number(read()) || 0;
  } catch {
    return 0;
  }
}

/**
 * A node is *deposed* if it lags, and `keepsRound` is true for it, like a leader of an earlier term. If each round deposes
 * at most one node, and the initial round none, then these nodes have different rounds. The search assumes that until a
 * box refutes it.
 */

import type { Check } from "../../../engine/properties/check.ts";
import type { ComponentSlot } from "../../sets/components.ts";
import { hasField } from "../../sets/field-mask.ts";
import type { Box } from "../../sets/local-sets.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { LAGGING, OPEN } from "../renumbering/numbers.ts";

/** The facts about lagging nodes that a compact search has learned. The search starts again when a fact changes. */
export interface LagFacts {
  hasDistinctDeposed: boolean;
  /** The invariants with a disregarded failure (lagging-checks.ts). */
  readonly disregarded: Set<Check>;
}

export class Deposed {
  readonly #frame: RenumberingContext;
  readonly #facts: LagFacts;
  readonly #cells: readonly ComponentSlot[];
  /** By set: the round whose closing deposes one of its members; empty if there is none. */
  readonly #deposingRounds = new Map<number, readonly number[]>();

  constructor(frame: RenumberingContext, facts: LagFacts) {
    this.#frame = frame;
    this.#facts = facts;
    this.#cells = frame.clock.variable.slots.map((slot) => frame.space.sets.components.cellAt[slot]);
  }

  /** An answer of `keepsRound` counts only if it has read no round and no id, because these change while the node lags. */
  has(record: number): boolean {
    const { space, clock, occurrences } = this.#frame;
    const { parts } = space.engine;
    const { keeps, fields } = this.#frame.keepingOf(record);
    if (!keeps || !this.#facts.hasDistinctDeposed) return false;
    if (occurrences.inRecord(record, fields).length > 0) return false;
    const kind = parts.kinds[clock.variable.ordinal];
    return parts
      .content(kind, record)
      .every((id, at) => at === 0 || !hasField(fields, at) || parts.namesOf(kind.members, id) === 0);
  }

  /** Throws an AssumptionChanged if the closing of an open box refutes the assumption. */
  test(box: Box): void {
    const rounds = this.#cells.flatMap((cell) => this.#deposingRoundsOf(box[cell.component], cell));
    if (rounds.length === 0 || (rounds.length === 1 && rounds[0] === OPEN)) return;
    this.#facts.hasDistinctDeposed = false;
    throw new AssumptionChanged();
  }

  #deposingRoundsOf(set: number, cell: ComponentSlot): readonly number[] {
    return this.#deposingRounds.getOrInsertComputed(set, () => {
      const { space, clock } = this.#frame;
      const deposed = space.sets.sets
        .list(set)
        .map((local) => space.sets.partIn(local, cell))
        .find(
          (record) => clock.ofRecord(record) !== LAGGING && this.has(this.#frame.lagging(cell.slot, record)),
        );
      return deposed === undefined ? [] : [clock.ofRecord(deposed)];
    });
  }
}

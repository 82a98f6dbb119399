/**
 * Subsumption of budgets. If nothing reads a budget, a state with more of it left has all steps of the same state with
 * less, and every property gives the same answers on both. So the store compares boxes without these budgets, and then
 * compares the amounts. A budget that the spec reads is compared like any other variable (locality.ts).
 */

import type { PartStore } from "../../../engine/parts/part-store.ts";
import { claimsIn } from "../../../spec/state/budgets.ts";
import type { BoxSpace } from "../box-space.ts";
import { CENTRE, type ComponentSlot } from "../components.ts";
import type { LocalFunction, LocalSets } from "../local-sets.ts";

export class BudgetSubsumption {
  readonly #sets: LocalSets;
  readonly #parts: PartStore;
  readonly #cells: readonly ComponentSlot[];
  readonly #refilling: LocalFunction;
  /** By centre: the amount that is left of each budget. */
  readonly #amounts = new Map<number, readonly number[]>();

  constructor({ sets, engine: { parts }, locality }: BoxSpace) {
    this.#sets = sets;
    this.#parts = parts;
    this.#cells = [...locality.unreadBudgets];
    this.#refilling = sets.mapping(CENTRE, (local) => {
      const row = sets.locals.list(local);
      // Any fixed amount would do. A new one would count as reached for `Rounds`.
      for (const { position, variable } of this.#cells)
        row[position] = parts.intern(variable.ordinal, variable.limit);
      return sets.locals.intern(row);
    });
  }

  /** Returns the same set for all centres that differ only in unread budgets. */
  without(centre: number): number {
    return this.#sets.image(centre, this.#refilling);
  }

  /** Whether one centre has at least as much of each unread budget as another, and no further claim on it. */
  covers(centre: number, other: number): boolean {
    if (centre === other) return true;
    const ours = this.#amountsIn(centre);
    return this.#amountsIn(other).every(
      (amount, at) => Math.floor(amount) <= ours[at] && (claimsIn(ours[at]) & ~claimsIn(amount)) === 0,
    );
  }

  /** Returns the sum of the limited amounts. */
  totalIn(centre: number): number {
    return this.#amountsIn(centre)
      .filter(Number.isFinite)
      .reduce((sum, amount) => sum + Math.floor(amount), 0);
  }

  #amountsIn(centre: number): readonly number[] {
    return this.#amounts.getOrInsertComputed(centre, () => {
      const local = this.#sets.firstOf(centre);
      return this.#cells.map(
        (cell) => this.#parts.value(cell.variable.ordinal, this.#sets.partIn(local, cell)) as number,
      );
    });
  }
}

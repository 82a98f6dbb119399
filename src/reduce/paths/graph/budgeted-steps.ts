/**
 * Lemma 3: the budgeted steps of a behaviour form a multiset of classes, and a vertex's mask says which of them its node has made.
 * Equal budgeted steps get their bits in the order of time.
 */
import { Rows } from "../../sets/tables.ts";
import { UNREAD } from "../local/calls.ts";
import type { RowLayout } from "../local/layout.ts";
import type { NodeRow } from "../local/rows.ts";
import { LOWER_BOUNDS, Unfit } from "../obstacles.ts";

/** A mask has one bit for each budgeted step. */
export const BUDGETED_STEPS_MAX = 30;

/**
 * A class of steps that spend a budget, as text that means the same in every worker and under all precisions.
 * It is the JSON of a BudgetedStepData.
 */
export type BudgetedStep = string;

export type BudgetedStepData = readonly [
  node: number,
  budget: number,
  /** The amount that the step has read of its budget, or UNREAD. */
  amount: number,
  /** The new value of each changed field that is always concrete, in the order of the slots. */
  changes: readonly (readonly [slot: number, field: number, encodedInHex: string])[],
];

export function dataOf(budgeted: BudgetedStep): BudgetedStepData {
  return JSON.parse(budgeted) as BudgetedStepData;
}

export class BudgetedStepClasses {
  readonly #layout: RowLayout;
  readonly #keys = new Rows();
  readonly #budgetedSteps: BudgetedStep[] = [];

  constructor(layout: RowLayout) {
    this.#layout = layout;
  }

  /** Returns the class of a step between two projections. */
  of(from: NodeRow, to: NodeRow, budget: number, amount: number): BudgetedStep {
    const key = [from.node, budget, amount];
    for (const { offset, field } of this.#layout.columns[from.node])
      if (from.values[offset] !== to.values[offset] && field!.precision === "concrete")
        key.push(offset, to.values[offset]);
    const id = this.#keys.intern(key);
    this.#budgetedSteps[id] ??= JSON.stringify([from.node, budget, amount, this.#changes(from, to)]);
    return this.#budgetedSteps[id];
  }

  #changes(from: NodeRow, to: NodeRow): BudgetedStepData[3] {
    const layout = this.#layout;
    return layout.nodes.all[from.node].slots
      .flatMap((slot) => layout.storedAt(slot)!)
      .filter(({ field }) => field.precision === "concrete")
      .flatMap(({ slot, field, columns: [{ offset }] }) => {
        if (from.values[offset] === to.values[offset]) return [];
        const bytes = layout.engine.parts.bytesOf(field.kind, to.values[offset]);
        return [[slot, field.index, Buffer.from(bytes).toString("hex")] as const];
      });
  }
}

/** The budgeted steps of one case. */
export class BudgetedSteps {
  readonly all: readonly BudgetedStep[];
  /** By budget: its amount at the start, and after all budgeted steps. */
  readonly amounts: readonly number[];
  readonly rests: readonly number[];
  /** By budgeted step: a mask of those that must come before it. */
  readonly earlier: readonly number[];
  readonly #data: readonly BudgetedStepData[];
  readonly #masks = new Map<BudgetedStep, number>();

  constructor(all: readonly BudgetedStep[], amounts: readonly number[]) {
    if (all.length > BUDGETED_STEPS_MAX)
      throw new Unfit(`a behaviour may spend budgets over ${BUDGETED_STEPS_MAX} times`, LOWER_BOUNDS);
    this.all = all;
    this.amounts = amounts;
    this.#data = all.map(dataOf);
    this.rests = amounts.map(
      (amount, at) => amount - this.#data.filter(([, budget]) => budget === at).length,
    );
    // Budgets only fall, so of two budgeted steps that have read theirs, the one that has read more came first.
    this.earlier = this.#data.map(([, budget, amount]) =>
      this.#maskOf(([, other, read]) => other === budget && amount !== UNREAD && read > amount),
    );
  }

  get fullMask(): number {
    return 2 ** this.all.length - 1;
  }

  maskOfNode(index: number): number {
    return this.#maskOf(([node]) => node === index);
  }

  /** Returns the index of the next budgeted step of this class after those in `spent`; -1 if the case has no further one. */
  next(budgeted: BudgetedStep, spent: number): number {
    const equal = this.#masks.getOrInsertComputed(budgeted, () =>
      this.#maskOf((_, at) => this.all[at] === budgeted),
    );
    const open = equal & ~spent;
    return open === 0 ? -1 : 31 - Math.clz32(open & -open);
  }

  #maskOf(isMember: (budgeted: BudgetedStepData, at: number) => boolean): number {
    return this.#data.reduce((mask, budgeted, at) => (isMember(budgeted, at) ? mask | (1 << at) : mask), 0);
  }
}

/** The calls `s.spend` and `s.left`, and `s.within` on a lifted bound. */

import { liftedTestIn, observeUse, runningFunction } from "../doubts.ts";
import { RuleError } from "../errors.ts";
import { UNLIMITED } from "../faults/amounts.ts";
import { Scoped } from "../scoped.ts";
import { show } from "../values/show.ts";
import { expectRole, type Role, type StateVariable } from "./state-variable.ts";
import type { Bound, Budget } from "./variables.ts";

const BUDGETS: readonly Role[] = ["budget"];
const AMOUNT_MAX = 1_000_000;

/** Whether a budget never runs out. Such a budget is no part of the state (faults/unlimited.ts). */
export function isUnlimited({ kind }: Budget): boolean {
  return kind.limit === UNLIMITED;
}

export function expectSpendable(budget: Budget, amount: number): void {
  expectRole(budget.kind, BUDGETS, "spend");
  if (!Number.isInteger(amount) || amount < 0 || amount > AMOUNT_MAX)
    throw new RuleError(
      `spends ${show(amount)} of the budget ${budget.kind.name}; the amount must be an integer from 0 to ${AMOUNT_MAX}`,
    );
}

/** Refuses a read of an unlimited budget, because no answer would be right for every number of faults. */
function expectReadable(budget: Budget): void {
  expectRole(budget.kind, BUDGETS, "left");
  if (isUnlimited(budget))
    throw new RuleError(
      `reads the budget ${budget.kind.name} with left(), but a budget that is "any" counts nothing; give it a number, or remove the call`,
    );
}

/**
 * While this is set, `s.left` does not read a budget. It takes the amount before the step from here, and enters the limit if
 * there is none (reduce/rounds/relaxed/any-amounts.ts).
 */
export const supposedAmounts = new Scoped<Map<StateVariable, number> | null>(null);

/** A claim of the amount k is the bit 2^-k of the budget's value. So many bits fit beside the amount that is left. */
export const CLAIMS_MAX = 30;

/** Returns the claimed amounts in the value of a budget, as bits. */
export function claimsIn(part: number): number {
  return (part % 1) * 2 ** CLAIMS_MAX;
}

interface Spend {
  readonly kind: StateVariable;
  readonly operand: unknown;
}

export function spentOf(budget: StateVariable, operations: readonly Spend[]): number {
  return operations.reduce(
    (sum, { kind, operand }) => (kind === budget ? sum + (operand as number) : sum),
    0,
  );
}

/** Implements `s.left`. `operations` returns those of the step so far. */
export function amountLeft(budget: Budget, read: () => unknown, operations: () => readonly Spend[]): number {
  expectReadable(budget);
  const { kind } = budget;
  const amounts = supposedAmounts.value;
  if (amounts === null) return Math.floor(read() as number);
  if (!amounts.has(kind)) amounts.set(kind, kind.limit);
  // As in a real read, a spend of too much changes nothing until the outcome is dropped.
  return operations()
    .map((one) => spentOf(kind, [one]))
    .reduce((left, spent) => (spent > left ? left : left - spent), amounts.get(kind)!);
}

export interface BoundTest {
  readonly bound: Bound;
  readonly amount: number;
}

/** For each lifted bound that a call treats as finite, the least amount that exceeds it. */
export type Exceeding = ReadonlyMap<Bound, number>;

/** Collects the tests of lifted bounds that an action passes. */
export const liftedTests = new Scoped<{ passed: BoundTest[]; exceeding: Exceeding } | null>(null);

/** While this is set, `within` accepts an amount above its bound, and adds the difference to this list. */
export const heightsAbove = new Scoped<number[] | null>(null);

/** One evaluation may exceed its bounds this often. So a loop that only `within` ends still ends. */
const HEIGHTS_MAX = 128;

/** Call this for an amount above its bound. */
export function isWithinRaised({ limit }: Bound, amount: number): boolean {
  return heightsAbove.value !== null && heightsAbove.value.push(amount - limit) <= HEIGHTS_MAX;
}

/** Gives all lifted bounds a limit, for a search that only looks for a counterexample. */
export const liftedLimit = new Scoped<number>(Number.POSITIVE_INFINITY);

/** See unlimited/lifted-bounds.ts for actions, and check/attempts/limit-readers.ts for properties. */
export function isWithinLifted(bound: Bound, amount: number): boolean {
  if (liftedTests.value === null) observeUse(liftedTestIn(runningFunction.value));
  if (amount > liftedLimit.value) return false;
  const { passed, exceeding } = liftedTests.value ?? {};
  if (exceeding?.has(bound) && amount >= exceeding.get(bound)!) return false;
  passed?.push({ bound, amount });
  return true;
}

/** Validates the calls of `s.spend` and `s.left`. */
import { RuleError } from "../errors.ts";
import { UNLIMITED } from "../faults/amounts.ts";
import { show } from "../values/show.ts";
import { expectRole, type Role } from "./state-variable.ts";
import type { Budget } from "./variables.ts";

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
export function expectReadable(budget: Budget): void {
  expectRole(budget.kind, BUDGETS, "left");
  if (isUnlimited(budget))
    throw new RuleError(
      `reads the budget ${budget.kind.name} with left(), but faults are not counted when their number is "any"; give the fault a number, or remove the call`,
    );
}

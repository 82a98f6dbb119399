import type { Budget, State } from "dscheck";

/** Takes a step that spends a budget. An empty budget disables the step and reports the bound, without asking the driver. */
export function spending(s: State, budget: Budget, step: (spent: State) => State): State {
  return s.left(budget) === 0 ? s.spend(budget) : step(s.spend(budget));
}

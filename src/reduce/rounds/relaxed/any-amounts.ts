/**
 * Lets actions read budgets although the search reorders their steps. Such an action is evaluated with each amount, so the
 * engine sees no read. An outcome that spends also claims its amount (spec/state/budgets.ts).
 */

import type { ActionDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { Scoped } from "../../../spec/scoped.ts";
import { CLAIMS_MAX, spentOf, supposedAmounts } from "../../../spec/state/budgets.ts";
import { outcomeOf } from "../../../spec/state/outcomes.ts";
import { type Outcome, State } from "../../../spec/state/state.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";

type Amounts = Map<StateVariable, number>;

export class AnyAmounts {
  /**
   * The budgets of which an outcome has spent more than it had read, each with the ordinals of these actions. The engine never
   * sees such an outcome.
   */
  readonly overspent = new Map<StateVariable, Set<number>>();
  readonly #onRead: () => void;
  readonly #isOn = new Scoped(false);

  /** Wraps the actions of a model that has no engine yet. They behave as declared outside `during`. */
  constructor({ actions }: Model, onRead: () => void) {
    this.#onRead = onRead;
    for (const [at, action] of actions.entries())
      actions[at] = {
        ...action,
        run: (s, argument) => (this.#isOn.value ? this.#run(action, s, argument) : action.run(s, argument)),
      };
  }

  during<Result>(search: () => Result): Result {
    return this.#isOn.during(true, search);
  }

  #noteSpends(action: ActionDefinition, outcome: Outcome, amounts: Amounts): void {
    if (Array.isArray(outcome)) for (const one of outcome) this.#noteSpends(action, one, amounts);
    if (!(outcome instanceof State)) return;
    const operations = State.operationsOf(outcome);
    for (const { kind: budget } of operations.filter(({ code }) => code === "spend")) {
      const amount = amounts.get(budget);
      if (amount !== undefined && spentOf(budget, operations) > amount)
        this.overspent.getOrInsertComputed(budget, () => new Set<number>()).add(action.ordinal);
    }
  }

  #run(action: ActionDefinition, s: State, argument: unknown): Outcome {
    const amounts: Amounts = new Map();
    const run = (): Outcome => {
      const outcome = supposedAmounts.during(amounts, () => outcomeOf(action, s, argument));
      this.#noteSpends(action, outcome, amounts);
      return outcome;
    };
    const first = run();
    if (amounts.size === 0) return first;
    this.#onRead();
    const all = claiming(first, amounts);
    while (advance(amounts)) all.push(...claiming(run(), amounts));
    return all as Outcome;
  }
}

/** Moves to the next combination of amounts, like an odometer. Returns false after the last one. */
function advance(amounts: Amounts): boolean {
  for (const [budget, amount] of [...amounts].reverse()) {
    if (amount > 0) {
      amounts.set(budget, amount - 1);
      return true;
    }
    amounts.delete(budget);
  }
  return false;
}

/** Drops the states that spend more than they have read. Keeps any other result, so that the engine can refuse it. */
function claiming(outcome: Outcome, amounts: Amounts): Outcome[] {
  if (Array.isArray(outcome)) return outcome.flatMap((one) => claiming(one, amounts));
  if (!(outcome instanceof State)) return [outcome];
  let state = outcome;
  for (const [budget, amount] of amounts) {
    const spent = spentOf(budget, State.operationsOf(outcome));
    if (spent > amount) return [];
    if (spent > 0 && budget.limit <= CLAIMS_MAX) state = State.claiming(state, budget, amount);
  }
  return [state];
}

/**
 * A bound that is "any" is *lifted*: every amount is within it. The model then has all behaviours of the bounded ones only if
 * reaching the bound just disables steps. So each call of an action that tests the bound is repeated with a limit that it exceeds.
 */
import { RuleError } from "../errors.ts";
import { addedSteps, isIdle } from "../faults/outages.ts";
import type { Declarations } from "../model/declarations.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import { type BoundTest, type Exceeding, liftedTests } from "../state/budgets.ts";
import { outcomeOf } from "../state/outcomes.ts";
import type { Outcome, State } from "../state/state.ts";

/** One call of an action, with finite limits for some bounds. */
interface Call {
  readonly exceeding: Exceeding;
  readonly passed: readonly BoundTest[];
  readonly outcome: Outcome;
}

export function watchLiftedBounds({ actions, hasUnlimitedBound }: Declarations): void {
  if (!hasUnlimitedBound) return;
  for (const [at, action] of actions.entries())
    actions[at] = { ...action, run: (s, argument) => tested(action, s, argument) };
}

function tested(action: ActionDefinition, s: State, argument: unknown): Outcome {
  const run = (exceeding: Exceeding): Call => {
    const passed: BoundTest[] = [];
    const outcome = liftedTests.during({ passed, exceeding }, () => outcomeOf(action, s, argument));
    return { exceeding, passed, outcome };
  };
  const unlimited = run(new Map());
  if (unlimited.passed.length === 0) return unlimited.outcome;
  // An action that has exceeded a bound may then test a lower amount, or another bound.
  const calls = new Map([["", unlimited]]);
  for (const { exceeding, passed } of calls.values())
    for (const { bound, amount } of passed) {
      const lower = new Map(exceeding).set(bound, amount);
      const key = String([...lower].map(([{ name }, least]) => `${name}<${least}`).sort());
      if (calls.has(key)) continue;
      calls.set(key, run(lower));
      if (addsStep(calls.get(key)!.outcome, unlimited.outcome, s))
        throw new RuleError(
          `has a step only when it reaches the bound ${bound.name}, so "any" would not cover the bounded models; return nothing there, or give a number`,
        );
    }
  return unlimited.outcome;
}

/** A step that only discards a message does not count. */
function addsStep(bounded: Outcome, unlimited: Outcome, s: State): boolean {
  return addedSteps(bounded, unlimited).some((operations) =>
    operations.some((operation) => operation.code !== "remove" && !isIdle(operation, s)),
  );
}

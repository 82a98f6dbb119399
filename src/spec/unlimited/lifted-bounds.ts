/**
 * A bound that is "any" is *lifted*: every amount is within it. The model then has all behaviours of the bounded ones only if
 * reaching the bound just disables steps. So each call of an action that tests the bound is repeated with a limit that it exceeds.
 */
import { RuleError } from "../errors.ts";
import { allOf } from "../faults/disable.ts";
import { addedSteps, isIdle } from "../faults/outages.ts";
import type { Declarations } from "../model/declarations.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import { type BoundTest, liftedTests } from "../state/budgets.ts";
import type { Outcome, State } from "../state/state.ts";

export function watchLiftedBounds({ actions, hasUnlimitedBound }: Declarations): void {
  if (!hasUnlimitedBound) return;
  for (const [at, action] of actions.entries())
    actions[at] = { ...action, run: (s, argument) => tested(action, s, argument) };
}

function tested(action: ActionDefinition, s: State, argument: unknown): Outcome {
  const run = (made: BoundTest[], failing: BoundTest | null): Outcome =>
    liftedTests.during({ made, failing }, () => allOf(action.run(s, argument)));
  const tests: BoundTest[] = [];
  const outcome = run(tests, null);
  for (const failing of tests)
    for (const operations of addedSteps(run([], failing), outcome))
      if (!operations.every((operation) => operation.code === "remove" || isIdle(operation, s)))
        throw new RuleError(
          `has a step only when it reaches the bound ${failing.bound.name}, so "any" would not cover the bounded models; return nothing there, or give a number`,
        );
  return outcome;
}

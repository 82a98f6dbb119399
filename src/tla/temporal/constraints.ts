/**
 * Implements ACTION_CONSTRAINT and TLC's order of constraints. A step that an action constraint rejects sets a hidden
 * cell, and a state constraint on that cell excludes the successor. So, as in TLC, the successor is generated and
 * checked, and its predecessor is not a deadlock.
 *
 * TLC evaluates the state constraints in order, then the action constraints, and stops at the first false one. So an
 * error in a constraint is ignored if an earlier constraint is false.
 */
import { placing } from "../../spec/call-site.ts";
import type { PredicateDefinition } from "../../spec/model/definitions.ts";
import { type Outcome, State, type StateView } from "../../spec/state/state.ts";
import type { TlaModel } from "../model/tla-model.ts";

const NONE = -1;

export function completeConstraints(tla: TlaModel): void {
  const { model, program } = tla;
  const ofStates = [...model.constraints];
  for (const [at, constraint] of ofStates.entries()) {
    const earlier = ofStates.slice(0, at);
    model.constraints[at] = {
      ...constraint,
      test: (state) => behind(earlier, state, () => constraint.test(state)),
    };
  }
  if (program.actionConstraints.length === 0) return;
  const rejectedBy = model.cell("#rejected", NONE);
  const tests = program.actionConstraints.map(({ name, place, term }, at) => {
    placing(place, () => model.constraint(name, (state) => state.get(rejectedBy) !== at));
    return tla.stepPredicate(term);
  });
  // An accepted step writes NONE to the cell. It may still be set, as an interactive walk can go past a rejected step.
  const judged = (state: State, next: State): State =>
    next.set(
      rejectedBy,
      tests.findIndex((test) => !behind(ofStates, next, () => test(state, next))),
    );
  for (const [at, action] of model.actions.entries())
    model.actions[at] = {
      ...action,
      run: (state, argument) => statesIn(action.run(state, argument)).map((next) => judged(state, next)),
    };
}

/** Returns the result of `test`. If `test` throws in a state that an `earlier` constraint excludes, returns true. */
function behind(earlier: readonly PredicateDefinition[], state: StateView, test: () => boolean): boolean {
  try {
    return test();
  } catch (error) {
    if (earlier.every((constraint) => constraint.test(state))) throw error;
    return true;
  }
}

function statesIn(outcome: Outcome): State[] {
  return outcome instanceof State ? [outcome] : [...(outcome || [])].flatMap(statesIn);
}

/**
 * ACTION_CONSTRAINT, and the order of constraints. A step that an action constraint rejects sets a cell that is no variable of
 * the spec, and a constraint on states excludes the successor by it. So the successor is generated and checked, and its state is
 * no deadlock, as in TLC.
 *
 * TLC tries the constraints on states in their order, then those on steps, up to the first that is false. So a later one need
 * have no value there.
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
  // A walk by hand goes on from a rejected step, so every step sets the cell.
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

/** Runs a test. If it throws where an earlier constraint excludes the state, it passes. */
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

/**
 * ACTION_CONSTRAINT. A step that one rejects sets a cell that is no variable of the spec, and a constraint on states excludes
 * the successor by it. So the successor is generated and checked, and its state is no deadlock, as in TLC.
 */
import { placing } from "../../spec/call-site.ts";
import { type Outcome, State } from "../../spec/state.ts";
import type { TlaModel } from "../model/tla-model.ts";

const NONE = -1;

export function declareActionConstraints(tla: TlaModel): void {
  const { model, program } = tla;
  if (program.actionConstraints.length === 0) return;
  const rejectedBy = model.cell("#rejected", NONE);
  const tests = program.actionConstraints.map(({ name, place, term }, at) => {
    placing(place, () => model.constraint(name, (state) => state.get(rejectedBy) !== at));
    return tla.stepPredicate(term);
  });
  for (const [at, action] of model.actions.entries())
    model.actions[at] = {
      ...action,
      run: (state, argument) =>
        statesIn(action.run(state, argument)).map((next) =>
          // A walk by hand goes on from a rejected step, so the cell is set by every step.
          next.set(
            rejectedBy,
            tests.findIndex((test) => !test(state, next)),
          ),
        ),
    };
}

function statesIn(outcome: Outcome): State[] {
  return outcome instanceof State ? [outcome] : [...(outcome || [])].flatMap(statesIn);
}

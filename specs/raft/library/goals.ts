/** States that a check should reach. If one is not reached, the properties may hold only vacuously, and the report says so. */
import type { Model, StateView } from "dscheck";
import { quotedList } from "../../variant/wording.ts";
import { FOLLOWING, type PropertyName } from "./plan.ts";
import type { System } from "./system.ts";

/** Makes a verdict name the driver's inputs that had no budget, and the budgets that had no input. */
export function noteUnusedInputs(m: Model, { plan }: System): void {
  const unused = plan.hello.inputs.filter((input) => plan.limit(input) === 0 && !FOLLOWING.includes(input));
  if (unused.length > 0) m.assume(`the inputs without a budget do not matter (${quotedList(unused)})`);
  if (plan.idleBudgets.length > 0)
    m.assume(`the budgets that no input can spend do not matter (${quotedList(plan.idleBudgets)})`);
}

export function declareGoals(m: Model, { plan, observer }: System): void {
  const { leaders, committed, hasRead, hasInstalled } = observer;
  const { limit } = plan;
  const goal = (name: PropertyName, expected: boolean, test: (s: StateView) => boolean): void => {
    if (plan.checks(name)) m.reachable(name, test, { expected });
  };
  goal("Elected", true, (s) => !s.get(leaders).isEmpty());
  goal("WriteCommitted", limit("propose") > 0, (s) =>
    s.get(committed).some((_, { entry }) => entry.value !== null),
  );
  goal("ReadAnswered", limit("read") > 0, (s) => s.get(hasRead));
  if (hasInstalled === null) return;
  goal(
    "SecondLeader",
    plan.voters.length > 1 && limit("timeout") + limit("transfer") > 1,
    (s) => s.get(leaders).toSet().size > 1,
  );
  goal("SnapshotInstalled", limit("snapshot") > 0, (s) => s.get(hasInstalled));
}

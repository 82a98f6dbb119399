/**
 * Faults without a limit, as in `--faults restart=any`. Their budget is no part of the state: `s.spend` changes nothing,
 * and `s.left` is refused. So no search needs to know about them.
 */
import { callSite } from "../call-site.ts";
import { ParameterError } from "../errors.ts";
import type { Declarations } from "../model/declarations.ts";
import { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import { UNLIMITED } from "./amounts.ts";

/** The ordinal and the slot of a variable that no state has. */
const NOWHERE = -1;

/** Declares a budget that never runs out. The caller has claimed the name. */
export function addUnlimitedBudget(model: Declarations, name: string): Budget {
  const kind = new StateVariable(NOWHERE, NOWHERE, {
    name,
    role: "budget",
    owners: [],
    initial: () => UNLIMITED,
    limit: UNLIMITED,
    fault: true,
    feature: model.building.feature.value,
    place: callSite(),
  });
  model.unlimitedBudgets.push(kind);
  return { kind, limit: UNLIMITED };
}

/** Refuses an unlimited budget for a fault that can always reach a new state. `growth` says how. */
export function expectLimited({ kind, limit }: Budget, growth: string): void {
  if (limit === UNLIMITED) throw needsNumber(kind.name, `${growth}, so the model would be infinite`);
}

/** Refuses unlimited faults on a real library. */
export function checkUnlimited({ driverHooks, unlimitedBudgets: [first] }: Declarations): void {
  if (driverHooks !== null && first !== undefined)
    throw needsNumber(
      first.name,
      "the spec runs a real library, which may reach a new state after each fault",
    );
}

export function needsNumber(fault: string, reason: string): ParameterError {
  return new ParameterError(`${fault}=any is not possible: ${reason}; give a number, such as ${fault}=1`);
}

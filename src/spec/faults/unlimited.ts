/**
 * Faults without a limit, as in `--faults restart=any`. Their budget is no part of the state: `s.spend` changes nothing,
 * and `s.left` is refused. So no search needs to know about them.
 */

import { callSite, type SourceLocation } from "../call-site.ts";
import { type Doubt, raiseDoubt } from "../doubts.ts";
import type { Declarations } from "../model/declarations.ts";
import type { PropertyDefinition } from "../model/definitions.ts";
import { computesWith, placeOfWord } from "../source-facts.ts";
import { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import { needsNumber, UNLIMITED } from "./amounts.ts";

/** The ordinal and the slot of a variable that no state has. */
const NOWHERE = -1;

/** Declares a budget that never runs out. The caller has claimed the name. */
export function addUnlimitedBudget(model: Declarations, name: string, fault: boolean): Budget {
  const kind = new StateVariable(NOWHERE, NOWHERE, {
    name,
    role: "budget",
    owners: [],
    initial: () => UNLIMITED,
    limit: UNLIMITED,
    fault,
    feature: model.building.feature.value,
    place: callSite(),
  });
  model.unlimitedBudgets.push(kind);
  return { kind, limit: UNLIMITED };
}

/** Refuses unlimited faults on a real library. */
export function checkUnlimited({ driverHooks, unlimitedBudgets: [first] }: Declarations): void {
  if (driverHooks !== null && first !== undefined)
    throw needsNumber(
      first.name,
      "the spec runs a real library, which may reach a new state after each fault",
    );
}

/** Returns a doubt for each unlimited fault with whose amount the spec at `spec` computes (sanitizer/lint/fault-amounts.ts). */
export function doubtsOfAmounts(
  { unlimitedBudgets }: Declarations,
  parameters: Readonly<Record<string, unknown>>,
  spec: SourceLocation | null,
): Doubt[] {
  const given = Object.keys(parameters).filter((name) => parameters[name] === UNLIMITED);
  return [...new Set([...given, ...unlimitedBudgets.map(({ name }) => name)])]
    .map((name) => ({
      kind: "any",
      name,
      message: `The spec computes with the amount of ${name}, which is Infinity for "any". So the verdict may differ from that for a number; also check with numbers, such as ${name}=1`,
      location: placeOfWord(computesWith(name), spec),
    }))
    .filter(({ location }) => location !== spec);
}

/**
 * Call this for a step property that fails on a stuttering step. An action that only spends a budget would violate it,
 * but is exempt if that budget is unlimited. A built-in fault always changes more than its budget.
 */
export function noteExemptFaults(model: Declarations, { name, location }: PropertyDefinition): void {
  const own = model.unlimitedBudgets.find((budget) =>
    model.appliedFaults.every((fault) => fault.name !== budget.name),
  );
  if (own === undefined) return;
  raiseDoubt(
    "any",
    name,
    `Step property ${name} fails if nothing changes. A step that only spends the unlimited budget ${own.name} changes nothing, and is exempt; also check with a number of faults`,
    location,
  );
}

/** Completes a model after the spec's model function has returned, and runs the checks that need all declarations. */

import { isRecord } from "immutable";
import { didYouMean } from "../did-you-mean.ts";
import { DeclarationError, SpecError } from "../errors.ts";
import { declareFaults, isLeftOut } from "../faults/add-faults.ts";
import { kindOf } from "../faults/kinds.ts";
import { doubtsOfRestarts } from "../faults/own-faults.ts";
import { checkUnlimited } from "../faults/unlimited.ts";
import { checkUnlimitedRounds } from "../rounds.ts";
import type { StateVariable } from "../state/state-variable.ts";
import { watchLiftedBounds } from "../unlimited/lifted-bounds.ts";
import { takeOrderRead } from "../values/order-reads.ts";
import { noteDeclaring } from "../values/unordered.ts";
import type { Declarations } from "./declarations.ts";
import { addFairHandlers, dropImpliedFairness, receiverVariables } from "./declare-actions.ts";
import { type ActionDefinition, isTemporal, type PropertyDefinition } from "./definitions.ts";
import { applySees } from "./sees.ts";

export function seal(model: Declarations): void {
  const { building } = model;
  building.isSealed = true;
  model.picksByOrder = takeOrderRead();
  noteDeclaring(false);
  addFairHandlers(model);
  dropImpliedFairness(model);
  watchLiftedBounds(model);
  declareFaults(model);
  checkUnlimited(model);
  checkUnlimitedRounds(model);
  if (building.faults !== null) model.notes.push(...doubtsOfRestarts(building.faults.environment));
  if (model.driverHooks !== null) model.notes.push(...model.driverHooks.notes());
  for (const rule of model.ignores)
    rule.network.ignoring = {
      rules: [...(rule.network.ignoring?.rules ?? []), rule],
      isApplied: !building.forgets,
    };
  for (const network of model.learnedNetworks)
    if (receiverVariables(model, network).length === 0)
      throw new SpecError(
        `m.ignore(${network.name}) has no effect, because the receivers have no m.perNode() variable; store their state in one, or remove the call`,
      );
  // Dropping messages is unsafe if a fault erases a node's memory. The `m.ignore` rules then only filter `s.unignored`.
  if (building.forgets) model.ignores.length = 0;
  for (const variable of model.variables) checkPersistent(variable);
  for (const property of model.properties)
    for (const name of [...property.except, ...(property.only ?? [])])
      if (!building.names.actions.has(name) && !isLeftOut(model, name))
        throw new DeclarationError(
          property.location,
          `${property.name}: the option "${property.only === null ? "except" : "only"}" names the action ${name}, which does not exist`,
        );
  for (const [at, property] of model.properties.entries())
    if (
      property.only !== null ||
      property.exceptFaults?.length ||
      property.except.some(model.naming.isOwnAction)
    )
      model.properties[at] = { ...property, except: exemptActions(model, property) };
  applySees(model);
  checkShortcuts(model);
  checkFairness(model);
  building.isOver = true;
}

/** Returns the names of the actions to which a step property does not apply. */
function exemptActions(
  { actions, naming }: Declarations,
  { name: property, except, exceptFaults = [], only }: PropertyDefinition,
): string[] {
  // A built-in fault takes another name if a variant has its own. The packaged exemption must not pass to that action.
  const isNamesake = ({ name, fault }: ActionDefinition): boolean =>
    fault === null && naming.isOwnAction(name) && !naming.isOwnProperty(property);
  const isExempt = (action: ActionDefinition): boolean =>
    only === null ? except.includes(action.name) && !isNamesake(action) : !only.includes(action.name);
  return actions
    .filter((action) => isExempt(action) || exceptFaults.some((kind) => kind === kindOf(action)))
    .map(({ name }) => name);
}

/** Refuses a persistent field that the record does not have. A misspelt field would silently be lost in a crash. */
function checkPersistent(variable: StateVariable): void {
  if (variable.persistent.length === 0) return;
  const record = variable.initial(variable.ownerIds(variable.firstSlot));
  if (!isRecord(record))
    throw new SpecError(`${variable.name} has persistent fields, so its values must be Records`);
  for (const field of variable.persistent)
    if (!record.has(field))
      throw new SpecError(
        `${variable.name}: the option "persistent" names the unknown field ${field}${didYouMean(field, Object.keys(record.toObject()))}`,
      );
}

function checkShortcuts({ shortcutPremises, properties }: Declarations): void {
  const names = properties.map(({ name }) => name);
  for (const { name: shortcut, restsOn } of shortcutPremises)
    for (const name of restsOn) {
      const property = properties.find((one) => one.name === name);
      if (property === undefined)
        throw new SpecError(
          `m.restsOn("${shortcut}") names the property ${name}, which does not exist${didYouMean(name, names)}`,
        );
      if (property.kind !== "invariant" && property.kind !== "step")
        throw new SpecError(
          `m.restsOn("${shortcut}") accepts only invariants and step properties, and ${name} is neither`,
        );
    }
}

function checkFairness(model: Declarations): void {
  const names = model.actions.map(({ name }) => name);
  const actionNamed = new Map(model.actions.map((action) => [action.name, action]));
  const fair = new Set<string>();
  const named = model.fairness.flatMap(({ actions, location }) =>
    actions.map((name) => ({ name, location })),
  );
  for (const { name, location } of named) {
    const action = actionNamed.get(name);
    if (action === undefined)
      throw new DeclarationError(
        location,
        `m.fair() names the action ${name}, which does not exist${didYouMean(name, names)}`,
      );
    if (action.fault !== null)
      throw new DeclarationError(
        location,
        `m.fair() names the fault ${name}, but faults cannot be fair; remove it`,
      );
    if (fair.has(name)) throw new DeclarationError(location, `m.fair() names the action ${name} twice`);
    fair.add(name);
  }
  const temporal = model.properties.find(({ kind }) => isTemporal(kind) && kind !== "temporal");
  if (temporal !== undefined && fair.size === 0)
    throw new DeclarationError(
      temporal.location,
      `${temporal.name} is a liveness property, but no action is fair, so a behaviour may stop in any state; declare fair actions with m.fair()`,
    );
}

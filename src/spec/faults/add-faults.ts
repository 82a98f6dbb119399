/** Adds the standard faults to a model: those of `m.faults()`, and those of `--faults`. */

import { ParameterError, SpecError } from "../errors.ts";
import { type Declarations, expectDeclaring, freeName } from "../model/declarations.ts";
import { addAction, addFairness } from "../model/declare-actions.ts";
import { addAboutEach, addBudget, addCell, addVariable } from "../model/declare-variables.ts";
import { checkIds, checkOptions } from "../model/declared.ts";
import type { IdSet } from "../values/ids.ts";
import { asLimit, type FaultAmount } from "./amounts.ts";
import type { DeclaringMethods } from "./declares.ts";
import { unlessDisabled } from "./disable.ts";
import { Environment, type FaultContext } from "./environment.ts";
import { STANDARD_FAULT_NAMES, STANDARD_FAULTS, type StandardFaultName } from "./index.ts";
import { Outages } from "./outages.ts";
import { declaresPersistence } from "./restart.ts";
import { doubtsOfScope } from "./skipped.ts";
import { addTransport } from "./transport.ts";

export type FaultBudgets = Readonly<Partial<Record<StandardFaultName, FaultAmount>>>;

/** Implements `m.faults()`. It only stores the budgets; `declareFaults` adds the actions later. */
export function setFaults(model: Declarations, nodes: IdSet, budgets: FaultBudgets): Environment {
  expectDeclaring(model, "faults");
  checkIds("m.faults()", nodes);
  checkOptions("m.faults()", budgets, Object.keys(STANDARD_FAULTS));
  model.building.faults ??= {
    nodes,
    limits: new Map(),
    environment: new Environment((...given) => addTransport(model, ...given)),
  };
  const { nodes: named, limits, environment } = model.building.faults;
  if (named !== nodes)
    throw new SpecError(`m.faults() was already called for ${named.name}; use one id set in all calls`);
  for (const [name, limit] of Object.entries(budgets)) limits.set(name as StandardFaultName, asLimit(limit));
  return environment;
}

/** Adds the faults of `--faults`, after the spec's own declarations. Throws a ParameterError. */
export function addFaults(model: Declarations, spec: string, budgets: FaultBudgets): void {
  if (model.frontEnd !== null)
    throw new ParameterError(
      `${spec} cannot have the fault ${Object.keys(budgets)[0]}: built-in faults are not supported for TLA+ specs; write the fault as an action, and bound it with a constant`,
    );
  const nodes = nodesOf(model);
  const names = Object.keys(budgets) as StandardFaultName[];
  for (const name of names) {
    const lack = nodes === null ? "it has no nodes" : STANDARD_FAULTS[name].lacks(contextOf(model, nodes));
    if (lack !== null) throw new ParameterError(`${spec} cannot have the fault ${name}: ${lack}`);
    // The spec's `m.ignore` rules assume that nodes keep their memory, so such a fault switches the rules off.
    if (STANDARD_FAULTS[name].changes === "memory" && asLimit(budgets[name] ?? 0) > 0)
      model.building.forgets = true;
  }
  const on = names.filter((name) => asLimit(budgets[name] ?? 0) > 0);
  if (model.building.faults === null) model.notes.push(...doubtsOfScope(model, nodes!, on));
  setFaults(model, nodes!, budgets);
}

/** Returns the faults that `--faults` can add to the model. */
export function possibleFaults(model: Declarations): StandardFaultName[] {
  const nodes = nodesOf(model);
  if (nodes === null || model.frontEnd !== null) return [];
  const context = contextOf(model, nodes);
  return STANDARD_FAULT_NAMES.filter((name) => STANDARD_FAULTS[name].lacks(context) === null);
}

/**
 * Returns the id set that faults apply to, or null. It is the first of these that exists:
 * - the set given to `m.faults()`
 * - a set whose members send to each other
 * - a set of senders or receivers that has persistent variables
 * - the owners of the clocks, the receivers of the first network, or the owners of the first per-node variable
 */
function nodesOf({ variables, building: { faults, owned, clocks } }: Declarations): IdSet | null {
  const networks = variables.filter(({ rules }) => rules !== null);
  const ends = networks.flatMap(({ owners }) => owners);
  return (
    faults?.nodes ??
    networks.find(({ owners }) => owners[0] === owners[1])?.owners[1] ??
    ends.find((set) => owned.some(({ kind }) => kind.owners[0] === set && declaresPersistence(kind))) ??
    clocks?.owners ??
    networks[0]?.owners[1] ??
    owned[0]?.kind.owners[0] ??
    null
  );
}

function contextOf(model: Declarations, nodes: IdSet): FaultContext {
  const { faults, owned, clocks } = model.building;
  return {
    nodes,
    areNodesNamed: faults !== null,
    storedElsewhere: owned
      .map(({ kind }) => kind)
      .filter(
        (variable) =>
          variable.owners[0] !== nodes &&
          (variable.survives === true || variable.afterCrash !== null || variable.persistent.length > 0),
      ),
    givenSteps: model.givenSteps,
    variables: owned.filter(({ kind }) => kind.owners[0] === nodes),
    networks: model.variables.filter(({ rules }) => rules !== null),
    monitors: model.monitors,
    actions: [...model.actions],
    clocks,
  };
}

/** Declares the variables and actions of the faults. Call it last, because faults apply to all other declarations. */
export function declareFaults(model: Declarations): void {
  if (model.building.faults === null) return;
  const { nodes, limits, environment } = model.building.faults;
  const context = contextOf(model, nodes);
  environment.context = context;
  const own = model.actions.length;
  const outages = new Outages(environment);
  for (const [name, limit] of limits) {
    if (limit === 0) continue;
    const { changes, lacks, declare } = STANDARD_FAULTS[name];
    // A node that loses stored data may accept a message that it ignored before, so `m.ignore` is switched off.
    if (changes === "disk") model.building.forgets = true;
    const lack = lacks(context);
    if (lack !== null) throw new SpecError(`the fault ${name} has no effect on the model: ${lack}`);
    const [firstVariable, firstAction] = [model.variables.length, model.actions.length];
    const budget = addBudget(model, freeName(model, name), limit, true);
    declare(declaresOf(model), environment, budget);
    if (changes !== "status") continue;
    outages.variables.push(...model.variables.slice(firstVariable));
    outages.actions.push(...model.actions.slice(firstAction).map(({ ordinal }) => ordinal));
  }
  model.appliedFaults.push(...environment.applied);
  if (!environment.hinders) return;
  for (const [at, action] of model.actions.entries())
    if (at < own) model.actions[at] = unlessDisabled(action, environment);
  // A single node has no partition, so the actions of that fault must be reported as never enabled.
  if (environment.damaged === null && nodes.size > 1) makeErasable(model, outages);
}

/** An action of the spec that no fault disables stays unwrapped. If it asks about an outage, it reads the cell. */
function makeErasable(model: Declarations, outages: Outages): void {
  model.outages = outages;
  for (const [at, action] of model.actions.entries())
    if (action.withoutFaults !== undefined || action.isStandardFault)
      model.actions[at] = outages.erasable(action);
}

function declaresOf(model: Declarations): DeclaringMethods {
  return {
    cell: (name, initial) => addCell(model, freeName(model, name), initial),
    perNode: (name, owners, initial) => addAboutEach(model, freeName(model, name), owners, initial),
    copyOf: ({ owners, initial }, name) =>
      addVariable(model, { name: freeName(model, name), role: "perNode", owners, initial }),
    action: (name, ...given) => {
      addAction(model, freeName(model, name), given);
      model.actions.push({ ...model.actions.pop()!, isStandardFault: true });
      return model.actions.at(-1)!.name;
    },
    fair: (action) => {
      if (model.fairness.length > 0 && !model.fairness.some(({ actions }) => actions.includes(action)))
        addFairness(model, "weak", action);
    },
    initial: (make) => model.initializers.push(make),
  };
}

/** Returns whether `action` names an action of a standard fault that this model does not have. */
export function isLeftOut(model: Declarations, action: string): boolean {
  const names = [...model.variables, ...model.idSets].map(({ name }) => name);
  const bases = Object.values(STANDARD_FAULTS).flatMap(({ actions }) => actions);
  return bases.some((base) => {
    const isOfBase = (name: string): boolean => name === base || name.startsWith(`${base} `);
    const rest = action.slice(base.length).split(/ and | from | to | /);
    return (
      isOfBase(action) &&
      rest.every((word) => word === "" || names.includes(word)) &&
      !model.actions.some(({ name }) => isOfBase(name))
    );
  });
}

/** Validates and adds the id sets, state variables and bounds of a model. */

import { Map as ImmutableMap, List } from "immutable";
import { callSite } from "../call-site.ts";
import { didYouMean } from "../did-you-mean.ts";
import { RuleError, SpecError } from "../errors.ts";
import { UNLIMITED } from "../faults/amounts.ts";
import { addUnlimitedBudget } from "../faults/unlimited.ts";
import { NETWORK_KINDS, NETWORK_RULES } from "../networks.ts";
import { StateVariable, type StateVariableOptions } from "../state/state-variable.ts";
import type { Bound, Budget, Cell, History, PerNode, PerPair } from "../state/variables.ts";
import { AnyOf, startsOf } from "../values/any-of.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import { show } from "../values/show.ts";
import type { VariantMethods } from "../variants/variant-methods.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";
import { checkIds, checkName, checkOptions } from "./declared.ts";
import type { LimitOptions, NetworkOptions, PerNodeOptions } from "./options.ts";

/** The search tracks bounds and budgets as bits of one 32-bit word. */
const BOUNDS_MAX = 31;

/** Steps, scenarios and expressions write an id as a bare word, which must not read as another value. */
const MEMBER_NAME = /^(?!(?:true|false|null|undefined|none)$)[A-Za-z]\w*$/;

/** Returns the names of the members of a new id set. `members` is their number, or their names. */
export function memberNames(
  model: VariantMethods,
  set: string,
  members: number | readonly string[],
): string[] {
  checkName(set);
  const isNamed = Array.isArray(members);
  if (!isNamed && (!Number.isSafeInteger(members) || (members as number) < 0))
    throw new SpecError(
      `the size of the id set ${set} must be a positive integer or a list of names, got ${show(members)}`,
    );
  const names: string[] = isNamed ? [...members] : numberedNames(model, set, members as number);
  for (const name of names) {
    if (isNamed && (typeof name !== "string" || !MEMBER_NAME.test(name) || name in Object.prototype))
      throw new SpecError(
        `the id set ${set} cannot have a member named ${show(name)}; use a letter followed by letters, digits or _, and no reserved word`,
      );
    // In a former model, two numbered sets may share names.
    const other = model.building.members.get(name);
    if (other !== undefined && (isNamed || other.isNamed))
      throw new SpecError(
        `${other.set === set ? `the id set ${set} has two members` : `the id sets ${other.set} and ${set} both have a member`} named ${name}; rename one`,
      );
    model.building.members.set(name, { set, isNamed });
  }
  return names;
}

/** The last release that named numbered ids only by the first letter of their set. Its stored traces have such names. */
const LAST_WITH_ONE_LETTER = "1.0.0";

/**
 * Returns names such as n1, n2. If an earlier set has taken that prefix, the prefix grows: "bookie" after "broker" gets
 * bo1, bo2. The earlier set keeps its names, because a spec may use them, and a variant may add a set to that spec.
 */
function numberedNames(model: VariantMethods, set: string, size: number): string[] {
  const isTaken = (prefix: string): boolean => model.building.members.get(`${prefix}1`)?.isNamed === false;
  const letters = set.slice(1).match(/[a-z]/gi) ?? [];
  let prefix = set[0];
  while (isTaken(prefix) && !model.isModelOf(LAST_WITH_ONE_LETTER))
    prefix += letters[prefix.length - 1] ?? "_";
  return Array.from({ length: size }, (_, index) => `${prefix}${index + 1}`);
}

export function addIds<S extends IdSet>(model: Declarations, set: S): S {
  expectDeclaring(model, `the id set ${set.name}`);
  if (set.size === 0) throw new SpecError(`the id set ${set.name} must have at least one member`);
  if (model.idSets.some((other) => other.name === set.name))
    throw new SpecError(`two id sets are named ${set.name}`);
  model.idSets.push(set);
  return set;
}

/** Returns the name of the variable in the model. */
function claimVariableName(
  model: Declarations,
  { name: given, role }: Pick<StateVariableOptions, "name" | "role">,
): string {
  expectDeclaring(model, `the variable ${given}`);
  checkName(given);
  const name = model.naming.declare(role === "budget" ? ["variable", "bound"] : ["variable"], given);
  if (role === "budget") claimBoundName(model, name);
  const { variables: names } = model.building.names;
  if (names.has(name) && !model.naming.isPending("variable", name))
    throw new SpecError(`two state variables are named ${name}`);
  names.add(name);
  return name;
}

export function addVariable(
  model: Declarations,
  options: Omit<StateVariableOptions, "place" | "feature">,
): StateVariable {
  const name = claimVariableName(model, options);
  const variable = new StateVariable(model.variables.length, model.slotCount, {
    ...options,
    name,
    feature: model.building.feature.value,
    place: callSite(),
  });
  model.variables.push(variable);
  model.slotCount += variable.slotCount;
  return variable;
}

export function addCell<T>(model: Declarations, name: string, initial: T | AnyOf<T>): Cell<T> {
  const starts = startsOf(() => initial, null) as readonly T[];
  const kind = addVariable(model, {
    name,
    role: "cell",
    owners: [],
    initial: () => starts[0],
    starts: () => starts,
  });
  const cell: Cell<T> = { kind, initialValue: starts[0]! };
  if (starts.length > 1) model.initializers.push((state) => starts.map((start) => state.set(cell, start)));
  return cell;
}

export function addPerNode<Owner extends Id, T>(
  model: Declarations,
  name: string,
  owners: IdSet<Owner>,
  initial: unknown,
  options: PerNodeOptions<T>,
): PerNode<Owner, T> {
  checkIds(name, owners);
  const kind = addVariable(model, {
    name,
    role: "perNode",
    owners: [owners],
    initial: ([owner]) => startsOf(initial, owner)[0],
    starts: ([owner]) => startsOf(initial, owner),
    persistent: options.persistent as StateVariableOptions["persistent"],
    synced: options.synced,
  });
  const initialOf = (owner?: Id): T => {
    if (typeof initial === "function" && owner === undefined)
      throw new RuleError(
        `the initial value of ${name} is a function of the ${owners.name}; pass the node as the third argument: restarted(${name}, record, node)`,
      );
    const starts = startsOf(initial, owner) as readonly T[];
    if (starts.length > 1)
      throw new RuleError(`${name} has ${starts.length} initial values; restarted() requires exactly one`);
    return starts[0]!;
  };
  const variable: PerNode<Owner, T> = { kind, owner: owners.name, initialOf };
  model.building.owned.push({ kind, startsOf: ([owner]) => startsOf(initial, owner) });
  if (initial instanceof AnyOf || typeof initial === "function")
    for (const owner of membersOf(owners))
      model.initializers.push((state) => {
        const starts = startsOf(initial, owner) as readonly T[];
        return starts.length === 1 ? state : starts.map((start) => state.set(variable, owner, start));
      });
  return variable;
}

export function addPerPair<First extends Id, Second extends Id, T>(
  model: Declarations,
  name: string,
  owners: readonly [IdSet<First>, IdSet<Second>],
  initial: unknown,
  options: PerNodeOptions<T>,
): PerPair<First, Second, T> {
  for (const set of owners) checkIds(name, set);
  checkOptions(`${name}: m.perPair()`, options, ["persistent", "synced"]);
  const kind = addVariable(model, {
    name,
    role: "perNode",
    owners,
    initial: ([first, second]) => (typeof initial === "function" ? initial(first, second) : initial),
    persistent: options.persistent as StateVariableOptions["persistent"],
    synced: options.synced,
  });
  model.building.owned.push({ kind, startsOf: (pair) => [kind.initial(pair)] });
  return { kind, owners: [owners[0].name, owners[1].name] };
}

/** Adds a variable that has a value for each node but is not the node's memory, so no restart changes it. */
export function addAboutEach<T>(
  model: Declarations,
  name: string,
  owners: IdSet,
  initial: T,
): PerNode<Id, T> {
  const kind = addVariable(model, { name, role: "perNode", owners: [owners], initial: () => initial });
  return { kind, owner: owners.name, initialOf: () => initial };
}

export function addHistory<T, Event>(
  model: Declarations,
  name: string,
  initial: T,
  append: (history: T, event: Event) => T,
): History<T, Event> {
  const kind = addVariable(model, {
    name,
    role: "history",
    owners: [],
    initial: () => initial,
    append: append as StateVariableOptions["append"],
  });
  return { kind, initialValue: initial, append };
}

export function addNetwork(
  model: Declarations,
  name: string,
  nodes: IdSet,
  options: NetworkOptions,
): StateVariable {
  checkIds(name, nodes);
  checkOptions(`the network ${name}`, options, ["kind", "from", "loss", "duplication"]);
  if (options.from !== undefined) checkIds(name, options.from);
  if (!NETWORK_KINDS.includes(options.kind))
    throw new SpecError(
      `the network ${name}: unknown kind ${show(options.kind)}${didYouMean(show(options.kind), NETWORK_KINDS)}`,
    );
  const fifo = NETWORK_RULES[options.kind].order === "fifo";
  return addVariable(model, {
    name,
    role: fifo ? "channel" : "mailbox",
    owners: [options.from ?? nodes, nodes],
    initial: () => (fifo ? List() : ImmutableMap()),
    network: options.kind,
  });
}

export function addBudget(model: Declarations, name: string, limit: number, fault: boolean): Budget {
  if (limit === UNLIMITED)
    return addUnlimitedBudget(model, claimVariableName(model, { name, role: "budget" }), fault);
  if (!Number.isSafeInteger(limit) || limit < 0)
    throw new SpecError(`the limit of budget ${name} must be an integer >= 0, got ${limitInWords(limit)}`);
  const kind = addVariable(model, { name, role: "budget", owners: [], initial: () => limit, limit, fault });
  return { kind, limit };
}

export function addBound(model: Declarations, name: string, limit: number): Bound {
  expectDeclaring(model, `the bound ${name}`);
  // Such a bound is never hit, so the model need not list it.
  if (limit === UNLIMITED && model.hasUnlimitedParameter) {
    model.hasUnlimitedBound = true;
    return { name, ordinal: -1, limit };
  }
  if (!Number.isFinite(limit))
    throw new SpecError(`the limit of the bound ${name} must be a finite number, got ${limitInWords(limit)}`);
  const bound = { name: model.naming.declare(["bound"], name), ordinal: model.bounds.length, limit };
  claimBoundName(model, bound.name);
  model.bounds.push(bound);
  return bound;
}

export function addDeclaredLimit(
  model: Declarations,
  name: string,
  limit: number,
  options: LimitOptions,
): void {
  expectDeclaring(model, "m.limit()");
  if (typeof name !== "string" || name === "")
    throw new SpecError('m.limit() takes a name and a number, such as m.limit("batchMax", p.batchMax)');
  checkOptions(`${name}: m.limit()`, options, ["mayCutOff"]);
  const { mayCutOff = true } = options;
  if (typeof mayCutOff !== "boolean")
    throw new SpecError(`${name}: mayCutOff of m.limit() must be true or false, got ${show(mayCutOff)}`);
  if (limit === UNLIMITED) return;
  if (!Number.isSafeInteger(limit) || limit < 0)
    throw new SpecError(`the limit ${name} must be an integer >= 0, got ${show(limit)}`);
  const earlier = model.declaredLimits.get(name) ?? { limit, mayCutOff };
  if (earlier.limit !== limit)
    throw new SpecError(`m.limit() declares ${name} as ${earlier.limit} and as ${limit}; rename one of them`);
  model.declaredLimits.set(name, { limit, mayCutOff: mayCutOff || earlier.mayCutOff });
}

function limitInWords(limit: number): string {
  return limit === UNLIMITED
    ? 'Infinity; if the limit depends on a fault that is "any", give that fault a number'
    : show(limit);
}

/** Refuses a duplicate name, because reports identify bounds and budgets by name, and enforces BOUNDS_MAX. */
function claimBoundName(model: Declarations, name: string): void {
  const names = [...model.bounds, ...model.variables.filter((variable) => variable.role === "budget")].map(
    (bound) => bound.name,
  );
  if (names.includes(name) && !model.naming.isPending("bound", name))
    throw new SpecError(`two bounds or budgets are named ${name}`);
  if (names.length === BOUNDS_MAX)
    throw new SpecError(`cannot declare ${name}: a spec can have at most ${BOUNDS_MAX} bounds and budgets`);
}

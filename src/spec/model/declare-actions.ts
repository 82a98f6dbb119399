/** Validates and adds the actions of a model, their fairness, and the rules of `m.ignore()`. */
import { callSite } from "../call-site.ts";
import { didYouMean } from "../did-you-mean.ts";
import { SpecError } from "../errors.ts";
import { checkFaultKind } from "../faults/kinds.ts";
import type { IgnoreOff } from "../state/ignoring.ts";
import type { StateVariable } from "../state/state-variable.ts";
import { unranged } from "../unranged.ts";
import { membersOf } from "../values/ids.ts";
import { show } from "../values/show.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";
import { checkDeclaration, checkOptions } from "./declared.ts";
import {
  type ActionDefinition,
  FAIRNESS_GRAINS,
  type IgnoreDefinition,
  type Strength,
} from "./definitions.ts";
import type {
  ActionOptions,
  AnyNetwork,
  FairActions,
  FairnessOptions,
  IgnoreOptions,
  ReceiveOptions,
} from "./options.ts";
import { bindingsOf, type ComputedRanges, fixedAndCells, isCell, type Ranges } from "./ranges.ts";
import { onlyReads } from "./stuttering.ts";

/** The search stores the ordinal of an action in 16 bits. */
const ACTIONS_MAX = 65_536;

type Body = ActionDefinition["run"];

/** Implements `m.action(name, ...given)`. */
export function addAction(model: Declarations, name: string, given: readonly unknown[]): void {
  // Up to two objects of ranges come before the function.
  const at = given.findIndex((one) => typeof one === "function");
  const [ranges = {}, computed = {}] = given.slice(0, Math.max(at, 0)) as [Ranges?, ComputedRanges<Ranges>?];
  const [run, options] = given.slice(at) as [Body, ActionOptions?];
  checkDeclaration({ method: "action", name, run, options, known: ["meaning", "fault", "by", "expected"] });
  const [fixed, cells] = fixedAndCells(name, ranges);
  for (const [parameter, values] of Object.entries(computed))
    if (isCell(values))
      throw new SpecError(
        `${name}: the parameter ${parameter} takes its values from an m.cell() variable; declare the parameter in the second argument of m.action()`,
      );
  add(model, options, [...Object.keys(ranges), ...Object.keys(computed)], {
    name,
    bindings: bindingsOf(name, fixed),
    computed: [...cells, ...Object.entries(computed).map(([name, values]) => ({ name, values }))],
    receive: null,
    run: at === 0 ? unranged(model, run) : run,
    // A restart changes its node's status, whatever its function does.
    ...(!options?.fault && { isReadOnly: () => onlyReads(run) }),
    ...budgetUseOf(run, options),
  });
}

/** Implements `m.receive(name, network, ...rest)`. */
export function addReceive(
  model: Declarations,
  name: string,
  network: StateVariable | undefined,
  rest: readonly unknown[],
): void {
  const type = typeof rest[0] === "string" ? rest[0] : null;
  const [run, options] = (type === null ? rest : rest.slice(1)) as [Body, ReceiveOptions?];
  const known = ["meaning", "fault", "by", "expected", "keep", "delivered"];
  checkDeclaration({ method: "receive", name, run, options, known });
  if (network?.network === undefined || network.network === null)
    throw new SpecError(`${name}: the second argument of m.receive() must be a network from m.network()`);
  if (options?.delivered === true && network.network !== "sent-bag")
    throw new SpecError(`${name}: the option "delivered" requires ${network.name} to be a sent-bag network`);
  add(model, options, ["from", "to"], {
    name,
    bindings: network.owners.map((set, at) => ({ name: at === 0 ? "from" : "to", values: membersOf(set) })),
    computed: [],
    receive: { network, type, keep: options?.keep ?? false, delivered: options?.delivered ?? false },
    run,
    ...budgetUseOf(run, options),
  });
}

function budgetUseOf(run: Body, options: ActionOptions | undefined): Pick<ActionDefinition, "namesBudget"> {
  return options?.fault && /\.(spend|left)\(/.test(String(run)) ? { namesBudget: true } : {};
}

function add(
  model: Declarations,
  { fault, meaning, by, expected }: ActionOptions = {},
  parameters: readonly string[],
  action: Pick<
    ActionDefinition,
    "name" | "bindings" | "computed" | "receive" | "run" | "isReadOnly" | "namesBudget"
  >,
): void {
  const name = model.naming.declare(["action"], action.name);
  if (typeof fault === "string") checkFaultKind(name, fault);
  const actors: readonly string[] = typeof by === "string" ? [by] : (by ?? []);
  const unknown = actors.find((actor) => !parameters.includes(actor));
  if (unknown !== undefined)
    throw new SpecError(
      `${name}: the option "by" names the unknown parameter ${show(unknown)}${didYouMean(show(unknown), parameters)}`,
    );
  expectDeclaring(model, `the action ${name}`);
  const { actions: names } = model.building.names;
  if (names.has(name) && !model.naming.isPending("action", name))
    throw new SpecError(`two actions are named ${name}`);
  names.add(name);
  if (model.actions.length >= ACTIONS_MAX)
    throw new SpecError(
      `the spec has at least ${model.actions.length + 1} actions, and the limit is ${ACTIONS_MAX}; merge similar actions into one action with parameters`,
    );
  model.actions.push({
    ...action,
    name,
    fault: typeof fault === "string" ? fault : fault === true ? "other" : null,
    meaning: meaning ?? "",
    ...(by === undefined ? {} : { by: actors }),
    ...(expected === false && { isOptional: true }),
    location: callSite(),
    feature: model.building.feature.value,
    transport: null,
    ordinal: model.actions.length,
  });
}

export function addFairness(
  model: Declarations,
  strength: Strength,
  actions: FairActions,
  options?: FairnessOptions,
): void {
  expectDeclaring(model, "fairness");
  const given = [actions].flat();
  const names = given
    .filter((one) => typeof one === "string")
    .map((one) => model.naming.resolve("action", one));
  const networks = given.filter(isNetwork).map(({ kind }) => kind);
  if (isNetwork(strength))
    throw new SpecError('m.fair(net) takes no other argument; write m.fair("weak", net, options) instead');
  if (strength !== "weak" && strength !== "strong")
    throw new SpecError(`the first argument of m.fair() must be "weak" or "strong", got ${show(strength)}`);
  if (given.length === 0 || names.length + networks.length < given.length)
    throw new SpecError(
      'm.fair() takes names of actions, such as m.fair("weak", ["Vote", "Answer"]), or a network',
    );
  checkOptions("m.fair()", options, ["per"]);
  const per = options?.per ?? "instance";
  if (!FAIRNESS_GRAINS.includes(per))
    throw new SpecError(
      `m.fair(): the option "per" cannot be ${show(per)}${didYouMean(show(per), FAIRNESS_GRAINS)}`,
    );
  model.fairness.push({ strength, actions: names, networks, per, location: callSite() });
}

export function isNetwork(given: unknown): given is AnyNetwork {
  return (given as Partial<AnyNetwork> | null | undefined)?.kind?.network != null;
}

/** Adds the handlers of each fair network to its fairness. A handler that `m.fair()` names keeps its own fairness. */
export function addFairHandlers({ fairness, actions }: Declarations): void {
  const networks = fairness.flatMap((one) => one.networks);
  const repeated = networks.find((network, at) => networks.indexOf(network) !== at);
  if (repeated !== undefined) throw new SpecError(`m.fair() names the network ${repeated.name} twice`);
  const named = new Set(fairness.flatMap((one) => one.actions));
  const open = actions.filter(({ fault, transport }) => fault === null && transport === null);
  const completed = fairness.map((one) => {
    const handlers = open.filter(({ receive }) => receive !== null && one.networks.includes(receive.network));
    // A smaller group would be a stronger assumption. So the handler stays in it, and is refused as named twice.
    const isOmitted = (name: string): boolean =>
      one.per === "group" ? one.actions.includes(name) : named.has(name);
    const added = handlers.map(({ name }) => name).filter((name) => !isOmitted(name));
    return { ...one, actions: [...one.actions, ...added] };
  });
  fairness.splice(0, fairness.length, ...completed.filter((one) => one.actions.length > 0));
}

/** Removes an action from a fairness that another call of `m.fair()` implies, because the engine takes one for each action. */
export function dropImpliedFairness({ fairness }: Declarations): void {
  const needed = fairness.map((one, at) => {
    const implying = fairness.filter(({ per, strength }, otherAt) => {
      if (per !== one.per || per === "group") return false;
      return strength === one.strength ? otherAt < at : strength === "strong";
    });
    const implied = new Set(implying.flatMap(({ actions }) => actions));
    return { ...one, actions: one.actions.filter((name) => !implied.has(name)) };
  });
  fairness.splice(0, fairness.length, ...needed.filter((one) => one.actions.length > 0));
}

/** Implements `m.ignore()`. Without `variable` and `test`, the search learns the test (engine/ignore/learner.ts). */
export function addIgnore(
  model: Declarations,
  network: StateVariable | undefined,
  variable: { readonly kind: StateVariable } | undefined,
  { test, options }: { readonly test: unknown; readonly options: IgnoreOptions | undefined },
): void {
  expectDeclaring(model, "an m.ignore() rule");
  if (network?.rules == null)
    throw new SpecError("the first argument of m.ignore() must be a network from m.network()");
  const call = `m.ignore(${network.name})`;
  if (retainsAll(network))
    throw new SpecError(
      `${call} is not supported on a ${network.network} network, which retains every message that was sent`,
    );
  if (variable === undefined && test === undefined) model.learnedNetworks.add(network);
  else {
    const by = variable?.kind;
    if (by?.role !== "perNode" || by.owners[0] !== network.owners[1])
      throw new SpecError(`${call} requires the m.perNode() variable of the receiving nodes`);
    if (typeof test !== "function") throw new SpecError(`${call} requires a test function`);
    if (
      options !== undefined &&
      [options?.reduction, options?.ifFalse].some((text) => typeof text !== "string")
    )
      throw new SpecError(`the options of ${call} must have the texts "reduction" and "ifFalse"`);
    model.ignores.push({
      network,
      by,
      test: test as IgnoreDefinition["test"],
      ...(options && { options }),
      location: callSite(),
    });
  }
  if (model.learnedNetworks.has(network) && model.ignores.some((rule) => rule.network === network))
    throw new SpecError(`${call} is called both with a test and without one; remove one of the two forms`);
}

function retainsAll({ rules }: StateVariable): boolean {
  return rules?.order === "none" && rules.retainsDelivered;
}

/** Returns the spec's `m.perNode` variables that belong to the receivers of a network. */
export function receiverVariables({ building }: Declarations, network: StateVariable): StateVariable[] {
  return building.owned
    .map(({ kind }) => kind)
    .filter(({ owners }) => owners.length === 1 && owners[0] === network.owners[1]);
}

function hasIgnore({ learnedNetworks, ignoreOff }: Declarations, network: StateVariable): boolean {
  const isOff = ignoreOff.some((off) => off.network === network.name);
  return isOff || network.ignoring !== null || learnedNetworks.has(network);
}

/** Whether a variable is a network that has no `m.ignore`, but could have one. */
export function lacksIgnore(model: Declarations, variable: StateVariable): boolean {
  const isPossible = variable.network !== null && !retainsAll(variable);
  return isPossible && !hasIgnore(model, variable) && receiverVariables(model, variable).length > 0;
}

export function switchIgnoreOff(model: Declarations, off: IgnoreOff): void {
  // A search that restarts on the same model passes its earlier decisions again.
  if (model.ignoreOff.includes(off)) return;
  const network = model.variables.find(({ name }) => name === off.network);
  if (network === undefined || !hasIgnore(model, network)) return;
  if (network.ignoring !== null) network.ignoring.isApplied = false;
  model.ignoreOff.push(off);
  model.learnedNetworks.delete(network);
  model.ignores.splice(0, model.ignores.length, ...model.ignores.filter((rule) => rule.network !== network));
}

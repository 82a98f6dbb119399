/**
 * The reasons for which a check must keep the messages that `m.ignore` would drop (see spec/state/ignoring.ts).
 *
 * Reads are known only by observation, and that is enough. If a function reads neither the network nor its fault budgets in
 * any state of the reduced search, it gives the same result in every state that differs only in these.
 */

import { RuleError } from "../../spec/errors.ts";
import { type ActionDefinition, isTemporal } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Question } from "../evaluation/evaluate-spec.ts";
import type { Read } from "../evaluation/observe.ts";

/** Ends a search that must begin anew with more messages. It is reported as a broken rule is: when the level is complete. */
export class IgnoreOffWanted extends RuleError {
  readonly wanted: readonly IgnoreOff[];
  constructor(wanted: readonly IgnoreOff[]) {
    super(wanted.map(({ network, because }) => `m.ignore(${network}) must be off: ${because}`).join("; "));
    this.wanted = wanted;
  }
}

/** Returns the networks from which ignored messages are dropped. */
export function reducedNetworks({ ignores }: Model): StateVariable[] {
  return [...new Set(ignores.map(({ network }) => network))];
}

/** Dropped messages change which actions stay enabled and which are taken, so they change which runs are fair. */
export function offForTemporal(model: Model, selected: readonly string[] | null): IgnoreOff[] {
  const temporal = model.checkedProperties(selected).find(({ kind }) => isTemporal(kind));
  if (temporal === undefined) return [];
  return off(reducedNetworks(model), `${temporal.name} is a temporal property`);
}

/** `listed`: the networks whose messages the function asked for, ignored ones included. */
export function offForQuestion(
  model: Model,
  question: Question,
  reads: readonly Read[],
  listed: readonly StateVariable[],
): IgnoreOff[] {
  const reader = nameOf(question);
  const networks = listed.filter(({ ignoring }) => ignoring?.isApplied === true);
  return networks.length > 0
    ? off(networks, `${reader} reads the network`)
    : offForBudgets(model, reader, reads);
}

/** An action may look into the network: the audit shows that it does nothing more with ignored messages. */
export function offForAction(model: Model, { name }: ActionDefinition, reads: readonly Read[]): IgnoreOff[] {
  return offForBudgets(model, `action ${name}`, reads);
}

/** A dropped message is neither lost nor duplicated, so less of these budgets is spent. */
function offForBudgets(model: Model, reader: string, reads: readonly Read[]): IgnoreOff[] {
  for (const network of reducedNetworks(model))
    for (const budget of network.faultBudgets)
      if (reads.some(({ slot }) => slot === budget.firstSlot))
        return off([network], `${reader} reads the budget ${budget.name}, which faults of the network spend`);
  return [];
}

/** For a comparison of behaviours that observes the variables with these names. */
export function offForObserved(model: Model, variables: readonly string[]): IgnoreOff[] {
  const networks = reducedNetworks(model).filter((network) =>
    [network, ...network.faultBudgets].some(({ name }) => variables.includes(name)),
  );
  return off(networks, "the network or one of its budgets is observed");
}

/** Whether an action takes or repeats messages of a network, so that it has further steps if ignored ones are there. */
export function handlesMessages(action: ActionDefinition, network: StateVariable): boolean {
  if (action.isStandardFault === true) return network.role === "channel";
  return action.receive?.network === network || action.transport?.network === network;
}

/** For a step property that fails if nothing that it reads changes, and an action whose step may change ignored messages alone. */
export function offForStep(network: StateVariable, property: string, action: string): IgnoreOff[] {
  return off(
    [network],
    `step property ${property} may fail on a step of ${action} that only concerns ignored messages`,
  );
}

/** A state without successors may have some with a message that stays in the network. */
export function offForDeadlock(network: StateVariable): IgnoreOff[] {
  return off([network], "a deadlock may depend on an ignored message that no action takes");
}

function off(networks: readonly StateVariable[], because: string): IgnoreOff[] {
  return networks.map(({ name }) => ({ network: name, because }));
}

function nameOf({ kind, of: { name } }: Question): string {
  if (kind === "premise") return `the premise of ${name}`;
  return kind === "step" ? `step property ${name}` : `${kind} ${name}`;
}

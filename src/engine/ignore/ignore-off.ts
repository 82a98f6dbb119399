/**
 * Finds reasons to switch off the `m.ignore` reduction, which drops ignored messages; see spec/state/ignoring.ts.
 *
 * Observed reads are enough to decide this. If a function reads neither the network nor its fault budgets in any state
 * of the reduced search, then it gives the same result whatever the network and those budgets hold.
 */

import { EvaluationError, RuleError } from "../../spec/errors.ts";
import { type ActionDefinition, isTemporal, type PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { seesAction } from "../../spec/model/sees.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { inWords } from "../evaluation/call-frame.ts";
import type { SpecPredicate } from "../evaluation/evaluate-spec.ts";
import type { Read } from "../evaluation/observe.ts";
import { ObjectionError } from "../objections/objection-error.ts";

export function needsMessages(networks: readonly IgnoreOff[]): ObjectionError {
  const because = networks.map((one) => `cannot apply m.ignore(${one.network}): ${one.because}`).join("; ");
  return new ObjectionError({ reason: "needs-messages", because, networks });
}

/**
 * A learned test may wrongly drop a message from the middle of a queue, and so lead to a state that is unreachable. If an
 * error of the spec may be due to that, returns an objection that keeps the messages of those queues. Otherwise returns null.
 */
export function queuesToKeep(error: unknown, model: Model): ObjectionError | null {
  const queues = [...model.learnedNetworks].filter(({ role }) => role === "channel");
  const isOfSpec = error instanceof RuleError || error instanceof EvaluationError;
  if (!isOfSpec || error instanceof ObjectionError || queues.length === 0) return null;
  return needsMessages(off(queues, "the spec failed while messages were dropped from its queues"));
}

/** Returns the networks from which ignored messages are dropped. */
export function reducedNetworks({ ignores, learnedNetworks }: Model): StateVariable[] {
  return [...new Set([...ignores.map(({ network }) => network), ...learnedNetworks])];
}

/** Switches `m.ignore` off for a temporal property, because dropping messages changes which behaviours are fair. */
export function offForTemporal(model: Model, selected: PropertySelection): IgnoreOff[] {
  const temporal = model.checkedProperties(selected).find(({ kind }) => isTemporal(kind));
  if (temporal === undefined) return [];
  return off(reducedNetworks(model), `${temporal.name} is a temporal property`, temporal.name);
}

/**
 * Switches `m.ignore` off for a FIFO network if a fault can block some deliveries but not others. An ignored message
 * could then block its queue, and dropping it would let a later message pass.
 */
export function offForQueues(model: Model): IgnoreOff[] {
  const blockedBy = ({ withoutFaults, by = ["to"] }: ActionDefinition): string =>
    withoutFaults ? `${by.toSorted()}` : "never";
  const differ = (network: StateVariable): boolean => {
    const actions = model.actions.filter(
      ({ receive, transport }) => receive?.network === network && transport === null,
    );
    return network.role === "channel" && new Set(actions.map(blockedBy)).size > 1;
  };
  return off(
    reducedNetworks(model).filter(differ),
    "a fault can block some of its deliveries but not others",
  );
}

/**
 * Switches `m.ignore` off if a predicate listed a network's messages (`listed`) or read one of its fault budgets. If the
 * test is learned, `s.unignored` counts too, because the property's meaning would depend on what was learned.
 */
export function offForQuestion(
  model: Model,
  question: SpecPredicate,
  reads: readonly Read[],
  listed: readonly StateVariable[],
): IgnoreOff[] {
  const reader = inWords(question.kind, question.of.name);
  const property = "bindings" in question.of ? question.of.name : undefined;
  const networks = [
    ...listed.filter(({ ignoring }) => ignoring?.isApplied === true),
    ...[...model.learnedNetworks].filter((network) => isRead(network, reads)),
  ];
  if (networks.length === 0) return offForBudgets(model, reader, reads, property);
  return networks.map((network) => ({
    ...offOn(network, `${reader} reads the network`, property),
    ...(!model.learnedNetworks.has(network) && {
      remedy: "to keep it on, read the network with s.unignored",
    }),
  }));
}

export function isRead(
  { firstSlot, slotCount }: StateVariable,
  reads: readonly Pick<Read, "slot">[],
): boolean {
  return reads.some(({ slot }) => slot >= firstSlot && slot < firstSlot + slotCount);
}

/**
 * Switches `m.ignore` off if an action reads a fault budget. An action may read the network, because the audit checks
 * that ignored messages give it no extra step.
 */
export function offForAction(model: Model, { name }: ActionDefinition, reads: readonly Read[]): IgnoreOff[] {
  return offForBudgets(model, `action ${name}`, reads);
}

/**
 * Switches `m.ignore` off if `reads` include a fault budget of the network. A message that `m.ignore` has removed
 * cannot be lost or duplicated, so the reduced search may miss some values of that budget.
 */
function offForBudgets(model: Model, reader: string, reads: readonly Read[], property?: string): IgnoreOff[] {
  for (const network of reducedNetworks(model))
    for (const budget of network.faultBudgets)
      if (isRead(budget, reads))
        return off(
          [network],
          `${reader} reads the budget ${budget.name}, which faults of the network spend`,
          property,
        );
  return [];
}

/** Switches `m.ignore` off for a network if `variables` names the network or one of its fault budgets. */
export function offForObserved(model: Model, variables: readonly string[]): IgnoreOff[] {
  const networks = reducedNetworks(model).filter((network) =>
    [network, ...network.faultBudgets].some(({ name }) => variables.includes(name)),
  );
  return off(networks, "the compared variables include this network or one of its fault budgets");
}

/**
 * Whether the action is a standard fault. These may read a network: a fault that loses or duplicates an ignored
 * message, or breaks a connection that holds one, changes only its own budget.
 */
export function isOfFaults({ transport, isStandardFault }: ActionDefinition): boolean {
  return transport !== null || isStandardFault === true;
}

/** Whether an action removes or duplicates messages of a network, so that ignored messages give it more steps. */
export function handlesMessages(action: ActionDefinition, network: StateVariable): boolean {
  if (action.isStandardFault === true) return network.role === "channel";
  return action.receive?.network === network || action.transport?.network === network;
}

/**
 * Switches `m.ignore` off because `property` fails on a stuttering step. It may then also fail on a step of `action`
 * that changes nothing but ignored messages, and the reduced search omits such steps.
 */
export function offForStep(network: StateVariable, property: string, action: string): IgnoreOff[] {
  return off(
    [network],
    `step property ${property} may fail on a step of ${action} that only concerns ignored messages`,
    property,
  );
}

/**
 * Switches `m.ignore` off if a property sees an action that handles, reads or changes a network's messages. The reduced
 * search lacks some steps of such an action, and the property might fail for their arguments. `used` has the slots that
 * an evaluation of the action read or wrote.
 */
export function offForSeen(
  model: Model,
  properties: readonly PropertyDefinition[],
  action: ActionDefinition,
  used: readonly Pick<Read, "slot">[],
): IgnoreOff[] {
  const seeing = properties.find((property) => seesAction(property, action.name));
  if (seeing === undefined) return [];
  return off(
    reducedNetworks(model).filter((network) => handlesMessages(action, network) || isRead(network, used)),
    `step property ${seeing.name} sees the action ${action.name}, which uses the network`,
    seeing.name,
  );
}

export function off(networks: readonly StateVariable[], because: string, property?: string): IgnoreOff[] {
  return networks.map((network) => offOn(network, because, property));
}

function offOn({ name, ignoring }: StateVariable, because: string, property?: string): IgnoreOff {
  const isLearned = ignoring === null;
  return { network: name, because, ...(isLearned && property !== undefined && { property }) };
}

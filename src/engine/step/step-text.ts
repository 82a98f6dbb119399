/** Converts actions, messages and states to the texts and ITF values that traces show. */

import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { mailboxOf } from "../../spec/state/messages.ts";
import type { Mailbox, StateVariable } from "../../spec/state/state-variable.ts";
import { type IdSet, isId, membersOf, nameOfId } from "../../spec/values/ids.ts";
import type { Instance } from "../evaluation/instances.ts";
import { toItf, toItfName } from "../itf.ts";
import { withLibraryIndexes } from "./library-indexes.ts";
import type { AttemptedStep, Itf, ItfState, TraceMessage, TraceStep } from "./trace.ts";

/** Returns a text such as `Timeout(n1)`. A delivery shows its sender and receiver: `Vote(n1->n2)`. */
export function actionText(instance: Instance, argument: unknown): string {
  return actionName(instance, argument) + callText(instance, argument);
}

export function actionName({ action }: Instance, argument: unknown): string {
  return action.call?.(argument as Record<string, unknown>).name ?? action.name;
}

export function callText(instance: Instance, argument: unknown): string {
  if (instance.action.receive === null)
    return boundText(argument as Record<string, unknown>, instance.action);
  const { from, to } = argument as { from?: unknown; to: unknown };
  const ends = [from, to].filter(isId).map(nameOfId);
  return `(${ends.join("->")})`;
}

/** Returns the values of parameters as `(n1, n2)`, or "" if there are none. */
export function boundText(
  bound: Readonly<Record<string, unknown>>,
  of: { readonly name: string; readonly call?: ActionDefinition["call"] } | null = null,
): string {
  if (of?.call !== undefined) return of.call(bound).text;
  const values = Object.values(bound).map(toItfName);
  return values.length === 0 ? "" : `(${values.join(", ")})`;
}

export function faultOf(kind: FaultKind | null): Pick<TraceStep, "fault" | "faultKind"> {
  return kind === null ? { fault: false } : { fault: true, faultKind: kind };
}

/** Returns the arguments of a step by name. A delivery has the single argument `message`. */
export function argumentsOf(instance: Instance, argument: unknown): Record<string, Itf> {
  if (instance.action.receive !== null) return { message: toItf(argument) };
  const call = instance.action.call?.(argument as Record<string, unknown>);
  if (call !== undefined) return call.arguments;
  return Object.fromEntries(
    Object.entries(argument as Record<string, unknown>).map(([name, value]) => [name, toItf(value)]),
  );
}

/** Describes a step that was begun, but failed an assertion or threw. */
export function attemptedStep(instance: Instance, argument: unknown): AttemptedStep {
  const { receive } = instance.action;
  return {
    action: actionText(instance, argument),
    actionName: actionName(instance, argument),
    arguments: argumentsOf(instance, argument),
    received: receive === null ? [] : [messageToItf(receive.network, argument)],
  };
}

export function messageToItf(network: StateVariable, message: unknown): TraceMessage {
  const { from, to } = message as { from?: unknown; to: unknown };
  return {
    network: network.name,
    from: isId(from) ? nameOfId(from) : null,
    to: toItfName(to),
    message: toItf(message),
  };
}

/** Converts a state to ITF. A variable with owners becomes a map by owner, and a mailbox a map by receiver. */
export function stateToItf(model: Model, valueAt: (slot: number) => unknown): ItfState {
  if (model.frontEnd !== null) return model.frontEnd.stateOf(valueAt);
  const state: Record<string, Itf> = {};
  for (const variable of model.variables) {
    if (model.monitors.has(variable)) continue;
    if (variable.owners.length === 0) {
      state[variable.name] = toItf(valueAt(variable.firstSlot));
      continue;
    }
    if (variable.role === "mailbox") {
      const [senders, receivers] = variable.owners as [IdSet, IdSet];
      const entries = membersOf(receivers).map((to): Itf => {
        const links = membersOf(senders).map((from) => valueAt(variable.locate([from, to])) as Mailbox);
        return [nameOfId(to), toItf(mailboxOf(links))];
      });
      state[variable.name] = { "#map": entries };
      continue;
    }
    const entries: Itf[] = [];
    for (let slot = variable.firstSlot; slot < variable.firstSlot + variable.slotCount; slot++) {
      const names = variable.ownerIds(slot).map(nameOfId);
      const shown = withLibraryIndexes(model, variable.name, null, toItf(valueAt(slot)));
      entries.push([names.length === 1 ? names[0] : { "#tup": names }, shown]);
    }
    state[variable.name] = { "#map": entries };
  }
  return state;
}

export type StepMessages = Pick<TraceStep, "sent" | "received" | "discarded" | "lost" | "doubled">;

export const NO_MESSAGES: StepMessages = { sent: [], received: [], discarded: [], lost: [], doubled: [] };

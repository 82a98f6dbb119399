/** The messages of a step, as the user's code sees them. */

import { groups } from "../../../base/maps.ts";
import { toItf } from "../../../engine/itf.ts";
import type { Stepper, Successor } from "../../../engine/step/stepper.ts";
import { guessedMessagesIn } from "../../../engine/step/subformulas.ts";
import type { Itf, TraceMessage } from "../../../engine/step/trace.ts";
import { messagesOf } from "../../../engine/step/trace-step.ts";
import { recordFields } from "../../../report/itf.ts";
import {
  type Channel,
  type Mailbox,
  SENDING,
  type StateVariable,
} from "../../../spec/state/state-variable.ts";
import type { ItfEvent } from "../transferred.ts";

export type EventMessages = Pick<ItfEvent, "received" | "sent" | "fifoLinks" | "lost" | "doubled">;

export const WITHOUT_MESSAGES: EventMessages = {
  received: [],
  sent: [],
  fifoLinks: [],
  lost: [],
  doubled: [],
};

/** Lists the messages on a link, with their copies. */
export function messagesOn({ role }: StateVariable, link: unknown): unknown[] {
  if (role === "channel") return [...(link as Channel)];
  return [...(link as Mailbox)].flatMap(([message, count]) => new Array<unknown>(count).fill(message));
}

/** Whether the messages of a step depend on parts of the state that its action need not read. */
export function dependsOnLinks({ model }: Stepper, { instance, operations }: Successor): boolean {
  return (
    model.frontEnd !== null ||
    instance.action.transport !== null ||
    operations.some(({ code }) => code === "clear")
  );
}

export function eventMessagesOf(stepper: Stepper, made: Successor): EventMessages {
  if (stepper.model.frontEnd !== null) return guessedMessages(stepper, made);
  const { received, lost, discarded, doubled } = messagesOf(made);
  const contents = (messages: readonly TraceMessage[]): Itf[] => messages.map(({ message }) => message);
  // A fault of a FIFO network empties the link, and sends the remaining messages again.
  if (made.instance.action.transport !== null)
    return { ...WITHOUT_MESSAGES, lost: contents(lost), doubled: contents(doubled) };
  // A report omits a message that the network has already, but code sends it.
  const sends = made.operations.filter(({ code }) => SENDING.has(code));
  const fifoPositions = [...sends.keys()].filter((at) => sends[at].kind.role === "channel");
  return {
    received: contents(received),
    sent: sends.map(({ operand }) => toItf(operand)),
    fifoLinks: groups(fifoPositions, (at) => sends[at].slot),
    lost: [...contents(discarded), ...clearedBy(stepper, made).map(toItf)],
    doubled: [],
  };
}

/** Returns the messages of the links that a step empties, as a restart does with those of a FIFO network. */
function clearedBy(stepper: Stepper, { from, operations }: Successor): unknown[] {
  return operations.flatMap(({ code, kind, slot }, at) => {
    if (code !== "clear") return [];
    const earlier = operations.slice(0, at).filter((operation) => operation.slot === slot);
    const link = earlier.reduce((part, operation) => stepper.applied(part, operation), from[slot]);
    return messagesOn(kind, link);
  });
}

/** The guess takes a message's sender and receiver from its fields or its place. A test gets them as `from` and `to`. */
function guessedMessages(stepper: Stepper, made: Successor): EventMessages {
  const {
    received = [],
    sent = [],
    lost = [],
    discarded = [],
    doubled = [],
  } = guessedMessagesIn(stepper, made);
  const withEnds = ({ from, to, message }: TraceMessage): Itf => ({
    ...(from !== null && { from }),
    to,
    ...(recordFields(message) ?? { message }),
  });
  return {
    received: received.map(withEnds),
    sent: sent.map(withEnds),
    fifoLinks: [],
    lost: [...lost, ...discarded].map(withEnds),
    doubled: doubled.map(withEnds),
  };
}

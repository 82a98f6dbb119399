/** The kinds of obstacle to any number of rounds. No remedy removes a behaviour of the protocol, because that could hide a bug. */
import type { SourceLocation } from "../../../spec/call-site.ts";

export const REMEDIES = {
  fifo: 'Declare it as a "sent-set", which allows every order. A protocol that relies on the order needs a bound',
  unconnected:
    "Send the messages on an unordered network. A protocol that relies on ordered links or on shared data needs a bound",
  networks: "Send all messages on one network",
  constraint: "Test a bound in the actions instead, with m.bound and s.within",
  variables: "Keep all data of a node in one record, and data that only properties read in an m.history",
  others: "Send that data in a message",
  mailbox: "Collect the messages in the node's record, with m.receive",
  apply: "Use s.update",
  falling: "Unless that is a mistake, such as a round that is not persistent, the protocol needs a bound",
  owned:
    "dscheck keeps only the order of rounds, and so cannot tell which node owns one. Ballots with an owner need a bound",
  adopting:
    "Handle that message only in its own round: if its round is later than the node's, only adopt the round, and send the same message again",
  remainder:
    "dscheck keeps only the order of rounds, and so loses their remainders. A leader that rotates with the round needs a bound",
  unstamped:
    "Put the sender's current round into every message; a pre-vote can carry it too, if its receiver adds 1",
  stale:
    "A stale message may only be answered. Unless a test of the round is missing there, the protocol needs a bound",
  early: "Unless the node should adopt the round of that message, the protocol needs a bound",
  growingField: "Limit that growth with a budget",
  growingHistory:
    "Make it a Map with the round as its key and no round in its entries, or let the property compare two nodes",
  watching: "Let the property read an m.history, or leave it out with --skip-property",
  step: "Let each instance of a step property read one node, or leave it out with --skip-property",
} as const;

export interface RoundsObstacle {
  readonly kind: keyof typeof REMEDIES;
  /** Such as "action Timeout", or the name of a property or variable. */
  readonly subject: string;
  readonly place: SourceLocation | null;
  /** Completes the sentence that `subject` begins. */
  readonly does: string;
}

/** Whether an obstacle also switches `m.rounds` off in a bounded search. */
export function preventsRounds({ kind }: RoundsObstacle): boolean {
  return !["owned", "remainder", "apply", "growingField", "growingHistory"].includes(kind);
}

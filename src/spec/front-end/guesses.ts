/** The guessed structure of a TLA+ spec. It steers walks and the display of traces, and never affects a verdict. */
import type { ItfValue } from "../model/formulas.ts";

/** The value of `--message-fields` that switches the recognition of messages off. */
export const NO_MESSAGE_FIELDS = "none";

export interface Guesses {
  readonly nodes: readonly string[];
  readonly networks: readonly GuessedNetwork[];
  /** The names of actions, or of alternatives inside them. */
  readonly faults: readonly string[];
  readonly budgeted: readonly string[];
}

export interface GuessedNetwork {
  readonly name: string;
  readonly form: "set" | "bag" | "queue";
  /** The fields with the sender and the receiver. Null if an index of the variable gives that node. */
  readonly from: string | null;
  readonly to: string | null;
  /** The end that each index of the variable gives. Null if that is unknown; traces then show the variable. */
  readonly indexes: readonly ("from" | "to")[] | null;
}

/** A message in a trace. `message` lacks the fields of the two ends, and the field with its type is named `type`. */
export interface GuessedMessage {
  readonly network: string;
  readonly from: string | null;
  readonly to: string;
  readonly message: ItfValue;
  /** Set for a received message that is still in the network. */
  readonly stays?: true;
}

/** If a step has a message of a network, its messages explain the whole change of that network. */
export type GuessedMessages = Record<
  "sent" | "received" | "discarded" | "lost" | "doubled",
  GuessedMessage[]
>;

/** Returns why a value is not one of `--message-fields`, as the rest of a sentence about it; null if it is one. */
export function faultOfMessageFields(value: unknown): string | null {
  return typeof value === "string" && /^(none|(\w+),(?!\2$)\w+)$/.test(value)
    ? null
    : "does not name two fields; write them as src,dst, or write none";
}

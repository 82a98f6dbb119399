/**
 * Messages that Immutable.js calls equal although they are different values: records of two types with equal fields, a
 * List and a Stack with equal items. A mailbox, as the spec sees it, is a Map from messages to counts, and cannot hold
 * both. So they are refused wherever one would be mistaken for the other, whether a state is made of values or of
 * integers.
 */
import { is } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import {
  type Channel,
  type Mailbox,
  type OperationCode,
  SENDING,
  type StateVariable,
} from "../../spec/state/state-variable.ts";
import { type Codec, compareBytes } from "./codec.ts";

export function mistakenMessage(network: StateVariable): RuleError {
  return new RuleError(
    `${network.name} has two messages that Immutable.js calls equal, although they differ in the type of a record or collection; give messages a field that tells them apart`,
  );
}

/**
 * Whether an operation with a message compares it with messages on the network: with any, with the first of a queue, or
 * with none.
 */
export function looksFor(network: StateVariable, code: OperationCode): "any" | "first" | "nothing" {
  if (code !== "remove" && !SENDING.has(code)) return "nothing";
  if (network.role === "mailbox") return "any";
  if (code === "remove") return "first";
  return code !== "send" || network.network === "fifo-no-repeat" ? "any" : "nothing";
}

/** Throws if an operation on a part would mistake one message for another. Part and message are given as values. */
export function refuseMistakes(
  codec: Codec,
  variable: StateVariable,
  part: unknown,
  code: OperationCode,
  operand: unknown,
): void {
  const where = looksFor(variable, code);
  if (where === "nothing" || variable.network === null) return;
  const queued: Iterable<unknown> =
    variable.role === "mailbox" ? (part as Mailbox).keySeq() : (part as Channel).toSeq();
  const equal = [...queued].filter((message) => is(message, operand));
  if (equal.length === 0) return;
  const isSame = (message: unknown): boolean =>
    compareBytes(codec.encode(message), codec.encode(operand)) === 0;
  if (!(where === "first" ? isSame(equal[0]) : equal.some(isSame))) throw mistakenMessage(variable);
}

/**
 * Refuses different messages that Immutable.js considers equal: records of two types with equal fields, or a List and a
 * Stack with equal items. A spec sees a mailbox as a Map from messages to counts, which cannot hold both. The rule is
 * the same for states of values and for states of part ids.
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
    `${network.name} has two messages that differ only in the type of a record or collection, so Immutable.js treats them as equal; add a field that distinguishes the messages`,
  );
}

/** Returns which queued messages an operation can match: any that equals its operand, the first equal one, or none. */
export function looksFor(network: StateVariable, code: OperationCode): "any" | "first" | "nothing" {
  if (code !== "remove" && !SENDING.has(code)) return "nothing";
  if (network.role === "mailbox") return "any";
  if (code === "remove") return "first";
  return code !== "send" || network.network === "fifo-no-repeat" ? "any" : "nothing";
}

/** Throws if an operation would mistake one message for another. `part` and `operand` are values, not ids. */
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

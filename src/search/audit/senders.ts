/**
 * Notes a spec that asks for the messages of one sender, on a network whose messages have no sender. The answer is
 * always empty, so a property about it may hold falsely. A network may mix messages with and without senders, so only a
 * search that has seen all messages can tell. Even then, other parameters may give a message a sender.
 */
import type { PartStore } from "../../engine/parts/part-store.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";
import type { WorkerContext } from "../context.ts";
import { AUDIT } from "./control.ts";

/** The bits of one control word. */
const NETWORKS_MAX = 32;

/** A FIFO network needs no watching, because it refuses a message without a sender. */
function watched({ engine }: WorkerContext): StateVariable[] {
  return engine.values.declared.variables.filter(({ role }) => role === "mailbox").slice(0, NETWORKS_MAX);
}

export function watchSenders(context: WorkerContext): void {
  const { control } = context;
  for (const [bit, network] of watched(context).entries())
    network.onAskedBySender = () => {
      // Pairs with the read in `noteMissingSenders`, which comes after a barrier.
      Atomics.or(control, AUDIT.askedBySender, 1 << bit);
      network.onAskedBySender = null;
    };
}

/** Call this when the exploration has ended. */
export function noteMissingSenders(context: WorkerContext): void {
  const { control, engine, resultData, options } = context;
  const hasEndedEarly = !options.keepGoing && engine.findings.violations().length > 0;
  if (control[CONTROL.interrupt] !== STOP.none || resultData.isSampled || hasEndedEarly) return;
  for (const [bit, network] of watched(context).entries()) {
    if ((control[AUDIT.askedBySender] & (1 << bit)) === 0 || !lacksSenders(engine.parts, network)) continue;
    const { name, owners, place } = network;
    raiseDoubt(
      "sender",
      name,
      `The spec asks for one sender's messages on ${name}, as in s.mailbox(${name}, to, from), but no message there has a ${owners[0].name} in its field "from", so the answer is always empty. Set "from" in the messages, or omit the third argument`,
      place,
    );
  }
}

/** Whether a network has had messages, and none of them had a sender. */
function lacksSenders(parts: PartStore, { ordinal, owners }: StateVariable): boolean {
  const { members } = parts.kinds[ordinal];
  const count = parts.countOf(members);
  for (let id = 0; id < count; id++) {
    const { from } = parts.value(members, id) as Addressed;
    if (from !== undefined && owners[0].has(from)) return false;
  }
  return count > 0;
}

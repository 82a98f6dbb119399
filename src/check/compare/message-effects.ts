/**
 * Compares what one step does to the networks in two versions of a spec. The contents of a network are not compared as
 * a whole, because `m.ignore` may drop other messages in each version.
 */

import { unmatched } from "../../base/maps.ts";
import type { EffectDifference, Itf, ItfState, TraceMessage } from "../../engine/step/trace.ts";
import { copiesIn, listItems, mapEntries, nodeName, recordFields } from "../../report/itf.ts";
import { agreeAsMessages, messageDifferences } from "./step-effects.ts";

/** The messages of one step in one version. */
export interface StepTraffic {
  /** The messages in flight before the step, and after it. */
  readonly before: readonly TraceMessage[];
  readonly after: readonly TraceMessage[];
  readonly sent: readonly TraceMessage[];
  /** The messages that `m.ignore` dropped in the step. */
  readonly ignored: readonly TraceMessage[];
}

/** A message that lacks a field of the message that the correct version sends in its place. */
export interface Omission {
  readonly sent: TraceMessage;
  readonly sentByCorrect: TraceMessage;
}

export function inFlight(state: ItfState, networks: readonly string[]): TraceMessage[] {
  return networks.flatMap((network) =>
    (mapEntries(state[network] ?? null) ?? [])
      .flatMap(([, messages]) => copiesIn(messages))
      .map((message) => {
        const { from, to = null } = recordFields(message) ?? {};
        return { network, from: typeof from === "string" ? from : null, to: nodeName(to), message };
      }),
  );
}

/** `channels` names the FIFO networks. */
export function trafficDifferences(
  actual: StepTraffic,
  correct: StepTraffic,
  channels: readonly string[],
): EffectDifference[] {
  // A trace omits a message that its receiver ignores at once.
  const sends = messageDifferences(
    without(actual.sent, correct.sent),
    without(correct.sent, [...actual.sent, ...correct.ignored]),
  );
  if (sends.length > 0) return sends;
  return [
    ...orderDifferences(actual, correct, channels),
    ...removedOnlyBy(correct, actual).map((removed) => ({ removed, isByCorrect: true })),
    ...removedOnlyBy(actual, correct).map((removed) => ({ removed, isByCorrect: false })),
  ];
}

/** Returns the first pair of messages that the versions send on one link in opposite orders. */
function orderDifferences(
  actual: StepTraffic,
  correct: StepTraffic,
  channels: readonly string[],
): EffectDifference[] {
  for (const { network, from, to } of actual.sent.filter((one) => channels.includes(one.network))) {
    const isOnLink = (one: TraceMessage): boolean =>
      one.network === network && one.from === from && one.to === to;
    const queue = actual.sent.filter(isOnLink);
    const correctQueue = correct.sent.filter((one) => isOnLink(one) && isAmong(one, queue));
    // The lengths differ if a receiver ignores some copies of a message, and then no position can be compared.
    if (queue.length !== correctQueue.length) continue;
    const at = queue.findIndex((one, position) => !agreeAsMessages(one, correctQueue[position]));
    if (at >= 0) return [{ sentFirst: queue[at], sentFirstByCorrect: correctQueue[at] }];
  }
  return [];
}

/** Returns the messages that the action of one version removes, and that stay in flight in the other version. */
function removedOnlyBy(one: StepTraffic, other: StepTraffic): TraceMessage[] {
  const kept = without(other.after, one.after);
  return without(removedBy(one), removedBy(other)).filter((message) => isAmong(message, kept));
}

function removedBy({ before, sent, after, ignored }: StepTraffic): TraceMessage[] {
  return without([...before, ...sent], [...after, ...ignored]);
}

export function omissionsIn(actual: StepTraffic, correct: StepTraffic): Omission[] {
  return actual.sent.flatMap((sent) => {
    const partners = correct.sent.filter((other) => agreeAsMessages(sent, other));
    const isLacking =
      partners.length > 0 && partners.every(({ message }) => lacksField(sent.message, message));
    return isLacking ? [{ sent, sentByCorrect: partners[0] }] : [];
  });
}

/** Whether `full` has a record field that `value` lacks. The two must agree otherwise. */
function lacksField(value: Itf, full: Itf): boolean {
  const [fields, fullFields] = [recordFields(value), recordFields(full)];
  if (fields !== null && fullFields !== null)
    return Object.entries(fullFields).some(
      ([name, field]) => !Object.hasOwn(fields, name) || lacksField(fields[name], field),
    );
  const [items, fullItems] = [listItems(value) ?? [], listItems(full) ?? []];
  return items.some((item, at) => lacksField(item, fullItems[at] ?? null));
}

function without(messages: readonly TraceMessage[], others: readonly TraceMessage[]): TraceMessage[] {
  return unmatched(messages, others, agreeAsMessages);
}

function isAmong(message: TraceMessage, others: readonly TraceMessage[]): boolean {
  return others.some((other) => agreeAsMessages(message, other));
}

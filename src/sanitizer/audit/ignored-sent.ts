/** Lists the messages of a network for ignored-audit.ts, each with the reasons why an action must consume it. */

import type { FilteredLink, IgnoredMessages } from "../../engine/ignore/ignored.ts";
import { NOTE_TAGS } from "../../engine/parts/note-tags.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { locateMessage } from "../../spec/state/messages.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";
import { show } from "../../spec/values/show.ts";
import type { TriedDelivery } from "./ignored-deliveries.ts";

/** The id of a message, and the link that it is sent on. */
export interface MessageOnLink {
  readonly message: number;
  readonly link: FilteredLink;
  readonly text: string;
  readonly waiting: readonly Waiting[];
}

/** A reason why an ignored message must be consumed: something else waits until it has left the network. */
interface Waiting {
  /** The end of a sentence in the error message. */
  readonly text: string;
  /** Whether the message must also be consumed while its receiver is down or cut off. */
  readonly withFaults: boolean;
}

/**
 * A note is an array of words that the audit saves. Its first word is a changed slot, or one of these tags:
 * - `state`: a state of the model
 * - `look`: an evaluation to retry at the end
 * - `network`: a network that an action reads
 * - `sentOnce`: a message that is sent with `sendOnce` by an outcome that also does something else
 */
export const NOTE = NOTE_TAGS.ignoreAudit;

/** Returns all messages ever made for a network and their renamings, grouped by receiver's slot and sorted by text. */
export function sentOn(
  network: StateVariable,
  parts: PartStore,
  ignored: IgnoredMessages,
  swaps: readonly Renaming[],
): Map<number, readonly MessageOnLink[]> {
  parts.closeMessages(network.ordinal, swaps);
  const notes = [...parts.notes()].filter(([, kind]) => kind === network.ordinal);
  const isLookedInto = notes.some(([about]) => about === NOTE.network);
  const sentOnce = parts.operations.messagesSentOnce(network.ordinal);
  const sentOnceWithMore = new Set(
    notes.flatMap(([about, , message]) => (about === NOTE.sentOnce ? [message] : [])),
  );
  for (const messages of [sentOnce, sentOnceWithMore])
    for (const message of messages)
      for (const swap of swaps) messages.add(parts.renameMessage(network.firstSlot, message, swap));
  const all = new Map<number, MessageOnLink[]>();
  for (let message = 0; message < parts.messageCount(network.ordinal); message++) {
    const value = parts.message(network.ordinal, message) as Addressed;
    const waiting: Waiting[] = [];
    // Faults are irrelevant here: a fault that blocks this message also blocks the later ones on its channel.
    if (network.role === "channel")
      waiting.push({ text: "so the message blocks the later messages on its FIFO link", withFaults: false });
    // While a fault blocks its delivery, the message stays in the network, and disables any step that sends it with
    // `sendOnce`. That matters only if the step also changes something else. If not, it would give no new state.
    if (sentOnce.has(message))
      waiting.push({
        text: "so sendOnce() cannot send the same message again",
        withFaults: sentOnceWithMore.has(message),
      });
    if (isLookedInto)
      waiting.push({
        text: "and an action that reads the network may be waiting for the message to disappear",
        withFaults: true,
      });
    for (const link of ignored.linksAt[locateMessage(network, value)])
      all.getOrInsert(link.receiver, []).push({ message, link, text: show(value), waiting });
  }
  for (const sent of all.values()) sent.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
  return new Map([...all].sort(([a], [b]) => a - b));
}

export function wrongWith(
  { effect, isTaken, isAlwaysTaken }: TriedDelivery,
  { waiting }: MessageOnLink,
): string | null {
  if (effect !== null) return `but ${effect}`;
  const wrong = waiting.find(({ withFaults }) => !(withFaults ? isAlwaysTaken : isTaken));
  if (wrong === undefined) return null;
  return `but no action consumes the message${isTaken ? " while the receiver is down or cut off by a partition" : ""}, ${wrong.text}`;
}

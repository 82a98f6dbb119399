/**
 * Tracks every copy of a message along a trace: when it was sent, and whether it was received, lost, or is still in
 * flight at the end. Sequence diagrams, ShiViz logs and the trace viewer all use this.
 *
 * The network contents in the states are authoritative. A step's lists of sent and received messages only explain why a
 * copy appeared or disappeared. Among equal copies, the oldest leaves first.
 */

import { unmatched } from "../base/maps.ts";
import type { Itf, TraceMessage, TraceStep } from "../engine/step/trace.ts";
import {
  commonEnds,
  copiesIn,
  MESSAGE_WORDS,
  mapEntries,
  nodeName,
  recordFields,
  same,
  tupleItems,
} from "./itf.ts";
import type { RunInfo } from "./run-info.ts";

/** One copy of a message. A message that can be received repeatedly has one copy for each delivery. */
export interface MessageCopy {
  /** The index in the result of `followMessages`. */
  readonly id: number;
  readonly network: string;
  readonly from: string | null;
  readonly to: string;
  readonly message: Itf;
  /** The step that sent or duplicated the copy; 0 if it is in the initial state. */
  readonly sentAt: number;
  readonly receivedAt: number | null;
  /** The step that removed the copy without delivering it (loss, broken connection, discard), or null. */
  readonly lostAt: number | null;
  /** Whether a node discarded the copy unread, as obsolete. */
  readonly discarded: boolean;
  /** The id of the original, if this copy is a duplicate or a redelivery. */
  readonly duplicateOf: number | null;
  /** Set if the network is a set that already held an equal message: the id of that earlier copy. Otherwise null. */
  readonly mergedInto: number | null;
}

/** `lost`: never delivered. `discarded`: dropped unread by a node. `merged`: see `MessageCopy.mergedInto`. */
export type MessageFate = "received" | "lost" | "discarded" | "merged" | "in-flight";

export function fateOf(copy: MessageCopy): MessageFate {
  if (copy.receivedAt !== null) return "received";
  if (copy.lostAt !== null) return copy.discarded ? "discarded" : "lost";
  return copy.mergedInto !== null ? "merged" : "in-flight";
}

export type MessageRun = Pick<RunInfo, "networks" | "budgets">;

/** Returns all copies, in the order in which they were sent. */
export function followMessages(trace: readonly TraceStep[], run: MessageRun): MessageCopy[] {
  const copies = new Copies();
  trace.forEach((step, at) => {
    const before = at === 0 ? null : trace[at - 1];
    for (const network of networksOf(step, run)) {
      if (!run.networks.includes(network)) copies.infer(network, step);
      else if (before === null) copies.begin(network, step);
      else copies.follow(network, before, step, isTransport(before, step, run));
    }
  });
  return withKnownFates(copies.all, trace, run);
}

/** Omits a copy that only seems to be in flight: a later step changed its guessed network, and lists no messages. */
function withKnownFates(all: MessageCopy[], trace: readonly TraceStep[], run: MessageRun): MessageCopy[] {
  const guessed = networksIn(trace).filter((network) => !run.networks.includes(network));
  if (guessed.length === 0) return all;
  const lastUnexplained = (network: string): number =>
    trace.findLast(
      (step, at) =>
        at > 0 &&
        !networksIn([step]).includes(network) &&
        !same(trace[at - 1].state[network] ?? null, step.state[network] ?? null),
    )?.step ?? 0;
  const knownSince = new Map(guessed.map((network) => [network, lastUnexplained(network)]));
  const kept = all.filter(
    (copy) => fateOf(copy) !== "in-flight" || copy.sentAt >= (knownSince.get(copy.network) ?? 0),
  );
  const ids = new Map<number | null, number>(kept.map(({ id }, at) => [id, at]));
  return kept.map((copy, id) => ({
    ...copy,
    id,
    duplicateOf: ids.get(copy.duplicateOf) ?? null,
    mergedInto: ids.get(copy.mergedInto) ?? null,
  }));
}

/**
 * Returns the nodes of a trace: all senders and receivers, plus the ids that index a network variable. If no network
 * variable is indexed by ids, uses the ids that index the per-node variables instead.
 */
export function nodesOf({ declared }: Pick<RunInfo, "declared">, copies: readonly MessageCopy[]): string[] {
  const { idSets, variables } = declared;
  const ownersOf = (roles: readonly string[]): string[] =>
    variables.filter(({ role }) => roles.includes(role)).flatMap(({ owners }) => owners);
  const network = ownersOf(["mailbox", "channel"]);
  const nodeSets = new Set(network.length > 0 ? network : ownersOf(["perNode"]));
  const members = idSets.filter(({ name }) => nodeSets.has(name)).flatMap((set) => set.members);
  const ends = copies.flatMap(({ from, to }) => (from === null ? [to] : [from, to]));
  return [...new Set([...members, ...ends])];
}

/** Whether a step is a network fault, that is, a fault that changes only networks and budgets. */
export function isTransport(before: TraceStep, step: TraceStep, run: MessageRun): boolean {
  const elsewhere = Object.keys({ ...before.state, ...step.state }).filter(
    (name) => !run.networks.includes(name) && !run.budgets.includes(name),
  );
  return step.fault && elsewhere.every((name) => same(before.state[name] ?? null, step.state[name] ?? null));
}

interface Part {
  readonly network: string;
  /** The mailbox (`n1`) or the channel (`n1->n2`). */
  readonly owner: string;
  readonly from: string | null;
  readonly to: string;
  /** The messages in flight, with duplicates, in queue order if `ordered`. Null if the state lacks the network. */
  readonly content: readonly Itf[] | null;
  readonly ordered: boolean;
}

export type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };

/** The messages that step `at` sent to a mailbox or channel, and received from it. */
interface Traffic {
  readonly at: number;
  readonly sent: readonly Itf[];
  readonly received: readonly Itf[];
  /** Whether the step is a network fault. */
  readonly transport: boolean;
}

class Copies {
  readonly all: Mutable<MessageCopy>[] = [];
  /** The copies in flight, by mailbox or channel. They are in queue order for a channel, else oldest first. */
  readonly #flying = new Map<string, Mutable<MessageCopy>[]>();

  begin(network: string, step: TraceStep): void {
    for (const part of partsOf(network, step))
      for (const message of part.content ?? []) this.#in(part).push(this.#make(part, message, step.step));
  }

  follow(network: string, before: TraceStep, step: TraceStep, transport: boolean): void {
    const owners = new Map([...partsOf(network, before), ...partsOf(network, step)].map((p) => [p.owner, p]));
    for (const part of owners.values()) {
      const here = (listed: TraceMessage): boolean => isFor(listed, part);
      const sent = step.sent.filter(here).map(({ message }) => message);
      const received = step.received.filter(here).map(({ message }) => message);
      const traffic = { at: step.step, sent, received, transport };
      if (part.ordered) this.#followQueue(part, traffic);
      else this.#followBag(part, traffic);
      for (const { message } of step.discarded.filter(here)) this.#noteDiscarded(part, message, step.step);
    }
  }

  /** Follows a network from the step's lists alone, because the form of its variable is unknown, as in TLA+. */
  infer(network: string, step: TraceStep): void {
    const listed = (word: (typeof MESSAGE_WORDS)[number]): [Part, TraceMessage][] =>
      step[word].filter((one) => one.network === network).map((one) => [linkOf(one), one]);
    for (const [link, { message, stays }] of listed("received"))
      this.#deliver(link, message, step.step, stays !== true);
    for (const [link, { message }] of [...listed("lost"), ...listed("discarded")])
      this.#lose(link, message, step.step);
    for (const [link, { message }] of listed("discarded")) this.#noteDiscarded(link, message, step.step);
    for (const [link, { message }] of listed("sent"))
      this.#in(link).push(this.#make(link, message, step.step));
    for (const [link, { message }] of listed("doubled")) {
      const original = this.#in(link).find((copy) => same(copy.message, message));
      this.#in(link).push(this.#make(link, message, step.step, original?.id));
    }
  }

  #followBag(part: Part, { at, sent, received, transport }: Traffic): void {
    const flying = this.#in(part);
    const messages = distinct([
      ...flying.map(({ message }) => message),
      ...sent,
      ...received,
      ...(part.content ?? []),
    ]);
    for (const message of messages) {
      const equal = (other: Itf): boolean => same(other, message);
      const there = flying.filter((copy) => same(copy.message, message));
      const [sentCount, receivedCount] = [sent.filter(equal).length, received.filter(equal).length];
      const after =
        part.content?.filter(equal).length ?? Math.max(0, there.length - receivedCount + sentCount);
      const deliveries = transport ? 0 : receivedCount;
      let gone = goneOf(there.length, after, transport ? null : { sent: sentCount, received: receivedCount });
      for (let n = 0; n < deliveries; n++) {
        const taken = gone > 0;
        if (taken) gone--;
        this.#deliver(part, message, at, taken);
      }
      for (; gone > 0; gone--) this.#lose(part, message, at);
      const stay = this.#in(part).filter((copy) => same(copy.message, message));
      const made = Math.max(0, after - stay.length);
      for (let n = 0; n < made; n++)
        flying.push(this.#make(part, message, at, transport ? there[0]?.id : null));
      if (!transport) for (let n = made; n < sentCount; n++) this.#merge(part, message, at, stay[0]);
    }
  }

  #followQueue(part: Part, { at, sent, received, transport }: Traffic): void {
    if (!transport)
      for (const message of received) this.#deliver(part, message, at, this.#headLeft(part, sent));
    const queue = this.#in(part);
    const now = part.content ?? [];
    const queued = queue.map(({ message }) => message);
    const { start, end } = commonEnds(queued, now);
    for (const copy of queue.splice(start, queue.length - start - end)) copy.lostAt = at;
    const added = now.slice(start, now.length - end);
    added.forEach((message, n) => {
      const model = transport ? queue.find((copy) => same(copy.message, message)) : undefined;
      queue.splice(start + n, 0, this.#make(part, message, at, model?.id));
    });
    if (transport) return;
    for (const message of unmatched(sent, added, same)) {
      const there = queue.find((copy) => same(copy.message, message));
      this.#merge(part, message, at, there);
    }
  }

  /** Whether a delivery removed the first message of its queue, rather than leaving it there. */
  #headLeft(part: Part, sent: readonly Itf[]): boolean {
    const queue = this.#in(part);
    const now = part.content ?? [];
    const kept = queue.every(({ message }, at) => now[at] !== undefined && same(message, now[at]));
    return !kept || now.length < queue.length + sent.length;
  }

  #deliver(part: Part, message: Itf, at: number, taken: boolean): void {
    const flying = this.#in(part);
    const equal = flying.filter((copy) => same(copy.message, message));
    const copy = equal.find(({ receivedAt }) => receivedAt === null);
    if (copy !== undefined) copy.receivedAt = at;
    else {
      // A redelivery: the message stayed in the network, or the network keeps all messages ever sent.
      const earlier = equal[0] ?? this.all.findLast((other) => isCopyOf(other, part, message));
      const again = this.#make(part, message, earlier?.sentAt ?? at, earlier?.duplicateOf ?? earlier?.id);
      again.receivedAt = at;
    }
    const gone = copy ?? equal[0];
    if (taken && gone !== undefined) flying.splice(flying.indexOf(gone), 1);
  }

  #noteDiscarded(part: Part, message: Itf, at: number): void {
    const copy = this.all.find(
      (other) => other.lostAt === at && !other.discarded && isCopyOf(other, part, message),
    );
    if (copy !== undefined) copy.discarded = true;
  }

  #lose(part: Part, message: Itf, at: number): void {
    const flying = this.#in(part);
    const position = flying.findIndex((copy) => same(copy.message, message));
    const [copy] = position < 0 ? [] : flying.splice(position, 1);
    if (copy !== undefined && (copy.receivedAt === null || part.content !== null)) copy.lostAt = at;
  }

  /** Records a send that the network merged into an equal message. Without such a message, the copy is in flight. */
  #merge(part: Part, message: Itf, at: number, equal: MessageCopy | undefined): void {
    const copy = this.#make(part, message, at);
    if (equal === undefined) this.#in(part).push(copy);
    else copy.mergedInto = equal.id;
  }

  #make(part: Part, message: Itf, sentAt: number, duplicateOf: number | null = null): Mutable<MessageCopy> {
    const copy = {
      id: this.all.length,
      network: part.network,
      from: part.from ?? senderOf(message),
      to: part.to,
      message,
      sentAt,
      receivedAt: null,
      lostAt: null,
      discarded: false,
      duplicateOf,
      mergedInto: null,
    };
    this.all.push(copy);
    return copy;
  }

  #in({ network, owner }: Part): Mutable<MessageCopy>[] {
    return this.#flying.getOrInsert(`${network} ${owner}`, []);
  }
}

/** Returns how many copies of a message left a mailbox in a step. `counts` is null if the step is a network fault. */
function goneOf(
  before: number,
  after: number,
  counts: { readonly sent: number; readonly received: number } | null,
): number {
  if (counts === null) return Math.max(0, before - after);
  // On a network that holds each message once, sending a message that is already there changes nothing.
  if (counts.received === 0 && after >= before && after <= 1) return 0;
  return Math.min(before, Math.max(0, before + counts.sent - after));
}

function networksOf(step: TraceStep, run: MessageRun): string[] {
  return [...new Set([...run.networks, ...networksIn([step])])];
}

/** Returns the networks in which the steps have messages. For a TLA+ spec, only this tells the guessed networks. */
export function networksIn(steps: readonly TraceStep[]): string[] {
  const messages = steps.flatMap((step) => MESSAGE_WORDS.flatMap((word) => step[word]));
  return [...new Set(messages.map(({ network }) => network))];
}

function linkOf({ network, from, to }: TraceMessage): Part {
  return { network, owner: `${from ?? ""}->${to}`, from, to, content: null, ordered: false };
}

/** Returns a network's mailboxes or channels. If the network is not in the state, infers them from the messages. */
function partsOf(network: string, { state, sent, received }: TraceStep): Part[] {
  const value: Itf | undefined = state[network];
  const owned = value === undefined ? null : mapEntries(value);
  if (owned !== null)
    return owned.map(([owner, content]) => {
      const ends = (tupleItems(owner) ?? [owner]).map(nodeName);
      const from = ends.length > 1 ? ends[0] : null;
      const ordered = mapEntries(content) === null;
      return { network, owner: ends.join("->"), from, to: ends.at(-1)!, content: copiesIn(content), ordered };
    });
  const receivers = [...sent, ...received].filter((listed) => listed.network === network).map(({ to }) => to);
  return [...new Set(receivers)].map((to) => ({
    network,
    owner: to,
    from: null,
    to,
    content: null,
    ordered: false,
  }));
}

function isFor(listed: TraceMessage, part: Part): boolean {
  return (
    listed.network === part.network && listed.to === part.to && (part.from ?? listed.from) === listed.from
  );
}

function isCopyOf(copy: MessageCopy, part: Part, message: Itf): boolean {
  return (
    copy.network === part.network &&
    copy.to === part.to &&
    (part.from === null || part.from === copy.from) &&
    copy.mergedInto === null &&
    same(copy.message, message)
  );
}

function distinct(messages: readonly Itf[]): Itf[] {
  return messages.filter((message, at) => messages.findIndex((other) => same(message, other)) === at);
}

function senderOf(message: Itf): string | null {
  const from = recordFields(message)?.from;
  return typeof from === "string" ? from : null;
}

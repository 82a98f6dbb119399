/**
 * The facts about earlier steps that the rules of warnings.ts need. A library's messages are opaque, so the memory keeps
 * the state of each message's sender. Of several equal messages, the last one counts: it would have the same effect.
 */
import { changed, type LibraryMessage, value, type WatchedStep } from "dscheck";
import { is, List, Map } from "immutable";
import { oneTo, type Plan } from "./plan.ts";
import { type Entry, hasRestarted, leads, type Node, type Output, type RaftView, votersIn } from "./view.ts";

/** A node at the end of the step in which it sent a message. */
interface Sender {
  readonly term: number;
  /** Null if the node crashed in that step, because no view shows the log that it had. */
  readonly log: List<Entry> | null;
  readonly heard: List<number>;
}

interface NodeMemory {
  /** A vector clock. For each node: how many reads had begun at its last step that this node has heard of. */
  readonly heard: List<number>;
  /** For each node: the last term of this node in which it could have voted for this node. */
  readonly supportedIn: List<number | null>;
  /** The length of the log when the node last answered a message that brought it entries. */
  readonly acknowledged: number;
  /** The term and the length of the log with which the node last asked for votes; null after a restart. */
  readonly candidacy: { readonly term: number; readonly length: number } | null;
}

interface NodeWithVoters {
  readonly node: number;
  readonly voters: List<number>;
}

export interface Memory {
  readonly nodes: List<NodeMemory>;
  readonly senders: Map<LibraryMessage<Node>, Sender>;
  /** By the number of a read. `count` includes the read itself and all that began before it. */
  readonly reads: Map<number, NodeWithVoters & { readonly count: number }>;
  /** By log and commit index: the first node that had them. */
  readonly configurations: Map<string, NodeWithVoters>;
  /** By term: the index of the leader's last change of the voters. */
  readonly changes: Map<number, number>;
}

export interface SeenStep {
  readonly watched: WatchedStep<Node, RaftView, Output>;
  /** The input, or the type of the message. */
  readonly name: string;
  readonly sender: Sender | null;
  readonly hasRestarted: boolean;
  /** The number of entries at the start of the log that the step has left unchanged. */
  readonly kept: number;
  readonly own: (memory: Memory) => NodeMemory;
}

export function emptyMemory({ size }: Plan): Memory {
  const forEachNode = <T>(one: T): List<T> => List(oneTo(size).map(() => one));
  return value({
    nodes: forEachNode(
      value({ heard: forEachNode(0), supportedIn: forEachNode(null), acknowledged: 0, candidacy: null }),
    ),
    senders: Map<LibraryMessage<Node>, Sender>(),
    reads: Map<number, NodeWithVoters & { count: number }>(),
    configurations: Map<string, NodeWithVoters>(),
    changes: Map<number, number>(),
  });
}

export function seenStep(watched: SeenStep["watched"], { senders }: Memory): SeenStep {
  const { node, before, after, input, received, outputs } = watched;
  const differsAt = is(before.log, after.log)
    ? -1
    : before.log.findIndex((entry, at) => !is(entry, after.log.get(at)));
  return {
    watched,
    name: received?.type ?? String(input),
    sender: received === null ? null : senders.get(received, null),
    hasRestarted: input === "restart" || hasRestarted(outputs),
    kept: differsAt === -1 ? before.log.size : differsAt,
    own: ({ nodes }) => nodes.get(node.number - 1)!,
  };
}

/** Adds what the node has learnt from its input or message. */
export function afterReceiving(old: Memory, step: SeenStep, plan: Plan): Memory {
  const { node, before, input, argument, received } = step.watched;
  const { sender } = step;
  let { reads } = old;
  if (input === "read") {
    const read = value({ node: node.number, voters: votersIn(before, plan), count: reads.size + 1 });
    reads = reads.set(Number(argument), read);
  }
  const own = step.own(old);
  let heard = own.heard.set(node.number - 1, reads.size);
  for (const [at, count] of sender?.heard.entries() ?? [])
    if (count > heard.get(at, 0)) heard = heard.set(at, count);
  const supportedIn =
    received !== null && sender !== null && couldVote(sender, before)
      ? own.supportedIn.set(received.from.number - 1, before.term)
      : own.supportedIn;
  if (is(heard, own.heard) && is(supportedIn, own.supportedIn)) return old;
  return changed(old, { reads, nodes: old.nodes.set(node.number - 1, changed(own, { heard, supportedIn })) });
}

function couldVote({ term, log }: Sender, candidate: RaftView): boolean {
  if (leads(candidate) || term < candidate.term) return false;
  // A vote may leave only after its write, when the voter has already followed a later leader.
  if (log === null || term > candidate.term) return true;
  const [theirs, own] = [log, candidate.log].map((one) => one.last()?.term ?? 0) as [number, number];
  return theirs < own || (theirs === own && log.size <= candidate.log.size);
}

export const sendsToPeers = ({ watched: { node, sent } }: SeenStep): boolean =>
  sent.some(({ to }) => to !== node);

/** A pre-vote does not raise the term, and promises nothing. */
function candidacyAfter(step: SeenStep, { candidacy }: NodeMemory): NodeMemory["candidacy"] {
  const { before, after } = step.watched;
  if (step.hasRestarted) return null;
  const asks = after.role === "candidate" && after.term > before.term && sendsToPeers(step);
  return asks ? value({ term: after.term, length: before.log.size }) : candidacy;
}

/** Adds the node's messages, and the entries that they acknowledge. */
export function afterSending(old: Memory, step: SeenStep): Memory {
  const { node, before, after, received, sent } = step.watched;
  const own = step.own(old);
  const hasNewEntries = step.kept < after.log.size && !leads(after) && !step.hasRestarted;
  const acknowledged =
    hasNewEntries && sent.some(({ to }) => to === received?.from)
      ? after.log.size
      : Math.min(own.acknowledged, step.kept);
  const candidacy = candidacyAfter(step, own);
  const nodes =
    acknowledged === own.acknowledged && is(candidacy, own.candidacy)
      ? old.nodes
      : old.nodes.set(node.number - 1, changed(own, { acknowledged, candidacy }));
  const sender = value({
    term: Math.max(before.term, after.term),
    log: step.hasRestarted ? null : after.log,
    heard: own.heard,
  });
  return changed(old, { nodes, senders: sent.reduce((all, one) => all.set(one, sender), old.senders) });
}

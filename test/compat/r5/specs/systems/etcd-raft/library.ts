/** etcd-raft: the library's in-memory logic, as pure functions. Comments name the matching functions of its raft.go. */
import { assert, value } from "dscheck";
import { List, Set } from "immutable";
import { candidate, followed, type Rules, withEntry } from "../../raft/protocol.ts";
import { asFollower, type Entry, lastTerm, type Node, withTerm } from "../../raft/server.ts";
import { type Memory, type Message, votersOf } from "./node.ts";

export type Handler = (node: Memory, message: Message, rules: Rules) => Memory;

/** Models `send`: puts a message into the outbox, where it waits for the next Ready. */
export function sending(
  node: Memory,
  type: Message["type"],
  to: Node,
  fields: Partial<Message> = {},
): Memory {
  const empty = { index: 0, logTerm: 0, entries: List<Entry>(), commit: 0, reject: false };
  const message = value({ type, from: node.i, to, term: node.me.currentTerm, ...empty, ...fields });
  return { ...node, outbox: node.outbox.set(to, node.outbox.get(to, List<Message>()).push(message)) };
}

/** Models `becomeFollower` in etcd's raft.go. */
function follower(node: Memory, term: number, hasLeader: boolean): Memory {
  const library = node.library.merge({ hasLeader, votesRefused: Set() });
  return { ...node, me: asFollower(withTerm(node.me, term)), library };
}

function isQuorum({ library: { voters } }: Memory, test: (j: Node) => boolean): boolean {
  return 2 * voters.count(test) > voters.size;
}

/** Models `campaign`. The candidate sends its own vote to itself, so that the vote counts only once it is on disk. */
export function campaigning(node: Memory): Memory {
  const { i, me, library } = follower(node, node.me.currentTerm, false);
  const last = { index: me.log.size, logTerm: lastTerm(me.log) };
  return library.voters.reduce(
    (next: Memory, j) => (j === i ? sending(next, "MsgVoteResp", i) : sending(next, "MsgVote", j, last)),
    { ...node, library, me: candidate(me, i).set("votesGranted", Set()) },
  );
}

/**
 * Models `appendEntry`. The leader sends an acknowledgement to itself. Messages leave only after the Ready is saved, so
 * the leader's copy of the entry counts towards a commit only once it is on disk.
 */
export function appending(node: Memory, entry: Entry): Memory {
  const me = withEntry(node.me, entry);
  return sending({ ...node, me }, "MsgAppResp", node.i, { index: me.log.size });
}

/** Models `maybeCommit` in etcd's raft.go. */
function committing(node: Memory, rules: Rules): Memory {
  const { me } = node;
  const isStored = (index: number): boolean => isQuorum(node, (j) => me.matchIndex.get(j, 0) >= index);
  const index = me.matchIndex.filter(isStored).max() ?? 0;
  return index > me.commitIndex && rules.mayCommit(me, index)
    ? { ...node, me: me.set("commitIndex", index) }
    : node;
}

/** Models `switchToConfig`. A leader commits what the new quorum allows. A removed leader does not step down. */
export function configured(node: Memory, voters: Set<Node>, votersIndex: number, rules: Rules): Memory {
  const me = node.me.update("matchIndex", (all) => all.filter((_, j) => voters.has(j)));
  const next = { ...node, me, library: node.library.merge({ voters, votersIndex }) };
  return me.role === "leader" && voters.has(node.i) ? committing(next, rules) : next;
}

/** Models `Step`: drops a message with an older term, and adopts a newer term before it handles the message. */
export const stepped: Handler = (node, message, rules) => {
  if (rules.isOutdated(node.me, message.term)) return node;
  const current = message.term > node.me.currentTerm ? follower(node, message.term, false) : node;
  return HANDLERS[message.type](current, message, rules);
};

const onVote: Handler = (node, { from, index, logTerm }, rules) => {
  const { me, library } = node;
  const mayVote = library.hasLeader ? me.votedFor === from : rules.mayVoteFor(me, from);
  if (!mayVote || !rules.isUpToDate(logTerm, index, me.log))
    return sending(node, "MsgVoteResp", from, { reject: true });
  return sending({ ...node, me: me.set("votedFor", from) }, "MsgVoteResp", from);
};

/** Models `poll`. Only each node's first response counts. A candidate that can no longer win becomes a follower. */
const onVoteResponse: Handler = (node, { from, reject }) => {
  const { me, library } = node;
  if (me.role !== "candidate" || me.votesGranted.has(from) || library.votesRefused.has(from)) return node;
  if (reject) {
    const refused = library.votesRefused.add(from);
    if (!isQuorum(node, (j) => !refused.has(j))) return follower(node, me.currentTerm, false);
    return { ...node, library: library.set("votesRefused", refused) };
  }
  const granted = me.votesGranted.add(from);
  if (!isQuorum(node, (j) => granted.has(j))) return { ...node, me: me.set("votesGranted", granted) };
  const reset = follower(node, me.currentTerm, true);
  return { ...reset, me: reset.me.set("role", "leader") };
};

/** Models `handleAppendEntries` in etcd's raft.go. */
const onAppend: Handler = (node, { from, to, term, index, logTerm, entries, commit }, rules) => {
  const { commitIndex } = node.me;
  if (index < commitIndex) return sending(node, "MsgAppResp", from, { index: commitIndex });
  const request = { from, to, term, prevIndex: index, prevTerm: logTerm, entries, leaderCommit: commit };
  const me = followed(node.me, { type: "AppendEntries", ...request }, entries, rules);
  if (me === null) return sending(node, "MsgAppResp", from, { index, reject: true });
  return sending({ ...node, me }, "MsgAppResp", from, { index: index + entries.size });
};

/** Handles MsgAppResp. Rejections are ignored: they only select the next MsgApp, which is nondeterministic here. */
const onAppendResponse: Handler = (node, { from, index, reject }, rules) => {
  const { me, library } = node;
  if (me.role !== "leader" || reject || !library.voters.has(from) || index < me.matchIndex.get(from, 0))
    return node;
  return committing({ ...node, me: me.setIn(["matchIndex", from], index) }, rules);
};

/** Models `handleHeartbeat` in etcd's raft.go. */
const onHeartbeat: Handler = (node, { from, commit }, rules) => {
  assert(commit <= node.me.log.size, "a heartbeat's commit index must not exceed the follower's last index");
  const me = node.me.set("commitIndex", rules.laterCommit(node.me.commitIndex, commit));
  return sending({ ...node, me }, "MsgHeartbeatResp", from);
};

/** Models `restore`: installs a snapshot. A follower that already has the snapshot's last entry keeps its log. */
const restored: Handler = (node, { entries }, rules) => {
  const [index, voters] = [entries.size, votersOf(entries)];
  if (index <= node.me.commitIndex || !voters.has(node.i)) return node;
  const me = node.me.set("commitIndex", index);
  if (rules.hasPrevious(me.log, index, lastTerm(entries))) return { ...node, me };
  const library = node.library.merge({ voters, votersIndex: index, newSnapshot: index });
  return { ...node, me: me.set("log", entries), library };
};

/** Models `handleSnapshot` in etcd's raft.go. */
const onSnapshot: Handler = (node, message, rules) => {
  const next = restored(node, message, rules);
  return sending(next, "MsgAppResp", message.from, { index: next.me.commitIndex });
};

/** Wraps a handler for messages from the term's leader, so that a candidate first becomes a follower. */
function ofLeader(handle: Handler): Handler {
  return (node, message, rules) =>
    node.me.role === "leader" ? node : handle(follower(node, message.term, true), message, rules);
}

const HANDLERS: Readonly<Record<Message["type"], Handler>> = {
  MsgVote: onVote,
  MsgVoteResp: onVoteResponse,
  MsgApp: ofLeader(onAppend),
  MsgAppResp: onAppendResponse,
  MsgHeartbeat: ofLeader(onHeartbeat),
  MsgHeartbeatResp: (node) => node,
  MsgSnap: ofLeader(onSnapshot),
};

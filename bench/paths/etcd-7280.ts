/**
 * A copy of examples/paper/raft-thesis.ts for etcd-io/etcd#7280. A configuration takes effect when a server applies it, and applying
 * lags behind committing. The bug: a server may stand for election while a committed configuration still waits to be applied.
 */
import { choice, defineSpec, flag, integer, type ModelValue, same, type Value, value } from "dscheck";
import { List, Map, Record, Set } from "immutable";

type Node = ModelValue<"node">;
/** A configuration entry has `members`; a client's entry has a `command` above 0. */
type Entry = Value<{ term: number; command: number; members: Set<Node> | null }>;
/** `applied` stands for the state machine: the entries that the snapshot replaces. */
type Snapshot = Value<{ index: number; term: number; members: Set<Node>; applied: List<Entry> }>;

type Message = { from: Node; to: Node; term: number } & (
  | { type: "RequestVote"; lastLogIndex: number; lastLogTerm: number }
  | { type: "VoteReply"; granted: boolean }
  | { type: "Append"; prevLogIndex: number; prevLogTerm: number; entries: List<Entry>; leaderCommit: number }
  | { type: "InstallSnapshot"; snapshot: Snapshot }
  | { type: "AppendReply"; success: boolean; match: number }
);

const EMPTY: Snapshot = value({ index: 0, term: 0, members: Set<Node>(), applied: List<Entry>() });

const Server = Record(
  {
    currentTerm: 0,
    votedFor: null as Node | null,
    snapshot: EMPTY,
    log: List<Entry>(),
    role: "follower" as "follower" | "candidate" | "leader",
    commitIndex: 0,
    lastApplied: 0,
    votes: Set<Node>(),
    nextIndex: Map<Node, number>(),
    matchIndex: Map<Node, number>(),
  },
  "Server",
);
type Server = ReturnType<typeof Server>;

const lastIndex = (me: Server) => me.snapshot.index + me.log.size;
const committed = (me: Server) => Math.max(me.commitIndex, me.snapshot.index);
const wholeLog = (me: Server) => me.snapshot.applied.concat(me.log);

/** Indexes count from 1. The term of a compacted entry is unknown, except that of the last one. */
function termAt(me: Server, index: number): number {
  if (index === me.snapshot.index) return me.snapshot.term;
  return index < me.snapshot.index ? 0 : (me.log.get(index - me.snapshot.index - 1)?.term ?? 0);
}

function membersAt(me: Server, index: number): Set<Node> {
  const entry = me.log.take(index - me.snapshot.index).findLast((e) => e.members !== null);
  return entry?.members ?? me.snapshot.members;
}

const appliedBy = (me: Server) => Math.max(me.lastApplied, me.snapshot.index);
/** A server uses the latest configuration that it has applied. */
const membersOf = (me: Server) => membersAt(me, appliedBy(me));
const hasWaitingChange = (me: Server, upTo: number) =>
  wholeLog(me)
    .slice(appliedBy(me), upTo)
    .some((e) => e.members !== null);

function withTerm(me: Server, term: number): Server {
  return term > me.currentTerm ? me.merge({ currentTerm: term, votedFor: null, role: "follower" }) : me;
}

/** An entry that conflicts with a new one is deleted, with all that follow it. */
function withEntries(me: Server, prevLogIndex: number, entries: List<Entry>): Server {
  return entries.reduce((now, entry, offset) => {
    const index = prevLogIndex + offset + 1;
    if (index <= now.snapshot.index || termAt(now, index) === entry.term) return now;
    return now.set("log", now.log.take(index - now.snapshot.index - 1).push(entry));
  }, me);
}

const agreeUpTo = (index: number, a: Server, b: Server) =>
  same(wholeLog(a).take(index), wholeLog(b).take(index));

export default defineSpec({
  name: "etcd-7280",
  summary: "Raft with single-server changes and snapshots, without shortcuts",
  source: "Ongaro 2014, chapters 3 to 5",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 7, meaning: "servers" }),
    spares: integer({ default: 0, max: 3, meaning: "servers outside the first configuration" }),
    maxTerm: integer({ default: 2, min: 1, max: 9, meaning: "the highest term" }),
    requests: integer({ default: 2, max: 9, meaning: "client commands" }),
    changes: integer({ default: 2, max: 9, meaning: "membership changes" }),
    snapshots: integer({ default: 1, max: 9, meaning: "compactions" }),
    bug: choice(["none", "early-change", "drop-log"], {
      default: "none",
      meaning:
        "early-change: a new leader changes the membership at once, as the thesis allows; " +
        "drop-log: a follower that installs a snapshot deletes the entries after it",
    }),
    fixed: flag({ default: false, meaning: "the repair" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server(), {
      persistent: ["currentTerm", "votedFor", "snapshot", "log"],
    });
    const net = m.network<Message>("net", nodes, { kind: "set" });
    const maxTerm = m.bound("maxTerm", p.maxTerm);
    const requests = m.budget("requests", p.requests);
    const changes = m.budget("changes", p.changes);
    const snapshots = m.budget("snapshots", p.snapshots);

    m.initial((s, arrange) => {
      const members = Set(arrange(nodes).slice(0, p.nodes - p.spares));
      const first = Server({ snapshot: value({ index: 0, term: 0, members, applied: List<Entry>() }) });
      return nodes.reduce((next, i) => next.set(server, i, first), s);
    });

    // --- elections (section 3.4) ---

    /** Only the votes of members count, even that of the candidate itself (section 4.2.2). */
    function countVotes(me: Server, i: Node): Server {
      const members = membersOf(me);
      if (2 * me.votes.intersect(members).size <= members.size) return me;
      const nextIndex = nodes.others(i).toMap(() => lastIndex(me) + 1);
      return me.merge({
        role: "leader",
        votes: Set(),
        nextIndex,
        matchIndex: nodes.others(i).toMap(() => 0),
      });
    }

    // A removed server may be needed as a leader until its removal is committed (section 4.2.2).
    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const term = me.currentTerm + 1;
      const mayStand = membersOf(me).has(i) && !(p.fixed && hasWaitingChange(me, committed(me)));
      if (me.role === "leader" || !mayStand || !s.within(maxTerm, term)) return;
      const last = { lastLogIndex: lastIndex(me), lastLogTerm: termAt(me, lastIndex(me)) };
      const asks = nodes
        .others(i)
        .filter((to) => membersOf(me).has(to))
        .map((to): Message => ({ type: "RequestVote", from: i, to, term, ...last }));
      const candidate = me.merge({ role: "candidate", currentTerm: term, votedFor: i, votes: Set([i]) });
      return s.set(server, i, countVotes(candidate, i)).send(net, asks);
    });

    // A server handles every request, whether or not the sender is in its configuration (section 4.1).
    m.receive("OnRequestVote", net, "RequestVote", (s, { from, to: i, term, lastLogIndex, lastLogTerm }) => {
      const me = withTerm(s.get(server, i), term);
      const lastTerm = termAt(me, lastIndex(me));
      const isUpToDate =
        lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= lastIndex(me));
      const granted = term === me.currentTerm && (me.votedFor ?? from) === from && isUpToDate;
      return s
        .set(server, i, granted ? me.set("votedFor", from) : me)
        .send(net, { type: "VoteReply", from: i, to: from, term: me.currentTerm, granted });
    });

    m.receive("OnVoteReply", net, "VoteReply", (s, { from, to: i, term, granted }) => {
      const me = withTerm(s.get(server, i), term);
      if (me.role !== "candidate" || term !== me.currentTerm || !granted) return s.set(server, i, me);
      return s.set(server, i, countVotes(me.set("votes", me.votes.add(from)), i));
    });

    // --- replication (sections 3.5 and 3.6) ---

    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      const entry: Entry = value({
        term: me.currentTerm,
        command: p.requests - s.left(requests) + 1,
        members: null,
      });
      return s.spend(requests).set(server, i, me.set("log", me.log.push(entry)));
    });

    // If the next entry for j is already compacted, the leader sends its snapshot.
    m.action("SendAppend", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || i === j || !membersOf(me).has(j)) return;
      const prevLogIndex = me.nextIndex.get(j, 1) - 1;
      const head = { from: i, to: j, term: me.currentTerm };
      if (prevLogIndex < me.snapshot.index)
        return s.send(net, { type: "InstallSnapshot", ...head, snapshot: me.snapshot });
      return s.send(net, {
        type: "Append",
        ...head,
        prevLogIndex,
        prevLogTerm: termAt(me, prevLogIndex),
        entries: me.log.slice(prevLogIndex - me.snapshot.index),
        leaderCommit: committed(me),
      });
    });

    m.receive("OnAppend", net, "Append", (s, message) => {
      const { from, to: i, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const me = withTerm(s.get(server, i), term);
      const reply = (next: Server, success: boolean, match: number) =>
        s
          .set(server, i, next)
          .send(net, { type: "AppendReply", from: i, to: from, term: me.currentTerm, success, match });
      if (term < me.currentTerm) return reply(me, false, 0);
      const follower = me.role === "candidate" ? me.set("role", "follower") : me;
      if (prevLogIndex >= me.snapshot.index && termAt(me, prevLogIndex) !== prevLogTerm)
        return reply(follower, false, 0);
      const match = prevLogIndex + entries.size;
      const commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, match));
      return reply(withEntries(follower, prevLogIndex, entries).set("commitIndex", commitIndex), true, match);
    });

    m.receive("OnAppendReply", net, "AppendReply", (s, { from, to: i, term, success, match }) => {
      const me = withTerm(s.get(server, i), term);
      if (me.role !== "leader" || term !== me.currentTerm) return s.set(server, i, me);
      if (!success) {
        const earlier = Math.max(1, me.nextIndex.get(from, 1) - 1);
        return s.set(server, i, me.set("nextIndex", me.nextIndex.set(from, earlier)));
      }
      const known = Math.max(match, me.matchIndex.get(from, 0));
      const matchIndex = me.matchIndex.set(from, known);
      return s.set(server, i, me.merge({ matchIndex, nextIndex: me.nextIndex.set(from, known + 1) }));
    });

    // A leader that has removed itself does not count itself, and steps down once the removal is committed.
    m.action("AdvanceCommit", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      const members = membersOf(me);
      for (let index = lastIndex(me); index > committed(me); index--) {
        const copies = members.count((j) => j === i || me.matchIndex.get(j, 0) >= index);
        if (2 * copies <= members.size || termAt(me, index) !== me.currentTerm) continue;
        return s.set(server, i, me.set("commitIndex", index));
      }
      return undefined;
    });

    m.action("Apply", { i: nodes }, (s, { i }) => {
      const old = s.get(server, i);
      if (appliedBy(old) >= committed(old)) return;
      const me = old.set("lastApplied", committed(old));
      return s.set(server, i, membersOf(me).has(i) ? me : me.set("role", "follower"));
    });

    // --- membership (section 4.1) ---

    // Leader i adds j, or removes it. The previous change must be committed.
    m.action("Change", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      if (hasWaitingChange(me, lastIndex(me))) return;
      if (p.bug !== "early-change" && termAt(me, committed(me)) !== me.currentTerm) return;
      const old = membersOf(me);
      const members = old.has(j) ? old.delete(j) : old.add(j);
      if (members.size === 0) return;
      const entry: Entry = value({ term: me.currentTerm, command: 0, members });
      return s.spend(changes).set(server, i, me.set("log", me.log.push(entry)));
    });

    // --- compaction (section 5.1) ---

    // Each server compacts its committed entries by itself.
    m.action("Compact", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const index = me.lastApplied;
      if (index <= me.snapshot.index) return;
      const applied = wholeLog(me).take(index);
      const snapshot = value({ index, term: termAt(me, index), members: membersAt(me, index), applied });
      return s
        .spend(snapshots)
        .set(server, i, me.merge({ snapshot, log: me.log.skip(index - me.snapshot.index) }));
    });

    // If the log has the last entry of the snapshot, the follower keeps the entries after it.
    m.receive("OnInstallSnapshot", net, "InstallSnapshot", (s, { from, to: i, term, snapshot }) => {
      const me = withTerm(s.get(server, i), term);
      const reply = (next: Server, success: boolean, match: number) =>
        s
          .set(server, i, next)
          .send(net, { type: "AppendReply", from: i, to: from, term: me.currentTerm, success, match });
      if (term < me.currentTerm) return reply(me, false, 0);
      const follower = me.role === "candidate" ? me.set("role", "follower") : me;
      if (snapshot.index <= committed(me)) return reply(follower, true, snapshot.index);
      const keepsRest = p.bug !== "drop-log" && termAt(me, snapshot.index) === snapshot.term;
      const log = keepsRest ? me.log.skip(snapshot.index - me.snapshot.index) : List<Entry>();
      return reply(follower.merge({ snapshot, log, commitIndex: snapshot.index }), true, snapshot.index);
    });

    // --- properties (figure 3.2) ---

    m.invariant("ElectionSafety", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return i === j || a.role !== "leader" || b.role !== "leader" || a.currentTerm !== b.currentTerm;
    });

    m.stepProperty("LeaderAppendOnly", { i: nodes }, (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return old.role !== "leader" || now.role !== "leader" || agreeUpTo(lastIndex(old), old, now);
    });

    m.invariant("LogMatching", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return wholeLog(a).every(
        ({ term }, at) => wholeLog(b).get(at)?.term !== term || agreeUpTo(at + 1, a, b),
      );
    });

    m.invariant("LeaderCompleteness", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return a.role !== "leader" || a.currentTerm < b.currentTerm || agreeUpTo(committed(b), a, b);
    });

    m.invariant("StateMachineSafety", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return agreeUpTo(Math.min(committed(a), committed(b)), a, b);
    });

    m.reachable(
      "Committed",
      { i: nodes },
      (s, { i }) => committed(s.get(server, i)) >= p.requests + p.changes,
    );
  },
});

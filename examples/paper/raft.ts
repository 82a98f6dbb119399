/**
 * Raft, as figure 2 of "In Search of an Understandable Consensus Algorithm" (Ongaro, Ousterhout 2014) states it. The spec has
 * no shortcut: servers answer stale requests, and a leader sends heartbeats and retries at any time.
 *
 *   npx dscheck examples/paper/raft.ts --set maxTerm=any --faults restart=any,duplication=any
 *   npx dscheck examples/paper/raft.ts --set maxTerm=any --set bug=true
 *
 * Messages arrive in any order, late or never. A reply names the last index that matches, because it has no request to refer to.
 * A candidate's retry (section 5.1) equals its first request, so the fault `duplication` stands for it.
 * The state machine is left out: a server may apply every entry up to its commit index.
 */
import { defineSpec, flag, integer, type ModelValue, type StateView, same, type Value, value } from "dscheck";
import { List, Map, Record, Set } from "immutable";

type Node = ModelValue<"node">;
type Entry = Value<{ term: number; command: number }>;

type Message = { from: Node; to: Node; term: number } & (
  | { type: "RequestVote"; lastLogIndex: number; lastLogTerm: number }
  | { type: "VoteReply"; granted: boolean }
  | { type: "Append"; prevLogIndex: number; prevLogTerm: number; entries: List<Entry>; leaderCommit: number }
  | { type: "AppendReply"; success: boolean; match: number }
);

const Server = Record(
  {
    currentTerm: 0,
    votedFor: null as Node | null,
    log: List<Entry>(),
    role: "follower" as "follower" | "candidate" | "leader",
    commitIndex: 0,
    votes: Set<Node>(),
    nextIndex: Map<Node, number>(),
    matchIndex: Map<Node, number>(),
  },
  "Server",
);
type Server = ReturnType<typeof Server>;

/** Indexes count from 1. */
function termAt(log: List<Entry>, index: number): number {
  return index === 0 ? 0 : (log.get(index - 1)?.term ?? 0);
}

/** A later term in any message makes the server a follower of that term. */
function withTerm(me: Server, term: number): Server {
  return term > me.currentTerm ? me.merge({ currentTerm: term, votedFor: null, role: "follower" }) : me;
}

/** An entry that conflicts with a new one is deleted, with all that follow it. */
function withEntries(log: List<Entry>, prevLogIndex: number, entries: List<Entry>): List<Entry> {
  return entries.reduce((all, entry, offset) => {
    const index = prevLogIndex + offset + 1;
    return termAt(all, index) === entry.term ? all : all.take(index - 1).push(entry);
  }, log);
}

function agreeUpTo(index: number, one: Server, other: Server): boolean {
  return same(one.log.take(index), other.log.take(index));
}

export default defineSpec({
  name: "paper-raft",
  summary: "Raft as its paper states it, without shortcuts",
  source: "Ongaro, Ousterhout 2014, figures 2 and 3",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 7, meaning: "servers" }),
    maxTerm: integer({ default: 2, min: 1, max: 9, meaning: "the highest term" }),
    requests: integer({ default: 2, max: 9, meaning: "client commands" }),
    bug: flag({
      default: false,
      meaning: "a leader commits an entry of an earlier term by counting (figure 8)",
    }),
    lemmas: flag({ default: false, meaning: "adds an invariant that shows mistakes in replication early" }),
    progress: flag({ default: false, meaning: "adds fairness and the progress properties; use --simulate" }),
  },
  checks: [
    { name: "two servers", parameters: { nodes: 2, maxTerm: 2, requests: 1 } },
    {
      name: "five voters",
      parameters: { nodes: 5, maxTerm: 1, requests: 0 },
      faults: { duplication: 1 },
      properties: ["ElectionSafety"],
      reduce: true,
    },
    {
      name: "any terms",
      parameters: { nodes: 3, maxTerm: "any", requests: 2 },
      faults: { restart: "any", duplication: "any" },
    },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server(), { persistent: ["currentTerm", "votedFor", "log"] });
    const net = m.network<Message>("net", nodes, { kind: "set" });
    const maxTerm = m.bound("maxTerm", p.maxTerm);
    const requests = m.budget("requests", p.requests);

    // --- elections (section 5.2) ---

    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const term = me.currentTerm + 1;
      if (me.role === "leader" || !s.within(maxTerm, term)) return;
      const last = { lastLogIndex: me.log.size, lastLogTerm: termAt(me.log, me.log.size) };
      const asks = nodes
        .others(i)
        .map((to): Message => ({ type: "RequestVote", from: i, to, term, ...last }));
      const candidate = me.merge({ role: "candidate", currentTerm: term, votedFor: i, votes: Set([i]) });
      return s.set(server, i, candidate).send(net, asks);
    });

    m.receive("OnRequestVote", net, "RequestVote", (s, { from, to: i, term, lastLogIndex, lastLogTerm }) => {
      const me = withTerm(s.get(server, i), term);
      const lastTerm = termAt(me.log, me.log.size);
      const isUpToDate = lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= me.log.size);
      const granted = term === me.currentTerm && (me.votedFor ?? from) === from && isUpToDate;
      return s
        .set(server, i, granted ? me.set("votedFor", from) : me)
        .send(net, { type: "VoteReply", from: i, to: from, term: me.currentTerm, granted });
    });

    m.receive("OnVoteReply", net, "VoteReply", (s, { from, to: i, term, granted }) => {
      const me = withTerm(s.get(server, i), term);
      if (me.role !== "candidate" || term !== me.currentTerm || !granted) return s.set(server, i, me);
      const votes = me.votes.add(from);
      if (votes.size < nodes.majority) return s.set(server, i, me.set("votes", votes));
      const nextIndex = nodes.others(i).toMap(() => me.log.size + 1);
      const matchIndex = nodes.others(i).toMap(() => 0);
      return s.set(server, i, me.merge({ role: "leader", votes: Set(), nextIndex, matchIndex }));
    });

    // --- replication (sections 5.3 and 5.4) ---

    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      const entry = value({ term: me.currentTerm, command: p.requests - s.left(requests) + 1 });
      return s.spend(requests).set(server, i, me.set("log", me.log.push(entry)));
    });

    // Without entries, this is a heartbeat.
    m.action("SendAppend", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || i === j) return;
      const prevLogIndex = me.nextIndex.get(j, 1) - 1;
      return s.send(net, {
        type: "Append",
        from: i,
        to: j,
        term: me.currentTerm,
        prevLogIndex,
        prevLogTerm: termAt(me.log, prevLogIndex),
        entries: me.log.slice(prevLogIndex),
        leaderCommit: me.commitIndex,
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
      if (termAt(me.log, prevLogIndex) !== prevLogTerm) return reply(follower, false, 0);
      const log = withEntries(me.log, prevLogIndex, entries);
      const match = prevLogIndex + entries.size;
      const commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, match));
      return reply(follower.merge({ log, commitIndex }), true, match);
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

    m.action("AdvanceCommit", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      for (let index = me.log.size; index > me.commitIndex; index--) {
        const isStored = 1 + me.matchIndex.count((match) => match >= index) >= nodes.majority;
        if (isStored && (p.bug || termAt(me.log, index) === me.currentTerm))
          return s.set(server, i, me.set("commitIndex", index));
      }
      return undefined;
    });

    // --- properties (figure 3) ---

    m.invariant("ElectionSafety", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return i === j || a.role !== "leader" || b.role !== "leader" || a.currentTerm !== b.currentTerm;
    });

    m.stepProperty("LeaderAppendOnly", { i: nodes }, (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return old.role !== "leader" || now.role !== "leader" || agreeUpTo(old.log.size, old, now);
    });

    m.invariant("LogMatching", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return a.log.every(
        ({ term }, offset) => termAt(b.log, offset + 1) !== term || agreeUpTo(offset + 1, a, b),
      );
    });

    m.invariant("LeaderCompleteness", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return a.role !== "leader" || a.currentTerm < b.currentTerm || agreeUpTo(b.commitIndex, a, b);
    });

    m.invariant("StateMachineSafety", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return agreeUpTo(Math.min(a.commitIndex, b.commitIndex), a, b);
    });

    m.reachable("AllCommitted", { i: nodes }, (s, { i }) => s.get(server, i).commitIndex === p.requests);

    // A follower stores every entry that the leader counts for it (figure 2), until it hears of a later term.
    // A miscount may need five servers and four terms to lose an entry, but it violates this lemma much sooner.
    if (p.lemmas)
      m.invariant("MatchIndexIsTrue", { i: nodes, j: nodes }, (s, { i, j }) => {
        const [a, b] = [s.get(server, i), s.get(server, j)];
        const match = a.role === "leader" ? a.matchIndex.get(j, 0) : 0;
        if (match === 0 || b.currentTerm > a.currentTerm) return true;
        return b.currentTerm === a.currentTerm && agreeUpTo(match, a, b);
      });

    if (!m.hasFault("duplication"))
      m.assume("no violation needs a repeated vote request or another duplicate (see --faults duplication)");

    // --- progress (section 5.6) ---

    // Timeouts are not fair, so a new leader cannot hide one that is stuck. The properties need all servers to run.
    if (!p.progress) return;
    m.fair("weak", net);
    m.fair("weak", ["SendAppend", "AdvanceCommit"]);

    const isLatest = (s: StateView, me: Server, role: Server["role"]) =>
      me.role === role && nodes.every((j) => s.get(server, j).currentTerm <= me.currentTerm);

    // A candidate wins if it has no rival, and no server has an entry that it lacks.
    m.infinitelyOften("CandidateWins", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const mayVote = (other: Server) =>
        (other.currentTerm < me.currentTerm || (other.votedFor ?? i) === i) &&
        agreeUpTo(other.log.size, other, me);
      return !isLatest(s, me, "candidate") || !nodes.every((j) => mayVote(s.get(server, j)));
    });

    m.infinitelyOften("FollowerCatchesUp", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [me, other] = [s.get(server, i), s.get(server, j)];
      const hasAll = agreeUpTo(me.log.size, me, other) && other.commitIndex >= me.commitIndex;
      return !isLatest(s, me, "leader") || hasAll;
    });

    m.infinitelyOften("RequestCommitted", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const isWaiting = me.log.skip(me.commitIndex).some(({ term }) => term === me.currentTerm);
      return !isLatest(s, me, "leader") || !isWaiting;
    });
  },
});

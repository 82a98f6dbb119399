/**
 * Raft in one file, to read and to copy: leader election and log replication among a fixed set of servers.
 *
 * Source: Ongaro, Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014. Section
 * and figure numbers refer to this paper. dscheck's specs/raft.ts has the same states, with more faults and properties.
 *
 * Messages arrive in any order, or never. There are no clocks, so a server may time out at any moment. The numbers of
 * elections, client requests, restarts and entries in one message are bounded.
 *
 * The spec has eleven shortcuts, which `m.simplifies` lists at the end of the file. A comment with the same name in
 * brackets marks each one. Its "Unsound if" lists changes to the protocol after which the shortcut could hide a bug.
 * Remove the shortcut before you make such a change.
 */
import {
  defineSpec,
  faultBudget,
  flag,
  integer,
  type ModelValue,
  type State,
  type StateView,
  value,
} from "dscheck";
import { List, Map, Record, Set } from "immutable";

// --- state and messages (figure 2) ---

type Node = ModelValue<"node">;

// [entries] An entry is only its term, because index and term identify its command. Index k is `log.get(k - 1)`.
// Unsound if a rule reads the command, or a follower can store an entry at another index than its leader did.
// To remove it, store `{ term, command }` in each entry, and compare whole entries in the properties.
type Log = List<number>;

interface RoleState {
  role: "follower" | "candidate" | "leader";
  /** On candidates: the voters so far. */
  votesGranted: Set<Node>;
  /** On leaders, for each follower: the next index to send, and the last index that it is known to store. */
  nextIndex: Map<Node, number>;
  matchIndex: Map<Node, number>;
  /** On leaders, and not in the paper: the followers that owe a response, and the commit index last sent to each. */
  awaiting: Set<Node>;
  commitSent: Map<Node, number>;
}

// [disk] A server writes its persistent state in the step that changes it.
// Unsound if a server can send a message before the write is durable, or crash between two writes.
// To remove it, keep a second copy of these fields for the disk, write it in its own action, and restart from it.
interface PersistentState {
  currentTerm: number;
  votedFor: Node | null;
  log: Log;
}

const FOLLOWER: RoleState = {
  role: "follower",
  votesGranted: Set(),
  nextIndex: Map(),
  matchIndex: Map(),
  awaiting: Set(),
  commitSent: Map(),
};

// [applying] There is no lastApplied: a server applies an entry as soon as commitIndex covers it.
// Unsound if a rule reads the state machine, as reads and snapshots do.
// To remove it, add the field `lastApplied`, and an action that raises it up to `commitIndex`.
const Server = Record<PersistentState & { commitIndex: number } & RoleState>(
  { currentTerm: 0, votedFor: null, log: List(), commitIndex: 0, ...FOLLOWER },
  "Server",
);
type Server = ReturnType<typeof Server>;

type Append = { prevLogIndex: number; prevLogTerm: number; entries: Log; leaderCommit: number };
type Message = { from: Node; to: Node; term: number } & (
  | { type: "RequestVote"; lastLogIndex: number; lastLogTerm: number }
  | { type: "RequestVoteResponse" }
  | ({ type: "AppendEntries" } & Append)
  | { type: "AppendEntriesResponse"; success: boolean; matchIndex: number }
  | ({ type: "Heartbeat" } & Append)
);

/** The leader of term `by` committed the entry with this index and term. */
type Commit = { readonly index: number; readonly term: number; readonly by: number };

const termAt = (log: Log, index: number) => (index === 0 ? 0 : log.get(index - 1));
const isPrefix = (start: Log, log: Log) => start.every((term, at) => log.get(at) === term);
const mayVoteFor = (me: Server, candidate: Node) => me.votedFor === null || me.votedFor === candidate;

/** A server that sees a later term adopts it, and becomes a follower (5.1). */
const withTerm = (me: Server, term: number) =>
  term > me.currentTerm ? me.merge({ ...FOLLOWER, currentTerm: term, votedFor: null }) : me;

export default defineSpec({
  name: "plain-raft",
  summary: "Raft in one file, to read and to copy",
  source: "Ongaro, Ousterhout: In search of an understandable consensus algorithm (extended version), 2014",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 9, meaning: "number of servers" }),
    maxElections: integer({
      default: 2,
      max: 20,
      allowsAny: true,
      meaning: "total number of elections that may start",
    }),
    requests: integer({ default: 2, max: 20, meaning: "client requests; each appends one log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    learn: flag({ default: false, meaning: "lets dscheck learn which messages to ignore" }),
    lemmas: flag({ default: false, meaning: "adds invariants that show a mistake before it does harm" }),
    progress: flag({ default: false, meaning: "adds fairness and the progress properties; use --simulate" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server());
    const net = m.network<Message>("network", nodes, { kind: "bag" });
    const elections = m.budget("elections", p.maxElections);
    const requests = m.budget("requests", p.requests);
    const restarts = m.faultBudget("restart", p.restart);
    const environment = m.faults(nodes);
    const stable = p.progress ? m.cell<boolean>("stable", false) : null;

    // Only the properties read these: how often each term was won, and the earliest commit of each index.
    const wins = m.history("wins", Map<number, number>(), (all, term: number) =>
      all.update(term, 0, (count) => count + 1),
    );
    const committed = m.history("committed", Map<number, Commit>(), (all, commit: Commit) => {
      const known = all.get(commit.index);
      const isEarliest = known === undefined || (commit.term === known.term && commit.by < known.by);
      return isEarliest ? all.set(commit.index, commit) : all;
    });

    // --- leader election (5.2) ---

    // Server i becomes a candidate in a new term, votes for itself, and asks all other servers for their votes.
    m.action("Timeout", { i: nodes }, (s, { i }) => {
      if (hearsLeader(s, i)) return;
      const me = s.get(server, i);
      if (me.role === "leader") return;
      const term = me.currentTerm + 1;
      const request = { from: i, term, lastLogIndex: me.log.size, lastLogTerm: me.log.last(0) };
      const messages = nodes.others(i).map((to): Message => ({ type: "RequestVote", to, ...request }));
      const next = me.merge({ role: "candidate", currentTerm: term, votedFor: i, votesGranted: Set([i]) });
      return countVotes(s.spend(elections).send(net, messages), i, next);
    });

    // A server votes for one candidate in a term, and only if that candidate's log is up to date (5.4.1).
    m.receive("HandleRequestVote", net, "RequestVote", (s, message) => {
      const { from, to: i, term, lastLogIndex, lastLogTerm } = message;
      const me = withTerm(s.get(server, i), term);
      const lastTerm = me.log.last(0);
      const isUpToDate = lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= me.log.size);
      // [vote refusals] A refused vote gets no response.
      // [refusals] Nor does any request with a stale term. The response could only carry a later term, which the sender
      // can also learn from the RequestVote of that term.
      // Unsound if a refusal has another effect, a term can decrease, or some server does not handle each RequestVote.
      // To remove it, answer every request with `currentTerm` and a result, and call `withTerm` for each response.
      if (term < me.currentTerm || !mayVoteFor(me, from) || !isUpToDate) return s.set(server, i, me);
      return s
        .set(server, i, me.set("votedFor", from))
        .send(net, { type: "RequestVoteResponse", from: i, to: from, term });
    });

    // A candidate counts a vote of its current term.
    m.receive("HandleRequestVoteResponse", net, "RequestVoteResponse", (s, { from, to: i, term }) => {
      const me = s.get(server, i);
      if (me.role !== "candidate" || term !== me.currentTerm) return s;
      return countVotes(s, i, me.set("votesGranted", me.votesGranted.add(from)));
    });

    // A candidate with the votes of a majority becomes the leader.
    // [steps] An event and its consequences are one step: adopting a term, winning an election, committing.
    // Unsound if a rule or a property depends on the state in between, such as a candidate that has a majority.
    // To remove it, make `countVotes` and `advanceCommitIndex` actions of their own.
    function countVotes(s: State, i: Node, me: Server): State {
      if (me.votesGranted.size < nodes.majority) return s.set(server, i, me);
      const leader = me.merge({
        role: "leader",
        votesGranted: Set(),
        nextIndex: nodes.others(i).toMap(() => me.log.size + 1),
        matchIndex: nodes.others(i).toMap(() => 0),
        commitSent: nodes.others(i).toMap(() => 0),
      });
      return commitAndSend(s.record(wins, me.currentTerm), i, leader);
    }

    // --- log replication (5.3) ---

    // Leader i appends a client's command to its log.
    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      return commitAndSend(s.spend(requests), i, me.set("log", me.log.push(me.currentTerm)));
    });

    // [sending] A leader sends in the step in which it gets something to send. The network supplies the delay.
    // Unsound if the content of a message depends on when it is sent, as with batches or a compacted log.
    // To remove it, send only in a new action for each leader and follower, which may repeat.
    function commitAndSend(s: State, i: Node, leader: Server): State {
      const next = advanceCommitIndex(s, i, leader);
      const me = next.get(server, i);
      const due = nodes.others(i).toMap((j) => nextEntry(me, i, j) ?? nextHeartbeat(me, i, j));
      const receivers = nodes.others(i).filter((j) => due.get(j) !== null);
      const awaiting = me.awaiting.union(receivers.filter((j) => due.get(j)!.type !== "Heartbeat").toSet());
      const commitSent = me.commitSent.map((sent, j) => due.get(j)?.leaderCommit ?? sent);
      const messages = receivers.map((j) => due.get(j)!);
      return next.set(server, i, me.merge({ awaiting, commitSent })).send(net, messages);
    }

    // [no pipelining] A leader sends a follower one request, waits for the response, and never repeats a request.
    // Unsound if a bug needs pipelining or retries. `--faults duplication=1` delivers a message twice.
    // To remove it, delete `awaiting`.
    function nextEntry(me: Server, i: Node, j: Node): (Message & Append) | null {
      if (me.awaiting.has(j) || me.matchIndex.get(j)! >= me.log.size) return null;
      const append = appendAfter(me, me.nextIndex.get(j)! - 1, p.entriesMax);
      return { type: "AppendEntries", from: i, to: j, term: me.currentTerm, ...append };
    }

    // [heartbeats] A heartbeat only announces, once, the commit of entries that the follower has. It gets no response.
    // Unsound if you change `accept` or `mayVoteFor`, or if heartbeats have another effect, such as renewing a lease.
    // To remove it, delete the type Heartbeat and `commitSent`, and let a leader send an empty AppendEntries at any time.
    function nextHeartbeat(me: Server, i: Node, j: Node): (Message & Append) | null {
      const index = Math.min(me.matchIndex.get(j)!, me.commitIndex);
      if (index <= me.commitSent.get(j)!) return null;
      return { type: "Heartbeat", from: i, to: j, term: me.currentTerm, ...appendAfter(me, index, 0) };
    }

    function appendAfter({ log, commitIndex }: Server, prevLogIndex: number, count: number): Append {
      const entries = log.slice(prevLogIndex, prevLogIndex + count);
      // [cap] The leader already limits leaderCommit as the follower will. Unsound if you change the limit in `accept`.
      // To remove it, send `commitIndex` itself.
      const leaderCommit = Math.min(commitIndex, prevLogIndex + entries.size);
      return { prevLogIndex, prevLogTerm: termAt(log, prevLogIndex)!, entries, leaderCommit };
    }

    // A server recognizes the leader, stores the entries if it can, and responds.
    m.receive("HandleAppendEntries", net, "AppendEntries", (s, message) => {
      const { from, to: i, term, prevLogIndex, entries } = message;
      if (term < s.get(server, i).currentTerm) return s;
      const me = withTerm(s.get(server, i), term).merge(FOLLOWER);
      const next = accept(me, message);
      const result = { success: next !== null, matchIndex: next === null ? 0 : prevLogIndex + entries.size };
      return s
        .set(server, i, next ?? me)
        .send(net, { type: "AppendEntriesResponse", from: i, to: from, term, ...result });
    });

    m.receive("HandleHeartbeat", net, "Heartbeat", (s, message) => {
      const { to: i, term } = message;
      if (term < s.get(server, i).currentTerm) return s;
      const me = withTerm(s.get(server, i), term).merge(FOLLOWER);
      return s.set(server, i, accept(me, message) ?? me);
    });

    /** Returns the follower with the entries, or null if the consistency check fails. Only a conflict truncates its log. */
    function accept(me: Server, { prevLogIndex, prevLogTerm, entries, leaderCommit }: Append): Server | null {
      if (termAt(me.log, prevLogIndex) !== prevLogTerm) return null;
      const hasEntries = isPrefix(entries, me.log.skip(prevLogIndex));
      const log = hasEntries ? me.log : me.log.take(prevLogIndex).concat(entries);
      const commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.size));
      return me.merge({ log, commitIndex });
    }

    // The leader records a success, or goes back by one entry after a failed consistency check.
    m.receive("HandleAppendEntriesResponse", net, "AppendEntriesResponse", (s, message) => {
      const { from: j, to: i, term, success, matchIndex } = message;
      const me = s.get(server, i);
      if (me.role !== "leader" || term !== me.currentTerm) return s;
      const match = Math.max(me.matchIndex.get(j)!, matchIndex);
      const next = success ? match + 1 : Math.max(match + 1, me.nextIndex.get(j)! - 1);
      const indexes = { matchIndex: me.matchIndex.set(j, match), nextIndex: me.nextIndex.set(j, next) };
      return commitAndSend(s, i, me.merge({ ...indexes, awaiting: me.awaiting.delete(j) }));
    });

    // --- committing (5.4.2) ---

    /** The leader commits up to the last entry of its own term that a majority stores. */
    function advanceCommitIndex(s: State, i: Node, me: Server): State {
      const isOnMajority = (index: number) =>
        nodes.count((j) => j === i || me.matchIndex.get(j)! >= index) >= nodes.majority;
      const last = 1 + me.log.findLastIndex((term, at) => term === me.currentTerm && isOnMajority(at + 1));
      let next = s.set(server, i, me.set("commitIndex", Math.max(me.commitIndex, last)));
      for (let index = me.commitIndex + 1; index <= last; index++)
        next = next.record(committed, value({ index, term: termAt(me.log, index)!, by: me.currentTerm }));
      return next;
    }

    // --- crashes (5.5) ---

    // Server i restarts with only its persistent state. This also ends a crash or a pause from `--faults`.
    function restart(s: State, { i }: { i: Node }) {
      const me = s.get(server, i);
      const next = Server({ currentTerm: me.currentTerm, votedFor: me.votedFor, log: me.log });
      const hasEffect = !next.equals(me) || environment.isDown(s, i) || environment.isPaused(s, i);
      return hasEffect && s.spend(restarts).set(server, i, next);
    }
    if (p.restart > 0) m.action("Restart", { i: nodes }, restart, { fault: "restart" });

    // [ignored] The network drops a message that can never have an effect again. With `learn`, dscheck learns which
    // messages these are, so any change of the protocol is safe. Without it, `isIgnored` decides.
    // Unsound if `learn` is off, and a server can forget its term or vote, or acts on a stale message. dscheck detects this.
    // To remove it, delete both calls of `m.ignore`.
    if (p.learn) m.ignore(net);
    else m.ignore(net, server, isIgnored);

    function isIgnored(me: Server, message: Message): boolean {
      if (message.term !== me.currentTerm) return message.term < me.currentTerm;
      if (message.type === "RequestVote") return !mayVoteFor(me, message.from);
      if (message.type === "RequestVoteResponse") return me.role !== "candidate";
      if (message.type === "AppendEntriesResponse") return me.role === "follower";
      const isKnown = message.type === "Heartbeat" && message.leaderCommit <= me.commitIndex;
      return isKnown && me.role === "follower" && p.restart === 0;
    }

    // --- the five guarantees (figure 3) ---

    // Counting wins is not enough: a server could lead a term without having won it.
    m.invariant(
      "ElectionSafety",
      (s) => {
        const leaders = nodes.filter((i) => s.get(server, i).role === "leader");
        const terms = leaders.map((i) => s.get(server, i).currentTerm).toSet();
        return terms.size === leaders.size && s.get(wins).every((count) => count === 1);
      },
      { meaning: "no term has two leaders, and no term is won twice" },
    );

    m.stepProperty(
      "LeaderAppendOnly",
      { i: nodes },
      (before, after, { i }) => {
        const [old, now] = [before.get(server, i), after.get(server, i)];
        return old.role !== now.role || now.role !== "leader" || isPrefix(old.log, now.log);
      },
      { meaning: "the log of a leader only grows" },
    );

    m.invariant(
      "LogMatching",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const [ours, theirs] = [s.get(server, i).log, s.get(server, j).log];
        return ours.every((term, at) => theirs.get(at) !== term || isPrefix(ours.take(at), theirs));
      },
      { meaning: "two logs with the same term at an index are equal up to that index" },
    );

    m.invariant(
      "LeaderCompleteness",
      { i: nodes },
      (s, { i }) => {
        const { role, currentTerm, log } = s.get(server, i);
        const isKept = ({ index, term, by }: Commit) => by >= currentTerm || termAt(log, index) === term;
        return role !== "leader" || s.get(committed).every(isKept);
      },
      { meaning: "a leader has every entry that was committed in an earlier term" },
    );

    m.invariant(
      "StateMachineSafety",
      { i: nodes },
      (s, { i }) => {
        const { log, commitIndex } = s.get(server, i);
        return log.take(commitIndex).every((term, at) => s.get(committed).get(at + 1)?.term === term);
      },
      { meaning: "at each index, every server applies the entry that was first committed there" },
    );

    m.guarantees([
      "ElectionSafety",
      "LeaderAppendOnly",
      "LogMatching",
      "LeaderCompleteness",
      "StateMachineSafety",
    ]);

    // Index and term identify a command only while these two hold, so every run checks them.
    m.restsOn("entries", ["ElectionSafety", "LeaderAppendOnly"]);

    m.reachable("AllCommitted", (s) => nodes.every((i) => s.get(server, i).commitIndex === p.requests), {
      meaning: "every server commits every request, so the guarantees are not vacuous",
      expected: p.maxElections > 0,
    });

    // --- lemmas ---

    // These invariants fail at a wrong commit or vote. The guarantees need more elections to show the harm.
    if (p.lemmas) {
      const logsIn = (s: StateView) => nodes.map((i) => s.get(server, i).log);
      const hasCommits = (s: StateView, log: Log) =>
        s.get(committed).every(({ index, term }) => termAt(log, index) === term);
      const isBehind = (log: Log, other: Log) =>
        log.last(0) === other.last(0) ? log.size < other.size : log.last(0) < other.last(0);

      m.invariant("CommitHasMajority", (s) => 2 * logsIn(s).count((log) => hasCommits(s, log)) > nodes.size, {
        meaning: "a majority stores every committed entry",
      });

      m.invariant(
        "ElectableHasCommits",
        (s) => {
          const logs = logsIn(s);
          const isElectable = (log: Log) => 2 * logs.count((other) => !isBehind(log, other)) > nodes.size;
          return logs.every((log) => hasCommits(s, log) || !isElectable(log));
        },
        { meaning: "a log that is up to date for a majority has every committed entry (5.4.3)" },
      );

      m.invariant(
        "VoteHasCandidate",
        { i: nodes },
        (s, { i }) => {
          const { votedFor, currentTerm } = s.get(server, i);
          return votedFor === null || s.get(server, votedFor).currentTerm >= currentTerm;
        },
        { meaning: "a server votes in a term only for a server that has reached this term" },
      );
    }

    // --- progress (5.6) ---

    // Raft makes progress only once the network is stable: heartbeats then arrive before a follower times out.
    // Without this rule, a fair timeout would replace a leader that is stuck, and hide the bug.
    function hearsLeader(s: StateView, i: Node): boolean {
      return stable !== null && s.get(stable) && nodes.some((leader) => leads(s, leader, i));
    }

    /** Returns whether server i is a running leader whose term server j would accept. */
    function leads(s: StateView, i: Node, j: Node): boolean {
      const me = s.get(server, i);
      if (me.role !== "leader" || environment.isDown(s, i)) return false;
      return me.currentTerm >= s.get(server, j).currentTerm;
    }

    // Every delivery is fair, also that of a new handler. A temporal property needs some fairness even in the checks that skip it.
    if (p.progress || p.lemmas) m.fair("weak", net);

    // The properties need a running majority. They fail if a message is lost, because a leader never retries.
    if (stable !== null) {
      // The network becomes stable at any moment, and stays so. The budget keeps walks from always taking this step early.
      const stabilizations = m.budget("stabilizations", 1);
      m.action("Stabilize", (s) => !s.get(stable) && s.spend(stabilizations).set(stable, true));

      // If progress depends on a new `m.action`, add it to this list.
      m.fair("weak", ["Stabilize", "Timeout"]);

      m.infinitelyOften(
        "LeaderElected",
        (s) => nodes.some((i) => nodes.every((j) => environment.isDown(s, j) || leads(s, i, j))),
        { meaning: "some server becomes the leader of all running servers" },
      );

      m.infinitelyOften(
        "FollowerCatchesUp",
        { i: nodes, j: nodes },
        (s, { i, j }) => {
          if (!leads(s, i, j) || environment.isDown(s, j)) return true;
          const [leader, follower] = [s.get(server, i), s.get(server, j)];
          // A restart loses commitIndex, and the leader announces each commit only once.
          const mayHaveRestarted = restarts.limit === Infinity || s.left(restarts) < restarts.limit;
          const knowsCommit = mayHaveRestarted || follower.commitIndex >= leader.commitIndex;
          return knowsCommit && isPrefix(leader.log, follower.log);
        },
        { meaning: "a running follower gets its leader's log and, without restarts, its commit index" },
      );

      m.infinitelyOften(
        "RequestCommitted",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          return !leads(s, i, i) || !me.log.skip(me.commitIndex).includes(me.currentTerm);
        },
        { meaning: "a leader commits every request that it has accepted, unless it stops leading" },
      );
    }

    // --- rounds ---

    // `--reduce` finishes each term before the next one begins. A server that stays behind forgets its votes and what it
    // knows of its followers, because it resets them before it acts in a later term. dscheck tests these claims.
    m.rounds(server, net, {
      of: (me) => me.currentTerm,
      ofMessage: (message) => message.term,
      forget(me, i) {
        const blank = me.merge({ ...FOLLOWER, role: me.role, votedFor: null });
        const zeros = nodes.others(i).toMap(() => 0);
        return me.role === "leader"
          ? blank.merge({ matchIndex: zeros, commitSent: zeros, awaiting: nodes.others(i).toSet() })
          : blank;
      },
      // For `maxElections=any`: the places that hold terms. The properties compare the terms of deposed leaders.
      renumber: {
        fields: ["currentTerm", "log", "term", "lastLogTerm", "prevLogTerm", "entries", "by"],
        byRound: [wins],
        keepsRound: (me) => me.role === "leader",
      },
    });

    // --- what the report lists under Bounds and Assumed ---

    m.limit("entriesMax", p.entriesMax, { mayCutOff: p.requests > p.entriesMax });
    m.simplifies({
      applying: "A server applies an entry as soon as it knows of the commit.",
      cap: "The leader limits leaderCommit as the follower would.",
      disk: "A write to disk is part of the step that causes it, unless the spec has an action for that write.",
      entries: "An entry is only its term, and has no command.",
      heartbeats: "A heartbeat only announces a commit, and only once.",
      ignored: "The network drops a message that can have no effect.",
      "no pipelining":
        "A leader waits for a follower's response before it sends that follower the next AppendEntries.",
      refusals: "A request with a stale term gets no response.",
      sending: "A leader sends as soon as it has something to send.",
      steps: "An event and its consequences are one step.",
      "vote refusals": "A server does not respond when it refuses a vote in the candidate's term.",
    });
  },
});

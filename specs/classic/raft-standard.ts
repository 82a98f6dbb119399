/**
 * Raft: leader election and log replication, in a form made for model checking.
 *
 * Source: Ongaro and Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014,
 * figure 2; the atomic steps, the counters and the counts are those of specifications/standard-raft/Raft.tla
 * in Vanlightly/raft-tlaplus, with every variable part of the state (its VIEW is not used).
 * Abstracted away: time (any server that does not lead may start an election at any moment), clients beyond
 * the submission of each value once, membership change, snapshots. A candidate starts its election and asks
 * all others in one step. A leader waits for one answer per follower before it sends that follower more, and
 * sends at most one entry at a time.
 * Network: messages are reordered at will and never duplicated; a message that is never delivered counts as lost. The
 * network keeps a record of delivered messages. A server sends vote requests and empty AppendEntries requests only if
 * it never sent an identical message, and a message can make its receiver adopt a newer term even after delivery.
 * Bounds: elections and restarts are budgets. Together with the number of values, they bound terms and logs.
 *
 * NoLogDivergence: two servers have equal logs up to the lower of their commit indexes.
 * LeaderHasAllAckedValues: a leader has every acknowledged value, unless another server has a later term.
 * CommittedEntriesReachMajority: if some leaders have committed entries, then one of these leaders has its last
 * committed entry on a majority that includes itself. This fails in larger models, as it does in the source: with two
 * nodes, two elections and one restart, after 21 steps. A leader receives the rejection of a request from an old term,
 * and mistakes it for the response to its current request. So it sends a second request while the first is in flight.
 * One request has an entry and the other is empty. If the empty request arrives last, the follower removes the entry
 * again, because here a follower always drops its entries after prevLogIndex.
 */
import { defineSpec, faultBudget, integer, type ModelValue, restarted, type Value, value } from "dscheck";
import { List, Map, Record, type RecordOf, Set } from "immutable";

type Node = ModelValue<"nodes">;
type ClientValue = ModelValue<"values">;
type Role = "follower" | "candidate" | "leader";
type Entry = Value<{ readonly term: number; readonly value: ClientValue }>;
type Log = List<Entry>;

interface ServerFields {
  currentTerm: number;
  votedFor: Node | null;
  log: Log;
  role: Role;
  commitIndex: number;
  /** Candidates: the servers that voted for this server in currentTerm, itself included. */
  votesGranted: Set<Node>;
  /** Used by leaders. For each peer: the next index to send, the last matching index, and whether a response is due. */
  nextIndex: Map<Node, number>;
  matchIndex: Map<Node, number>;
  pendingResponse: Map<Node, boolean>;
}
type Server = RecordOf<ServerFields>;

const Server = Record<ServerFields>(
  {
    currentTerm: 1,
    votedFor: null,
    log: List(),
    role: "follower",
    commitIndex: 0,
    votesGranted: Set(),
    nextIndex: Map(),
    matchIndex: Map(),
    pendingResponse: Map(),
  },
  "Server",
);

interface Header {
  readonly from: Node;
  readonly to: Node;
  readonly term: number;
}

interface RequestVoteRequest extends Header {
  readonly type: "RequestVoteRequest";
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

interface RequestVoteResponse extends Header {
  readonly type: "RequestVoteResponse";
  readonly voteGranted: boolean;
}

interface AppendEntriesRequest extends Header {
  readonly type: "AppendEntriesRequest";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entry: Entry | null;
  readonly commitIndex: number;
}

interface AppendEntriesResponse extends Header {
  readonly type: "AppendEntriesResponse";
  readonly success: boolean;
  readonly matchIndex: number;
}

type Message = RequestVoteRequest | RequestVoteResponse | AppendEntriesRequest | AppendEntriesResponse;

/** Returns the entry at a 1-based index. */
function entryAt(log: Log, index: number): Entry | undefined {
  return index === 0 ? undefined : log.get(index - 1);
}

/** Returns the term of the entry at a 1-based index, or 0 if there is no such entry. */
function termAt(log: Log, index: number): number {
  return entryAt(log, index)?.term ?? 0;
}

function contains(log: Log, submitted: ClientValue): boolean {
  return log.some((entry) => entry.value === submitted);
}

/** Returns whether the candidate's log is at least as up to date as the voter's. */
function isUpToDate(request: RequestVoteRequest, log: Log): boolean {
  const lastTerm = termAt(log, log.size);
  if (request.lastLogTerm !== lastTerm) return request.lastLogTerm > lastTerm;
  return request.lastLogIndex >= log.size;
}

/** Returns whether the log contains the entry at the request's prevLogIndex, with the right term. */
function matches(request: AppendEntriesRequest, log: Log): boolean {
  return request.prevLogIndex <= log.size && termAt(log, request.prevLogIndex) === request.prevLogTerm;
}

export default defineSpec({
  name: "raft-standard",
  summary: "Raft's leader election and log replication, optimized for model checking",
  source: "Vanlightly/raft-tlaplus, specifications/standard-raft/Raft.tla; Ongaro, Ousterhout: Raft, 2014",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "servers" }),
    values: integer({ default: 1, min: 1, max: 5, meaning: "number of client values; each is sent once" }),
    maxElections: integer({ default: 2, max: 10, meaning: "total number of elections that may start" }),
    maxRestarts: faultBudget({ default: 0, max: 10, meaning: "total number of server restarts" }),
  },
  // The source assumes that no message arrives twice: a repeated empty request makes a follower drop its entries.
  notTolerated: ["duplication"],
  model(m, p) {
    const nodes = m.scalarset("nodes", p.nodes);
    const values = m.scalarset("values", p.values);

    const forAll = <T>(initial: T): Map<Node, T> => nodes.toMap(() => initial);
    const server = m.perNode<Node, Server>(
      "server",
      nodes,
      Server({ nextIndex: forAll(1), matchIndex: forAll(0), pendingResponse: forAll(false) }),
      { persistent: ["currentTerm", "votedFor", "log"] },
    );
    const net = m.network<Message>("net", nodes, { kind: "sent-bag" });
    // The status of each value at the client: not submitted, submitted or acknowledged.
    const acked = m.perNode<ClientValue, "new" | "pending" | "acked">("acked", values, "new");
    const elections = m.budget("elections", p.maxElections);
    const restarts = m.faultBudget("restarts", p.maxRestarts);

    // Server i restarts with currentTerm, votedFor and log; it loses the rest.
    m.action(
      "Restart",
      { i: nodes },
      (s, { i }) => s.spend(restarts).update(server, i, (self) => restarted(server, self)),
      { fault: true },
    );

    // Server i, which does not lead, starts an election: it votes for itself and asks all others.
    m.action("RequestVote", { i: nodes }, (s, { i }) => {
      const self = s.get(server, i);
      if (self.role === "leader") return;
      const term = self.currentTerm + 1;
      const requests = nodes.others(i).map(
        (j): RequestVoteRequest => ({
          type: "RequestVoteRequest",
          from: i,
          to: j,
          term,
          lastLogTerm: termAt(self.log, self.log.size),
          lastLogIndex: self.log.size,
        }),
      );
      return s
        .spend(elections)
        .sendOnce(net, requests)
        .set(
          server,
          i,
          self.merge({ role: "candidate", currentTerm: term, votedFor: i, votesGranted: Set([i]) }),
        );
    });

    // Candidate i with the votes of a majority becomes the leader and assumes that every log equals its own.
    m.action("BecomeLeader", { i: nodes }, (s, { i }) => {
      const self = s.get(server, i);
      if (self.role !== "candidate" || self.votesGranted.size < nodes.majority) return;
      return s.set(
        server,
        i,
        self.merge({
          role: "leader",
          nextIndex: forAll(self.log.size + 1),
          matchIndex: forAll(0),
          pendingResponse: forAll(false),
        }),
      );
    });

    // Leader i appends a client's value to its log. Each value is submitted only once.
    m.action("ClientRequest", { i: nodes, v: values }, (s, { i, v }) => {
      const self = s.get(server, i);
      if (self.role !== "leader" || s.get(acked, v) !== "new") return;
      const entry = value({ term: self.currentTerm, value: v });
      return s.set(acked, v, "pending").set(server, i, self.set("log", self.log.push(entry)));
    });

    // Leader i commits up to the last entry that a majority has, if that entry is of its term, and acks the values.
    m.action("AdvanceCommitIndex", { i: nodes }, (s, { i }) => {
      const self = s.get(server, i);
      if (self.role !== "leader") return;
      // The leader holds all its entries, but keeps no matchIndex of its own.
      const agrees = (index: number): boolean =>
        nodes.count((k) => k === i || self.matchIndex.get(k, 0) >= index) >= nodes.majority;
      let agreed = self.log.size;
      while (agreed > self.commitIndex && !agrees(agreed)) agreed--;
      if (agreed <= self.commitIndex || termAt(self.log, agreed) !== self.currentTerm) return;
      let next = s.set(server, i, self.set("commitIndex", agreed));
      // Write "acked" without reading the old status: a value in a log is either pending or already acknowledged.
      for (const entry of self.log.slice(self.commitIndex, agreed))
        next = next.set(acked, entry.value, "acked");
      return next;
    });

    // Once j has responded to the previous request, leader i sends j the next entry, or an empty request if j has all.
    m.action("AppendEntries", { i: nodes, j: nodes }, (s, { i, j }) => {
      if (i === j) return;
      const self = s.get(server, i);
      if (self.role !== "leader" || self.pendingResponse.get(j, false)) return;
      const nextIndex = self.nextIndex.get(j, 1);
      const entry = entryAt(self.log, nextIndex) ?? null;
      const request: AppendEntriesRequest = {
        type: "AppendEntriesRequest",
        from: i,
        to: j,
        term: self.currentTerm,
        prevLogIndex: nextIndex - 1,
        prevLogTerm: termAt(self.log, nextIndex - 1),
        entry,
        commitIndex: Math.min(self.commitIndex, nextIndex, self.log.size),
      };
      const next = s.set(server, i, self.setIn(["pendingResponse", j], true));
      return entry === null ? next.sendOnce(net, request) : next.send(net, request);
    });

    // A server adopts a newer term from any message, even one that was already delivered, and becomes a follower.
    m.receive(
      "UpdateTerm",
      net,
      (s, message) => {
        const self = s.get(server, message.to);
        if (message.term <= self.currentTerm) return;
        return s.set(
          server,
          message.to,
          self.merge({ currentTerm: message.term, role: "follower", votedFor: null }),
        );
      },
      { keep: true, delivered: true },
    );

    // A server grants its vote if it has not voted for another candidate in this term, and the candidate's log is up to
    // date.
    m.receive("HandleRequestVoteRequest", net, "RequestVoteRequest", (s, request) => {
      const { from: j, to: i } = request;
      const self = s.get(server, i);
      if (request.term > self.currentTerm) return;
      const voteGranted =
        request.term === self.currentTerm &&
        (self.votedFor === null || self.votedFor === j) &&
        isUpToDate(request, self.log);
      const next = voteGranted ? s.set(server, i, self.set("votedFor", j)) : s;
      return next.send(net, {
        type: "RequestVoteResponse",
        from: i,
        to: j,
        term: self.currentTerm,
        voteGranted,
      });
    });

    // A server counts a vote of its term, even when it is no longer a candidate.
    m.receive("HandleRequestVoteResponse", net, "RequestVoteResponse", (s, response) => {
      const { from: j, to: i } = response;
      const self = s.get(server, i);
      if (response.term !== self.currentTerm) return;
      return response.voteGranted ? s.set(server, i, self.set("votesGranted", self.votesGranted.add(j))) : s;
    });

    // A server rejects a request with a stale term. A follower also rejects a request that does not match its log.
    m.receive("RejectAppendEntriesRequest", net, "AppendEntriesRequest", (s, request) => {
      const { from: j, to: i } = request;
      const self = s.get(server, i);
      if (request.term > self.currentTerm) return;
      if (request.term === self.currentTerm && (self.role !== "follower" || matches(request, self.log)))
        return;
      return s.send(net, {
        type: "AppendEntriesResponse",
        from: i,
        to: j,
        term: self.currentTerm,
        success: false,
        matchIndex: 0,
      });
    });

    // A follower or candidate accepts a request that matches its log, and drops all its entries after prevLogIndex.
    m.receive("AcceptAppendEntriesRequest", net, "AppendEntriesRequest", (s, request) => {
      const { from: j, to: i, entry } = request;
      const self = s.get(server, i);
      if (request.term !== self.currentTerm || self.role === "leader" || !matches(request, self.log)) return;
      const kept = self.log.take(request.prevLogIndex);
      const log = entry === null ? kept : kept.push(entry);
      return s
        .set(server, i, self.merge({ role: "follower", commitIndex: request.commitIndex, log }))
        .send(net, {
          type: "AppendEntriesResponse",
          from: i,
          to: j,
          term: self.currentTerm,
          success: true,
          matchIndex: log.size,
        });
    });

    // A leader raises the follower's matchIndex on success, or else decrements its nextIndex. It may then send again.
    m.receive("HandleAppendEntriesResponse", net, "AppendEntriesResponse", (s, response) => {
      const { from: j, to: i } = response;
      const self = s.get(server, i);
      if (response.term !== self.currentTerm) return;
      const answered = self.setIn(["pendingResponse", j], false);
      if (response.success)
        return s.set(
          server,
          i,
          answered
            .setIn(["nextIndex", j], response.matchIndex + 1)
            .setIn(["matchIndex", j], response.matchIndex),
        );
      const nextIndex = Math.max(self.nextIndex.get(j, 1) - 1, 1);
      return s.set(server, i, answered.setIn(["nextIndex", j], nextIndex));
    });

    m.invariant(
      "NoLogDivergence",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        if (i === j) return true;
        const [one, other] = [s.get(server, i), s.get(server, j)];
        const committed = Math.min(one.commitIndex, other.commitIndex);
        return committed === 0 || one.log.take(committed).equals(other.log.take(committed));
      },
      {
        meaning: "two servers have equal logs up to the lower of their commit indexes",
        premise: (s, { i, j }) =>
          i !== j && Math.min(s.get(server, i).commitIndex, s.get(server, j).commitIndex) > 0,
      },
    );

    m.invariant(
      "LeaderHasAllAckedValues",
      { i: nodes, v: values },
      (s, { i, v }) => {
        if (s.get(acked, v) !== "acked" || s.get(server, i).role !== "leader") return true;
        const term = s.get(server, i).currentTerm;
        if (nodes.some((other) => s.get(server, other).currentTerm > term)) return true;
        return contains(s.get(server, i).log, v);
      },
      {
        meaning: "a leader of the latest term has every value that was acknowledged to a client",
        premise: (s, { i, v }) => s.get(acked, v) === "acked" && s.get(server, i).role === "leader",
      },
    );

    m.invariant(
      "CommittedEntriesReachMajority",
      (s) => {
        const committers = nodes.filter(
          (i) => s.get(server, i).role === "leader" && s.get(server, i).commitIndex > 0,
        );
        if (committers.size === 0) return true;
        return committers.some((i) => {
          const { commitIndex, log } = s.get(server, i);
          const committed = entryAt(log, commitIndex);
          if (committed === undefined) return false;
          const has = (j: Node): boolean =>
            entryAt(s.get(server, j).log, commitIndex)?.equals(committed) ?? false;
          return nodes.count(has) >= nodes.majority;
        });
      },
      {
        meaning: "if any leader has committed entries, a majority stores some leader's last committed entry",
        premise: (s) =>
          nodes.some((i) => s.get(server, i).role === "leader" && s.get(server, i).commitIndex > 0),
      },
    );

    m.reachable("LeaderElected", (s) => nodes.some((i) => s.get(server, i).role === "leader"), {
      meaning: "a server becomes leader",
      expected: p.maxElections >= 1,
    });
    m.reachable("ValueAcknowledged", (s) => values.some((v) => s.get(acked, v) === "acked"), {
      meaning: "a value is acknowledged to its client",
      expected: p.maxElections >= 1,
    });
    m.reachable("TwoLeaders", (s) => nodes.count((i) => s.get(server, i).role === "leader") >= 2, {
      meaning: "two servers are leaders at the same time",
      expected: p.maxElections >= 2 && p.nodes >= 3,
    });

    m.limit("values", p.values);
    m.simplifies({
      "core only": "There are no membership changes or snapshots, and a client submits each value once.",
      "atomic candidacy": "A candidate starts its election and asks all others in one step.",
      "no pipelining":
        "A leader waits for a follower's response before it sends that follower the next AppendEntries.",
      "one entry": "As in the source, a message has room for only one entry.",
      "no repeats": "A server never repeats a vote request or an empty AppendEntries.",
    });
  },
});

/**
 * specs/classic/raft-standard.ts with one Map of servers and one bag of messages, as its source has them. It has the same
 * states, and that file explains the protocol.
 */
import { defineSpec, faultBudget, integer, type ModelValue, type State, type Value, value } from "dscheck";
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
  votesGranted: Set<Node>;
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

function entryAt(log: Log, index: number): Entry | undefined {
  return index === 0 ? undefined : log.get(index - 1);
}

function termAt(log: Log, index: number): number {
  return entryAt(log, index)?.term ?? 0;
}

function contains(log: Log, submitted: ClientValue): boolean {
  return log.some((entry) => entry.value === submitted);
}

function isUpToDate(request: RequestVoteRequest, log: Log): boolean {
  const lastTerm = termAt(log, log.size);
  if (request.lastLogTerm !== lastTerm) return request.lastLogTerm > lastTerm;
  return request.lastLogIndex >= log.size;
}

function matches(request: AppendEntriesRequest, log: Log): boolean {
  return request.prevLogIndex <= log.size && termAt(log, request.prevLogIndex) === request.prevLogTerm;
}

export default defineSpec({
  name: "raft-standard-collections",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "servers" }),
    values: integer({ default: 1, min: 1, max: 5, meaning: "client values, each submitted at most once" }),
    maxElections: integer({ default: 2, max: 10, meaning: "elections started, over all servers" }),
    maxRestarts: faultBudget({ default: 0, max: 10, meaning: "restarts, over all servers" }),
  },
  model(m, p) {
    const nodes = m.scalarset("nodes", p.nodes);
    const values = m.scalarset("values", p.values);

    const forAll = <T>(initial: T): Map<Node, T> => nodes.toMap(() => initial);
    const fresh = Server({ nextIndex: forAll(1), matchIndex: forAll(0), pendingResponse: forAll(false) });
    const servers = m.cell("servers", forAll(fresh));
    const messages = m.cell("messages", Map<Message, number>());
    const acked = m.cell(
      "acked",
      values.toMap((): "new" | "pending" | "acked" => "new"),
    );
    const elections = m.budget("elections", p.maxElections);
    const restarts = m.faultBudget("restarts", p.maxRestarts);

    const put = (s: State, i: Node, self: Server): State => s.update(servers, (all) => all.set(i, self));
    const send = (s: State, message: Message): State =>
      s.update(messages, (all) => all.update(value(message), 0, (copies) => copies + 1));
    const wasSent = (s: State, message: Message): boolean => s.get(messages).has(value(message));
    const receive = <Type extends Message["type"]>(
      name: string,
      type: Type,
      run: (s: State, message: Extract<Message, { type: Type }>) => State | undefined,
    ): void =>
      m.action(name, { message: messages }, (s, { message }) => {
        if (message.type !== type || s.get(messages).get(message) === 0) return;
        return run(s, message as Extract<Message, { type: Type }>)?.update(messages, (all) =>
          all.update(message, 0, (copies) => copies - 1),
        );
      });

    m.action(
      "Restart",
      { i: nodes },
      (s, { i }) => {
        const { currentTerm, votedFor, log } = s.get(servers).get(i)!;
        return put(s.spend(restarts), i, fresh.merge({ currentTerm, votedFor, log }));
      },
      { fault: true },
    );

    m.action("RequestVote", { i: nodes }, (s, { i }) => {
      const self = s.get(servers).get(i)!;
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
      if (requests.some((request) => wasSent(s, request))) return;
      return put(
        requests.reduce(send, s.spend(elections)),
        i,
        self.merge({ role: "candidate", currentTerm: term, votedFor: i, votesGranted: Set([i]) }),
      );
    });

    m.action("BecomeLeader", { i: nodes }, (s, { i }) => {
      const self = s.get(servers).get(i)!;
      if (self.role !== "candidate" || self.votesGranted.size < nodes.majority) return;
      return put(
        s,
        i,
        self.merge({
          role: "leader",
          nextIndex: forAll(self.log.size + 1),
          matchIndex: forAll(0),
          pendingResponse: forAll(false),
        }),
      );
    });

    m.action("ClientRequest", { i: nodes, v: values }, (s, { i, v }) => {
      const self = s.get(servers).get(i)!;
      if (self.role !== "leader" || s.get(acked).get(v) !== "new") return;
      const entry = value({ term: self.currentTerm, value: v });
      return put(
        s.update(acked, (all) => all.set(v, "pending")),
        i,
        self.set("log", self.log.push(entry)),
      );
    });

    m.action("AdvanceCommitIndex", { i: nodes }, (s, { i }) => {
      const self = s.get(servers).get(i)!;
      if (self.role !== "leader") return;
      const agrees = (index: number): boolean =>
        nodes.count((k) => k === i || self.matchIndex.get(k, 0) >= index) >= nodes.majority;
      let agreed = self.log.size;
      while (agreed > self.commitIndex && !agrees(agreed)) agreed--;
      if (agreed <= self.commitIndex || termAt(self.log, agreed) !== self.currentTerm) return;
      let next = put(s, i, self.set("commitIndex", agreed));
      for (const entry of self.log.slice(self.commitIndex, agreed))
        next = next.update(acked, (all) => all.set(entry.value, "acked"));
      return next;
    });

    m.action("AppendEntries", { i: nodes, j: nodes }, (s, { i, j }) => {
      if (i === j) return;
      const self = s.get(servers).get(i)!;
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
      if (entry === null && wasSent(s, request)) return;
      return send(put(s, i, self.setIn(["pendingResponse", j], true)), request);
    });

    m.action("UpdateTerm", { message: messages }, (s, { message }) => {
      const self = s.get(servers).get(message.to)!;
      if (message.term <= self.currentTerm) return;
      return put(s, message.to, self.merge({ currentTerm: message.term, role: "follower", votedFor: null }));
    });

    receive("HandleRequestVoteRequest", "RequestVoteRequest", (s, request) => {
      const { from: j, to: i } = request;
      const self = s.get(servers).get(i)!;
      if (request.term > self.currentTerm) return;
      const voteGranted =
        request.term === self.currentTerm &&
        (self.votedFor === null || self.votedFor === j) &&
        isUpToDate(request, self.log);
      const next = voteGranted ? put(s, i, self.set("votedFor", j)) : s;
      return send(next, {
        type: "RequestVoteResponse",
        from: i,
        to: j,
        term: self.currentTerm,
        voteGranted,
      });
    });

    receive("HandleRequestVoteResponse", "RequestVoteResponse", (s, response) => {
      const { from: j, to: i } = response;
      const self = s.get(servers).get(i)!;
      if (response.term !== self.currentTerm) return;
      return response.voteGranted ? put(s, i, self.set("votesGranted", self.votesGranted.add(j))) : s;
    });

    receive("RejectAppendEntriesRequest", "AppendEntriesRequest", (s, request) => {
      const { from: j, to: i } = request;
      const self = s.get(servers).get(i)!;
      if (request.term > self.currentTerm) return;
      if (request.term === self.currentTerm && (self.role !== "follower" || matches(request, self.log)))
        return;
      return send(s, {
        type: "AppendEntriesResponse",
        from: i,
        to: j,
        term: self.currentTerm,
        success: false,
        matchIndex: 0,
      });
    });

    receive("AcceptAppendEntriesRequest", "AppendEntriesRequest", (s, request) => {
      const { from: j, to: i, entry } = request;
      const self = s.get(servers).get(i)!;
      if (request.term !== self.currentTerm || self.role === "leader" || !matches(request, self.log)) return;
      const kept = self.log.take(request.prevLogIndex);
      const log = entry === null ? kept : kept.push(entry);
      return send(put(s, i, self.merge({ role: "follower", commitIndex: request.commitIndex, log })), {
        type: "AppendEntriesResponse",
        from: i,
        to: j,
        term: self.currentTerm,
        success: true,
        matchIndex: log.size,
      });
    });

    receive("HandleAppendEntriesResponse", "AppendEntriesResponse", (s, response) => {
      const { from: j, to: i } = response;
      const self = s.get(servers).get(i)!;
      if (response.term !== self.currentTerm) return;
      const answered = self.setIn(["pendingResponse", j], false);
      if (response.success)
        return put(
          s,
          i,
          answered
            .setIn(["nextIndex", j], response.matchIndex + 1)
            .setIn(["matchIndex", j], response.matchIndex),
        );
      const nextIndex = Math.max(self.nextIndex.get(j, 1) - 1, 1);
      return put(s, i, answered.setIn(["nextIndex", j], nextIndex));
    });

    m.invariant(
      "NoLogDivergence",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        if (i === j) return true;
        const [one, other] = [s.get(servers).get(i)!, s.get(servers).get(j)!];
        const committed = Math.min(one.commitIndex, other.commitIndex);
        return committed === 0 || one.log.take(committed).equals(other.log.take(committed));
      },
      {
        premise: (s, { i, j }) =>
          i !== j && Math.min(s.get(servers).get(i)!.commitIndex, s.get(servers).get(j)!.commitIndex) > 0,
      },
    );

    m.invariant(
      "LeaderHasAllAckedValues",
      { i: nodes, v: values },
      (s, { i, v }) => {
        if (s.get(acked).get(v) !== "acked" || s.get(servers).get(i)!.role !== "leader") return true;
        const term = s.get(servers).get(i)!.currentTerm;
        if (nodes.some((other) => s.get(servers).get(other)!.currentTerm > term)) return true;
        return contains(s.get(servers).get(i)!.log, v);
      },
      {
        premise: (s, { i, v }) => s.get(acked).get(v) === "acked" && s.get(servers).get(i)!.role === "leader",
      },
    );

    m.invariant(
      "CommittedEntriesReachMajority",
      (s) => {
        const committers = nodes.filter(
          (i) => s.get(servers).get(i)!.role === "leader" && s.get(servers).get(i)!.commitIndex > 0,
        );
        if (committers.size === 0) return true;
        return committers.some((i) => {
          const { commitIndex, log } = s.get(servers).get(i)!;
          const committed = entryAt(log, commitIndex);
          if (committed === undefined) return false;
          const has = (j: Node): boolean =>
            entryAt(s.get(servers).get(j)!.log, commitIndex)?.equals(committed) ?? false;
          return nodes.count(has) >= nodes.majority;
        });
      },
      {
        premise: (s) =>
          nodes.some(
            (i) => s.get(servers).get(i)!.role === "leader" && s.get(servers).get(i)!.commitIndex > 0,
          ),
      },
    );

    m.reachable("LeaderElected", (s) => nodes.some((i) => s.get(servers).get(i)!.role === "leader"), {
      expected: p.maxElections >= 1,
    });
    m.reachable("ValueAcknowledged", (s) => values.some((v) => s.get(acked).get(v) === "acked"), {
      expected: p.maxElections >= 1,
    });
    m.reachable("TwoLeaders", (s) => nodes.count((i) => s.get(servers).get(i)!.role === "leader") >= 2, {
      expected: p.maxElections >= 2 && p.nodes >= 3,
    });
  },
});

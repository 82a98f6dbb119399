/**
 * Zab, as "Zab: High-performance broadcast for primary-backup systems" (Junqueira, Reed, Serafini 2011) states it. The spec has
 * no shortcut: any server may try to lead, may follow any other, and may give up at any time.
 *
 *   npx dscheck examples/paper/zab.ts
 *   npx dscheck examples/paper/zab.ts --set maxEpoch=3 --set requests=1
 *   npx dscheck examples/paper/zab.ts --set bug=equal-epoch
 *   npx dscheck examples/paper/zab.ts --set bug=own-history
 *   npx dscheck examples/paper/zab.ts --set bug=epoch-first --set maxEpoch=3 --set requests=1
 *
 * Messages arrive in order until one end closes the connection. The other end does not notice that, and may continue to send.
 * The paper assumes such channels, as of TCP, so Zab does not tolerate the fault `duplication`. A follower retries by connecting again.
 * A leader is its own first follower. An acknowledgement or a commit names a transaction by its position in the history.
 * The state machine is left out: a server has delivered the first `delivered` transactions of its history.
 */
import {
  choice,
  defineSpec,
  flag,
  integer,
  type ModelValue,
  type State,
  type StateView,
  same,
  type Value,
  value,
} from "dscheck";
import { List, Map, Record, Set } from "immutable";

type Node = ModelValue<"node">;
/** The epoch and the counter form the zxid. */
type Transaction = Value<{ epoch: number; counter: number; command: number }>;
type History = List<Transaction>;
type Offer = Value<{ currentEpoch: number; history: History }>;
/** `inherited` has the transactions of earlier epochs that the primary had delivered when it broadcast this one. */
type Broadcast = Value<{ transaction: Transaction; inherited: History }>;

type Body =
  | { type: "CEPOCH"; epoch: number }
  | { type: "NEWEPOCH"; epoch: number }
  | { type: "ACKE"; offer: Offer }
  | { type: "NEWLEADER"; epoch: number; history: History }
  | { type: "ACKLD"; count: number }
  | { type: "COMMITLD"; count: number }
  | { type: "PROPOSE"; transaction: Transaction }
  | { type: "ACK"; count: number }
  | { type: "COMMIT"; count: number };
type Message = { from: Node; to: Node } & Body;

const Server = Record(
  {
    acceptedEpoch: 0, // the last NEWEPOCH that it acknowledged; f.p in the paper
    currentEpoch: 0, // the last NEWLEADER that it acknowledged; f.a in the paper
    history: List<Transaction>(),
    delivered: 0,
    role: "looking" as "looking" | "following" | "leading",
    phase: "none" as "none" | "connecting" | "discovery" | "synchronization" | "broadcast",
    leader: null as Node | null,
    // A leader stores each follower's CEPOCH, its ACKE, and how many transactions it has acknowledged.
    followers: Map<Node, number>(),
    offers: Map<Node, Offer>(),
    acked: Map<Node, number>(),
  },
  "Server",
);
type Server = ReturnType<typeof Server>;

function looking({ acceptedEpoch, currentEpoch, history, delivered }: Server): Server {
  return Server({ acceptedEpoch, currentEpoch, history, delivered });
}

function follows(me: Server, leader: Node, phase: Server["phase"]): boolean {
  return me.leader === leader && me.phase === phase;
}

function offerOf({ currentEpoch, history }: Server): Offer {
  return value({ currentEpoch, history });
}

function compareLastZxids(one: Offer, other: Offer): number {
  const none = { epoch: 0, counter: 0 };
  const [a, b] = [one.history.last(none), other.history.last(none)];
  return a.epoch - b.epoch || a.counter - b.counter;
}

function compareOffers(one: Offer, other: Offer): number {
  return one.currentEpoch - other.currentEpoch || compareLastZxids(one, other);
}

function deliveredBy(me: Server): History {
  return me.history.take(me.delivered);
}

function ofEpoch(epoch: number, history: History): History {
  return history.filter((one) => one.epoch === epoch);
}

function beforeEpoch(epoch: number, history: History): History {
  return history.filter((one) => one.epoch < epoch);
}

function isPrefix(start: History, whole: History): boolean {
  return same(start, whole.take(start.size));
}

/** Adds a sequence to a set in which no sequence is a prefix of another. */
function withSequence(all: Set<History>, added: History): Set<History> {
  if (all.some((one) => isPrefix(added, one))) return all;
  return all.filter((one) => !isPrefix(one, added)).add(added);
}

export default defineSpec({
  name: "paper-zab",
  summary: "Zab as its paper states it, without shortcuts",
  source: "Junqueira, Reed, Serafini 2011",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 7, meaning: "servers" }),
    maxEpoch: integer({ default: 2, min: 1, max: 9, meaning: "the highest epoch" }),
    requests: integer({ default: 2, min: 1, max: 9, meaning: "client commands" }),
    bug: choice(["none", "equal-epoch", "own-history", "epoch-first"], {
      default: "none",
      meaning:
        "equal-epoch: a follower promises an epoch twice; own-history: a leader ignores the offered histories; " +
        "epoch-first: a follower stores the new epoch before the history (ZOOKEEPER-4643)",
    }),
    progress: flag({ default: false, meaning: "adds fairness and the progress properties; use --simulate" }),
  },
  checks: [
    { name: "two servers", parameters: { nodes: 2, maxEpoch: 2, requests: 1 }, faults: { restart: 1 } },
    { name: "three epochs", parameters: { nodes: 3, maxEpoch: 3, requests: 1 } },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server(), {
      persistent: ["acceptedEpoch", "currentEpoch", "history"],
    });
    const net = m.network<Message>("net", nodes, { kind: "fifo" });
    const maxEpoch = m.bound("maxEpoch", p.maxEpoch);
    const requests = m.budget("requests", p.requests);

    // The paper's properties cover all that was ever broadcast or delivered, even if no server still has it.
    const broadcasts = m.history("broadcasts", List<Broadcast>(), (all, one: Broadcast) => all.push(one));
    const deliveries = m.history("deliveries", Set([List<Transaction>()]), withSequence);

    const isQuorum = (followerCount: number) => followerCount + 1 >= nodes.majority;

    const toAll = (i: Node, receivers: Map<Node, number>, body: Body) =>
      nodes.filter((j) => receivers.has(j)).map((to): Message => ({ ...body, from: i, to }));

    /** Server i closes its connections, and returns to the election. */
    function giveUp(s: State, i: Node): State {
      return nodes.others(i).reduce((next, j) => next.disconnect(net, i, j), s.update(server, i, looking));
    }

    /** Server i delivers the first `count` transactions of its history. */
    function deliver(s: State, i: Node, count: number): State {
      const me = s.get(server, i);
      if (count <= me.delivered) return s;
      return s.set(server, i, me.set("delivered", count)).record(deliveries, me.history.take(count));
    }

    /** Leader i commits, in order, each transaction that a quorum has acknowledged. */
    function commit(s: State, i: Node): State {
      const me = s.get(server, i);
      const count = me.delivered + 1;
      if (count > me.history.size || !isQuorum(me.acked.count((known) => known >= count))) return s;
      return commit(deliver(s, i, count).send(net, toAll(i, me.acked, { type: "COMMIT", count })), i);
    }

    // --- election: the oracle may name any server ---

    m.action("Lead", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "looking") return;
      return s.set(server, i, me.merge({ role: "leading", phase: "connecting" }));
    });

    m.action("Timeout", { i: nodes }, (s, { i }) => s.get(server, i).role !== "looking" && giveUp(s, i));

    // --- phase 1: discovery ---

    // Server j opens a new connection to i. In all steps, i is the leader and j is the follower.
    m.action("Follow", { j: nodes, i: nodes }, (s, { j, i }) => {
      const me = s.get(server, j);
      if (me.role !== "looking" || i === j) return;
      return s
        .set(server, j, me.merge({ role: "following", phase: "discovery", leader: i }))
        .disconnect(net, i, j)
        .send(net, { type: "CEPOCH", from: j, to: i, epoch: me.acceptedEpoch });
    });

    // With a quorum, the leader proposes a later epoch than any of theirs. A late follower gets the messages that it missed.
    m.receive("OnCEpoch", net, "CEPOCH", (s, { from: j, to: i, epoch }) => {
      const old = s.get(server, i);
      if (old.role !== "leading") return s;
      const me = old.set("followers", old.followers.set(j, epoch));
      if (me.phase !== "connecting") {
        const head = { from: i, to: j, epoch: me.acceptedEpoch };
        const next = s.set(server, i, me).send(net, { type: "NEWEPOCH", ...head });
        if (me.phase === "discovery") return next;
        return next.send(net, { type: "NEWLEADER", ...head, history: me.history });
      }
      if (!isQuorum(me.followers.size)) return s.set(server, i, me);
      const acceptedEpoch = Math.max(me.acceptedEpoch, me.followers.max()!) + 1;
      if (!s.within(maxEpoch, acceptedEpoch)) return;
      return s
        .set(server, i, me.merge({ acceptedEpoch, phase: "discovery" }))
        .send(net, toAll(i, me.followers, { type: "NEWEPOCH", epoch: acceptedEpoch }));
    });

    // A follower promises each epoch once. If it has already promised this one, it only waits for NEWLEADER.
    m.receive("OnNewEpoch", net, "NEWEPOCH", (s, { from: i, to: j, epoch }) => {
      const me = s.get(server, j);
      if (!follows(me, i, "discovery")) return s;
      if (epoch < me.acceptedEpoch) return giveUp(s, j);
      const next = s.set(server, j, me.merge({ acceptedEpoch: epoch, phase: "synchronization" }));
      if (epoch === me.acceptedEpoch && p.bug !== "equal-epoch") return next;
      return next.send(net, { type: "ACKE", from: j, to: i, offer: offerOf(me) });
    });

    // --- phase 2: synchronization ---

    // With a quorum of promises, the leader takes the most recent of their histories.
    m.receive("OnAckE", net, "ACKE", (s, { from: j, to: i, offer }) => {
      const me = s.get(server, i);
      if (me.role !== "leading" || me.phase !== "discovery") return s;
      const offers = me.offers.set(j, offer);
      if (!isQuorum(offers.size)) return s.set(server, i, me.set("offers", offers));
      const best = offers.max(compareOffers)!;
      const { history } = compareOffers(best, offerOf(me)) > 0 && p.bug !== "own-history" ? best : me;
      const epoch = me.acceptedEpoch;
      return s
        .set(server, i, me.merge({ currentEpoch: epoch, history, phase: "synchronization", offers: Map() }))
        .send(net, toAll(i, me.followers, { type: "NEWLEADER", epoch, history }));
    });

    // The follower stores the epoch and the history atomically. From now on, it accepts proposals.
    m.receive("OnNewLeader", net, "NEWLEADER", (s, { from: i, to: j, epoch, history }) => {
      const me = s.get(server, j);
      if (!follows(me, i, "synchronization")) return s;
      if (epoch !== me.acceptedEpoch) return giveUp(s, j);
      const done = s
        .set(server, j, me.merge({ currentEpoch: epoch, history, phase: "broadcast" }))
        .send(net, { type: "ACKLD", from: j, to: i, count: history.size });
      if (p.bug !== "epoch-first") return done;
      const interrupted = giveUp(s.set(server, j, me.set("currentEpoch", epoch)), j);
      return [done, interrupted];
    });

    // With a quorum, the leader commits its initial history. A late follower's ACKLD also acknowledges the proposals since then.
    m.receive("OnAckLd", net, "ACKLD", (s, { from: j, to: i, count }) => {
      const old = s.get(server, i);
      if (old.role !== "leading") return s;
      const me = old.set("acked", old.acked.set(j, count));
      const next = s.set(server, i, me);
      if (me.phase === "broadcast")
        return commit(next.send(net, { type: "COMMITLD", from: i, to: j, count: me.delivered }), i);
      if (!isQuorum(me.acked.size)) return next;
      const established = s
        .set(server, i, me.set("phase", "broadcast"))
        .send(net, toAll(i, me.acked, { type: "COMMITLD", count: me.history.size }));
      return deliver(established, i, me.history.size);
    });

    m.receive("OnCommitLd", net, "COMMITLD", (s, { from: i, to: j, count }) =>
      follows(s.get(server, j), i, "broadcast") ? deliver(s, j, count) : s,
    );

    // --- phase 3: broadcast ---

    // The proposal goes to every follower that was sent NEWLEADER, even if it has not answered yet.
    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leading" || me.phase !== "broadcast") return;
      const epoch = me.currentEpoch;
      const counter = ofEpoch(epoch, me.history).size + 1;
      const transaction = value({ epoch, counter, command: p.requests - s.left(requests) + 1 });
      return s
        .spend(requests)
        .set(server, i, me.set("history", me.history.push(transaction)))
        .send(net, toAll(i, me.followers, { type: "PROPOSE", transaction }))
        .record(broadcasts, value({ transaction, inherited: beforeEpoch(epoch, deliveredBy(me)) }));
    });

    // The order of the connection makes this the next transaction.
    m.receive("OnPropose", net, "PROPOSE", (s, { from: i, to: j, transaction }) => {
      const me = s.get(server, j);
      if (!follows(me, i, "broadcast")) return s;
      return s
        .set(server, j, me.set("history", me.history.push(transaction)))
        .send(net, { type: "ACK", from: j, to: i, count: me.history.size + 1 });
    });

    m.receive("OnAck", net, "ACK", (s, { from: j, to: i, count }) => {
      const me = s.get(server, i);
      if (me.role !== "leading") return s;
      return commit(s.set(server, i, me.set("acked", me.acked.set(j, count))), i);
    });

    m.receive("OnCommit", net, "COMMIT", (s, { from: i, to: j, count }) =>
      follows(s.get(server, j), i, "broadcast") ? deliver(s, j, count) : s,
    );

    // --- the properties of primary order broadcast ---

    // A server delivers only transactions that a primary has broadcast.
    m.invariant("Integrity", (s) => {
      const sent = s.get(broadcasts).map((one) => one.transaction);
      return s.get(deliveries).every((sequence) => sequence.isSubset(sent));
    });

    // Of any two delivered sequences, one is a prefix of the other.
    m.invariant("TotalOrderAndAgreement", (s) => s.get(deliveries).size === 1);

    // A server delivers the transactions of one primary in the order of their broadcast, and skips none.
    m.invariant("LocalPrimaryOrder", (s) => {
      const sent = s.get(broadcasts).map((one) => one.transaction);
      const isInOrder = (sequence: History) =>
        sequence.every(({ epoch }) => isPrefix(ofEpoch(epoch, sequence), ofEpoch(epoch, sent)));
      return s.get(deliveries).every(isInOrder);
    });

    // A server delivers the transactions of an earlier primary first.
    m.invariant("GlobalPrimaryOrder", (s) => {
      const sorted = (sequence: History) => sequence.sortBy(({ epoch }) => epoch);
      return s.get(deliveries).every((sequence) => same(sequence, sorted(sequence)));
    });

    // Before a primary broadcasts, it delivers each transaction of an earlier epoch that any server ever delivers.
    m.invariant("PrimaryIntegrity", (s) => {
      const missesNone = ({ transaction, inherited }: Broadcast) =>
        s.get(deliveries).every((sequence) => beforeEpoch(transaction.epoch, sequence).isSubset(inherited));
      return s.get(broadcasts).every(missesNone);
    });

    // --- the reasons why they hold; a bug violates these sooner ---

    const hasPromises = (me: Server) =>
      me.role === "leading" && (me.phase === "synchronization" || me.phase === "broadcast");

    m.invariant("OneLeaderPerEpoch", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return i === j || !hasPromises(a) || !hasPromises(b) || a.currentEpoch !== b.currentEpoch;
    });

    m.invariant("HistoriesOfAnEpochAgree", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return (
        a.currentEpoch !== b.currentEpoch || isPrefix(a.history, b.history) || isPrefix(b.history, a.history)
      );
    });

    m.invariant("LeaderCompleteness", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return !hasPromises(a) || a.currentEpoch < b.currentEpoch || isPrefix(deliveredBy(b), a.history);
    });

    m.invariant("DeliveredOnQuorum", (s) => {
      const copies = (sequence: History) => nodes.count((i) => isPrefix(sequence, s.get(server, i).history));
      return s.get(deliveries).every((sequence) => copies(sequence) >= nodes.majority);
    });

    m.stepProperty("DeliveredIsKept", { i: nodes }, (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return now.delivered <= now.history.size && isPrefix(deliveredBy(old), now.history);
    });

    m.stepProperty("EpochsNeverDecrease", { i: nodes }, (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return now.acceptedEpoch >= old.acceptedEpoch && now.currentEpoch >= old.currentEpoch;
    });

    // --- goals ---

    m.reachable("AllDelivered", (s) => nodes.every((i) => s.get(server, i).delivered === p.requests));

    if (p.maxEpoch > 1)
      m.reachable("DeliveredInLaterEpoch", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return beforeEpoch(me.currentEpoch, deliveredBy(me)).size > 0;
      });

    // --- progress ---

    // Only deliveries are fair, so a new leader cannot hide one that is stuck. Discovery has no such property: a leader whose
    // followers have promised its epoch to another one must wait for a timeout.
    if (!p.progress) return;
    m.fair("weak", net);

    const isConnected = (s: StateView, i: Node, j: Node) =>
      s.get(server, j).leader === i && s.get(server, i).followers.has(j);

    const hasQuorumIn = (s: StateView, i: Node, phase: Server["phase"]) =>
      s.get(server, i).phase === phase && isQuorum(nodes.count((j) => isConnected(s, i, j)));

    m.infinitelyOften("LeaderEstablished", { i: nodes }, (s, { i }) => !hasQuorumIn(s, i, "synchronization"));

    m.infinitelyOften("FollowerCatchesUp", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [me, other] = [s.get(server, i), s.get(server, j)];
      const hasAll = same(me.history, other.history) && other.delivered >= me.delivered;
      return me.phase !== "broadcast" || !isConnected(s, i, j) || hasAll;
    });

    m.infinitelyOften("RequestCommitted", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return !hasQuorumIn(s, i, "broadcast") || me.delivered === me.history.size;
    });
  },
});

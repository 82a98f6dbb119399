/**
 * ZooKeeper: fast leader election.
 *
 * Source: org.apache.zookeeper.server.quorum.FastLeaderElection. zab/fast-election.ts defines how a server handles
 * notifications. Here a server decides once a quorum shares its vote and no message to it is in flight.
 *
 * Network: lossless FIFO connections. Each server starts with any of several epochs and last zxids. Left out:
 * notifications that are resent after a timeout, and observers.
 *
 * The spec covers one election. zab.ts with `election: "fast"` covers what follows, including servers that look again
 * because their leader has no quorum. This spec allows at most three servers, because with more servers an election can
 * end without any leader that has a quorum. Even with three, two servers may both consider themselves the leader, but
 * only one of them has a quorum. The election must end with a leader that has a quorum; any other end is a deadlock.
 *
 * Server ids break ties, so they are ordered and there is no symmetry. States (generated, distinct, depth in steps):
 *   default                       11,964     4,175  18    epochs=2 zxids=2                 765,696   267,200  18
 *   epochs=3 zxids=3           8,721,756 3,043,575  18    the largest possible model
 */
import { defineSpec, flag, type IdSet, integer, type State, type Value, value } from "dscheck";
import { is, Set } from "immutable";
import {
  decided,
  isBetter,
  isElected,
  isFollowed,
  type Notification,
  notification,
  type Order,
  onFOUND,
  onVOTE,
  type Vote,
  Voter,
  voting,
} from "./zab/fast-election.ts";
import type { Node } from "./zab/server.ts";

/** A vote that a server has replaced by a better one. */
type GivenUp = Value<{ readonly by: Node; readonly round: number; readonly vote: Vote }>;

export default defineSpec({
  name: "zookeeper-election",
  summary: "ZooKeeper's fast leader election",
  source: "apache/zookeeper, org.apache.zookeeper.server.quorum.FastLeaderElection; ZOOKEEPER-1419",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 3, meaning: "number of servers" }),
    epochs: integer({ default: 1, min: 1, max: 3, meaning: "number of possible initial epochs" }),
    zxids: integer({ default: 1, min: 1, max: 3, meaning: "number of initial transaction ids" }),
    comparesEpochs: flag({
      default: true,
      meaning: "compare votes by server id only if their epochs are equal (the repair of ZOOKEEPER-1419)",
    }),
  },
  model(m, p) {
    const nodes: IdSet<Node> = m.orderedIds("node", p.nodes);
    /** Each server's vote for itself. */
    const own = m.perNode("own", nodes, (leader: Node): Vote => value({ leader, epoch: 0, zxid: 0 }));
    const voter = m.perNode("voter", nodes, Voter());
    /** The leader that each server follows, or the server itself if it leads; null while it is looking. */
    const leader = m.perNode<Node, Node | null>("leader", nodes, null);
    const net = m.network<Notification>("network", nodes, { kind: "fifo" });
    const givenUp = m.history("givenUp", Set<GivenUp>(), (all, one: GivenUp) => all.add(one));
    const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
    m.initial((s) =>
      nodes.reduce(
        (states, i) =>
          states.flatMap((state) =>
            upTo(p.epochs).flatMap((epoch) =>
              upTo(p.zxids).map((zxid) => state.set(own, i, value({ leader: i, epoch, zxid }))),
            ),
          ),
        [s],
      ),
    );

    const isQuorum = (count: number): boolean => count >= nodes.majority;

    /** "totalOrderPredicate" before the fix: with equal zxids the greater id wins, regardless of the epochs. */
    const withoutEpochs: Order = (one, other) =>
      isBetter(one, other) || (one.zxid === other.zxid && one.leader > other.leader);
    const order = p.comparesEpochs ? isBetter : withoutEpochs;

    const notify = (s: State, i: Node, j: Node): State =>
      s.send(net, notification(i, j, s.get(voter, i), s.get(leader, i)));

    /** Sets server i's vote, and broadcasts it. */
    const cast = (s: State, i: Node, me: Voter): State => {
      const { vote: old, round } = s.get(voter, i);
      const next = s.set(voter, i, me);
      const noted = old === null ? next : next.record(givenUp, value({ by: i, round, vote: old }));
      return nodes.others(i).reduce((all, j) => notify(all, i, j), noted);
    };

    const found = (s: State, i: Node, elected: Node): State =>
      s.update(voter, i, ({ round }) => decided(round)).set(leader, i, elected);

    m.action("Begin", { i: nodes }, (s, { i }) => {
      const me = s.get(voter, i);
      return me.round === 0 && cast(s, i, voting(me, s.get(own, i)));
    });

    m.receive("Hear", net, (s, message) => {
      const { from: j, to: i } = message;
      const me = s.get(voter, i);
      // A server reads no messages before it has begun its election.
      if (me.round === 0) return;
      if (s.get(leader, i) !== null) return message.type === "VOTE" ? notify(s, i, j) : s;
      if (message.type === "FOUND") {
        const next = s.set(voter, i, onFOUND(me, message));
        return isFollowed(next.get(voter, i), i, message.leader, isQuorum)
          ? found(next, i, message.leader)
          : next;
      }
      const next = onVOTE(me, s.get(own, i), message, order);
      return is(next.vote, me.vote) ? s.set(voter, i, next) : cast(s, i, next);
    });

    // "finalizeWait": server i has a quorum and has received no better vote for a while, so it decides.
    m.action("Decide", { i: nodes }, (s, { i }) => {
      const me = s.get(voter, i);
      if (me.vote === null || !isElected(me, me.vote.leader, isQuorum)) return;
      return nodes.others(i).every((j) => s.channel(net, j, i).isEmpty()) && found(s, i, me.vote.leader);
    });

    m.final(
      "Found",
      (s) =>
        nodes.some((i) => s.get(leader, i) === i && isQuorum(nodes.count((j) => s.get(leader, j) === i))) &&
        nodes.every((i) => s.get(leader, i) !== null),
    );

    m.invariant(
      "NoWayBack",
      { i: nodes },
      (s, { i }) => {
        const { round, vote } = s.get(voter, i);
        return vote === null || !s.get(givenUp).has(value({ by: i, round, vote }));
      },
      { meaning: "in one election round, a server that changes its vote never changes it back" },
    );

    m.simplifies({
      "one election": "The servers hold one election.",
      "no resends": "No notification is sent again after a timeout.",
      "no observers": "Every server votes.",
    });
  },
});

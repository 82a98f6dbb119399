/**
 * ZooKeeper: fast leader election.
 *
 * Source: org.apache.zookeeper.server.quorum.FastLeaderElection. What a server makes of what it hears is in zab/fast-election.ts.
 * Here it has found its leader when a quorum has its vote and nothing else is under way to it.
 *
 * Network: connections without loss, in order. Servers may come from any of some epochs and last transactions. Left out:
 * notifications that are repeated because nothing came, and observers.
 *
 * One election: what comes after it, and a server that looks again because its leader has no quorum, is in zab.ts with
 * `election: "fast"`. Of more than three servers some could follow a leader without a quorum, and all would have to look again.
 * Two servers may find themselves leaders at a time, of whom one has a quorum. That there is an end, with such a leader, is
 * what is checked: any other is a deadlock.
 *
 * Ids have an order, as they decide between equal votes: no symmetry. States (generated, distinct, depth in steps):
 *   default                       11,964     4,175  18    epochs=2 zxids=2                 765,696   267,200  18
 *   epochs=3 zxids=3           8,721,756 3,043,575  18    the largest there is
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

/** What a server gave up for something better. */
type GivenUp = Value<{ readonly by: Node; readonly round: number; readonly vote: Vote }>;

export default defineSpec({
  name: "zookeeper-election",
  summary: "ZooKeeper's fast leader election",
  source: "apache/zookeeper, org.apache.zookeeper.server.quorum.FastLeaderElection; ZOOKEEPER-1419",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 3, meaning: "servers of the ensemble" }),
    epochs: integer({ default: 1, min: 1, max: 3, meaning: "epochs from which servers come" }),
    zxids: integer({ default: 1, min: 1, max: 3, meaning: "last transactions with which they come" }),
    comparesEpochs: flag({
      default: true,
      meaning: "let the server id decide between votes of one epoch alone (the repair of ZOOKEEPER-1419)",
    }),
  },
  model(m, p) {
    const nodes: IdSet<Node> = m.orderedIds("node", p.nodes);
    /** The vote of a server for itself. */
    const own = m.perNode("own", nodes, (leader: Node): Vote => value({ leader, epoch: 0, zxid: 0 }));
    const voter = m.perNode("voter", nodes, Voter());
    /** Whom a server follows, or itself if it leads; null while it looks for a leader. */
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

    /** "totalOrderPredicate" before the repair: the greater id is better, whatever the epochs. */
    const withoutEpochs: Order = (one, other) =>
      isBetter(one, other) || (one.zxid === other.zxid && one.leader > other.leader);
    const order = p.comparesEpochs ? isBetter : withoutEpochs;

    const tell = (s: State, i: Node, j: Node): State =>
      s.send(net, notification(i, j, s.get(voter, i), s.get(leader, i)));

    /** Server i votes, and tells all. */
    const cast = (s: State, i: Node, me: Voter): State => {
      const { vote: old, round } = s.get(voter, i);
      const next = s.set(voter, i, me);
      const noted = old === null ? next : next.record(givenUp, value({ by: i, round, vote: old }));
      return nodes.others(i).reduce((all, j) => tell(all, i, j), noted);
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
      // One that has not begun reads its messages when it has.
      if (me.round === 0) return;
      if (s.get(leader, i) !== null) return message.type === "VOTE" ? tell(s, i, j) : s;
      if (message.type === "FOUND") {
        const next = s.set(voter, i, onFOUND(me, message));
        return isFollowed(next.get(voter, i), i, message.leader, isQuorum)
          ? found(next, i, message.leader)
          : next;
      }
      const next = onVOTE(me, s.get(own, i), message, order);
      return is(next.vote, me.vote) ? s.set(voter, i, next) : cast(s, i, next);
    });

    // "finalizeWait": nothing better came for a while.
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
      { meaning: "no server returns to a vote that it gave up for a better one" },
    );
  },
});

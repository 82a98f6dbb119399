/**
 * Zab: connections between leaders and followers. Messages arrive in order as long as a connection lasts; when it is lost,
 * all that is under way on it is, and both ends learn it.
 *
 * `atomic`: in the same step, as in apache/zookeeper's specification. `lazy`: each end for itself, one day. Until then a leader
 * counts on followers that have left it, and a server may follow one leader while another still thinks that it has it.
 */
import type { Budget, IdSet, Model, Network, PerNode, State } from "dscheck";
import { isSupported, type Rules, without } from "./protocol.ts";
import type { Message, Node, ServerRecord } from "./server.ts";

export interface Ensemble {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Message>;
  readonly rules: Rules;
  /** A server looks for a leader again. */
  readonly lookAgain: (s: State, j: Node) => State;
}

export interface Connections {
  /** Whether follower j may connect to leader i. */
  readonly isFree: (s: State, i: Node, j: Node) => boolean;
  readonly connect: (s: State, i: Node, j: Node) => State;
  /** Whether what is said on a connection can arrive. */
  readonly carries: (s: State, message: Message) => boolean;
  /** Follower j leaves its leader, which gives up if it has no quorum any more and knows that. */
  readonly leave: (s: State, j: Node) => State;
  /** Leader i gives up. */
  readonly resign: (s: State, i: Node) => State;
}

export function atomicConnections(m: Model, ensemble: Ensemble, disconnects: Budget): Connections {
  const { nodes, server, net, rules, lookAgain } = ensemble;

  const resign = (s: State, i: Node): State => {
    const { followers } = s.get(server, i);
    return nodes
      .filter((j) => followers.has(j))
      .reduce((next, j) => lookAgain(next, j).disconnect(net, i, j), lookAgain(s, i));
  };

  const leave = (s: State, j: Node): State => {
    const { leader: i } = s.get(server, j);
    if (i === null) return lookAgain(s, j);
    const me = without(s.get(server, i), j);
    return isSupported(me, rules) ? lookAgain(s.set(server, i, me), j).disconnect(net, i, j) : resign(s, i);
  };

  if (disconnects.limit > 0)
    m.action(
      "Disconnect",
      { i: nodes, j: nodes },
      (s, { i, j }) => s.get(server, j).leader === i && leave(s.spend(disconnects), j),
      { fault: "disconnect" },
    );

  return {
    isFree: (s, i, j) => !s.get(server, i).followers.has(j),
    connect: (s) => s,
    carries: () => true,
    leave,
    resign,
  };
}

export function lazyConnections(m: Model, ensemble: Ensemble, disconnects: Budget): Connections {
  const { nodes, server, net, rules, lookAgain } = ensemble;
  /** Whether the connection of the first to the second, as the first still sees it, is lost. */
  const isLost = m.perPair("isLost", [nodes, nodes], false);

  /** The first ends its connection to the second, who will notice. */
  const end = (s: State, one: Node, other: Node): State =>
    s.get(isLost, one, other)
      ? s.set(isLost, one, other, false)
      : s.set(isLost, other, one, true).disconnect(net, one, other);

  const leave = (s: State, j: Node): State => {
    const { leader } = s.get(server, j);
    const next = lookAgain(s, j);
    return leader === null ? next : end(next, j, leader);
  };

  const resign = (s: State, i: Node): State => {
    const { followers } = s.get(server, i);
    return nodes.filter((j) => followers.has(j)).reduce((next, j) => end(next, i, j), lookAgain(s, i));
  };

  if (disconnects.limit > 0)
    m.action(
      "Disconnect",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        if (!s.get(server, i).followers.has(j) || s.get(isLost, i, j)) return;
        return s.spend(disconnects).set(isLost, i, j, true).set(isLost, j, i, true).disconnect(net, i, j);
      },
      { fault: "disconnect" },
    );

  m.action("FollowerNotices", { j: nodes }, (s, { j }) => {
    const { leader } = s.get(server, j);
    return leader !== null && s.get(isLost, j, leader) && leave(s, j);
  });

  m.action("LeaderNotices", { i: nodes, j: nodes }, (s, { i, j }) => {
    if (!s.get(server, i).followers.has(j) || !s.get(isLost, i, j)) return;
    const me = without(s.get(server, i), j);
    const next = s.set(isLost, i, j, false).set(server, i, me);
    return isSupported(me, rules) ? next : resign(next, i);
  });

  return {
    // A new connection takes the place of one that the leader has not noticed to be lost.
    isFree: (s, i, j) => !s.get(server, i).followers.has(j) || s.get(isLost, i, j),
    connect: (s, i, j) => s.set(isLost, i, j, false),
    carries: (s, { from, to }) => !s.get(isLost, from, to),
    leave,
    resign,
  };
}

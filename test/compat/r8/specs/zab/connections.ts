/**
 * Zab: connections between leaders and followers. Messages arrive in order while a connection lasts. A lost connection
 * drops all its messages in flight, and both ends notice the loss.
 *
 * atomic  Both ends notice in the step of the loss, as in apache/zookeeper's specification.
 * lazy    Each end notices in a later step of its own. Until then a leader counts followers that have left, and a
 *         server may follow a new leader while the old leader still counts it.
 */
import type { Budget, IdSet, Model, Network, PerNode, State } from "dscheck";
import { isSupported, type Rules, without } from "./protocol.ts";
import type { Message, Node, ServerRecord } from "./server.ts";

export interface Ensemble {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Message>;
  readonly rules: Rules;
  /** Makes server j look for a leader again. */
  readonly lookAgain: (s: State, j: Node) => State;
}

export interface Connections {
  /** Returns whether follower j may connect to leader i. */
  readonly isFree: (s: State, i: Node, j: Node) => boolean;
  readonly connect: (s: State, i: Node, j: Node) => State;
  /** Returns whether a message that is sent now can arrive, that is, whether its connection is intact. */
  readonly carries: (s: State, message: Message) => boolean;
  /** Makes follower j leave its leader. If the leader notices and has no quorum left, the leader resigns. */
  readonly leave: (s: State, j: Node) => State;
  /** Makes leader i resign and close its connections. */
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
    return isSupported(me, rules, i)
      ? lookAgain(s.set(server, i, me), j).disconnect(net, i, j)
      : resign(s, i);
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
  /** True for (a, b) if their connection is lost and server a has not noticed yet. */
  const isLost = m.perPair("isLost", [nodes, nodes], false);

  /** Makes server `one` close its connection to `other`. Server `other` notices in a later step. */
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

  m.action(
    "LeaderNotices",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (!s.get(server, i).followers.has(j) || !s.get(isLost, i, j)) return;
      const me = without(s.get(server, i), j);
      const next = s.set(isLost, i, j, false).set(server, i, me);
      return isSupported(me, rules, i) ? next : resign(next, i);
    },
    { by: "i" },
  );

  return {
    // A new connection replaces a lost one, even if the leader has not noticed the loss yet.
    isFree: (s, i, j) => !s.get(server, i).followers.has(j) || s.get(isLost, i, j),
    connect: (s, i, j) => s.set(isLost, i, j, false),
    carries: (s, { from, to }) => !s.get(isLost, from, to),
    leave,
    resign,
  };
}

/**
 * Zab: repeated leader elections by votes, with the rules of fast-election.ts.
 *
 * Servers receive every vote, in order. ZooKeeper resends votes after a timeout. The model has two rules instead:
 * - A server that starts looking receives the votes of all looking servers.
 * - A server that finds a leader notifies all looking servers.
 *
 * A server votes as soon as it starts looking. Voting in a later step would be no different from a slow message. If a
 * server finds a leader that is not currently leading, the server keeps looking, because connecting would fail.
 *
 * The model assumes that timeouts are long enough, so no server gives up on a leader while an election is in progress.
 * Without this assumption, servers could start new rounds forever. A timeout that fires too early is modelled as a lost
 * connection, and a budget limits those.
 */
import { type IdSet, type Model, type PerNode, type State, value } from "dscheck";
import { is } from "immutable";
import type { Election } from "./election-interface.ts";
import {
  decided,
  isBetter,
  isElected,
  isFollowed,
  type Notification,
  notification,
  onFOUND,
  onVOTE,
  type Vote,
  Voter,
  voting,
} from "./fast-election.ts";
import type { QuorumTest } from "./protocol.ts";
import { isNews, isOn, type Reductions, type Unreduced } from "./reductions.ts";
import { lastZxid, type Node, type ServerRecord } from "./server.ts";

/** Delivers notifications, with or without the reduction `notifications`. */
interface Post {
  /** Sends server i's vote, or the leader that it has found, to server j. */
  readonly notify: (s: State, i: Node, j: Node) => State;
  /** Called after server j's election state has changed. May drop the notifications that j no longer needs. */
  readonly settle: (s: State, j: Node) => State;
}

/** A quorum rule that depends on the deciding server. */
export interface QuorumOfServer {
  readonly testOf: (me: ServerRecord) => QuorumTest;
}

export function votes(
  m: Model,
  nodes: IdSet<Node>,
  server: PerNode<Node, ServerRecord>,
  quorum: QuorumTest | QuorumOfServer,
  reductions: Reductions | Unreduced,
): Election {
  const voter = m.perNode("voter", nodes, Voter());
  const net = m.network<Notification>("notifications", nodes, { kind: "fifo" });

  const isLooking = (s: State, i: Node): boolean => s.get(server, i).role === "looking";

  const newsOf = (s: State, i: Node, j: Node): Notification => {
    const { role, leader } = s.get(server, i);
    return notification(i, j, s.get(voter, i), role === "leading" ? i : leader);
  };

  const everything: Post = {
    notify: (s, i, j) => s.send(net, newsOf(s, i, j)),
    settle: (s) => s,
  };

  /**
   * For the reduction `notifications`: empties the channel from i to j, then sends i's notification if j needs it.
   */
  const say = (s: State, i: Node, j: Node): State => {
    const message = newsOf(s, i, j);
    const next = s.clear(net, i, j);
    return isLooking(s, j) && isNews(s.get(voter, j), message) ? next.send(net, message) : next;
  };
  const news: Post = {
    notify: (s, i, j) => (isLooking(s, j) ? say(s, i, j) : say(s, j, i)),
    settle: (s, j) =>
      nodes.others(j).reduce((next, i) => {
        const message = s.channel(net, i, j).first();
        const isOpen = message !== undefined && isLooking(s, j) && isNews(s.get(voter, j), message);
        return isOpen ? next : next.clear(net, i, j);
      }, s),
  };
  const { notify, settle } = isOn(reductions, "notifications") ? news : everything;

  const own = (s: State, leader: Node): Vote => {
    const { currentEpoch, history } = s.get(server, leader);
    return value({ leader, epoch: currentEpoch, zxid: lastZxid(history) });
  };

  const notifyAll = (s: State, i: Node): State => nodes.others(i).reduce((next, j) => notify(next, i, j), s);

  /** Sets server i's vote, and broadcasts it. */
  const cast = (s: State, i: Node, me: Voter): State => notifyAll(settle(s.set(voter, i, me), i), i);

  const lookers = (s: State, j: Node) => nodes.others(j).filter((i) => isLooking(s, i));

  const begin = (s: State, j: Node): State => {
    const me = voting(s.get(voter, j), own(s, j));
    return lookers(s, j).reduce((next, i) => notify(next, i, j), notifyAll(s.set(voter, j, me), j));
  };

  m.initial((s) =>
    nodes.reduce(
      notifyAll,
      nodes.reduce((next, i) => next.set(voter, i, voting(Voter(), own(s, i))), s),
    ),
  );

  m.receive("Hear", net, (s, message) => {
    const { from: j, to: i } = message;
    if (!isLooking(s, i)) return message.type === "VOTE" ? notify(s, i, j) : s;
    const me = s.get(voter, i);
    if (message.type === "FOUND") return s.set(voter, i, onFOUND(me, message));
    const next = onVOTE(me, own(s, i), message, isBetter);
    return next.round === me.round && is(next.vote, me.vote) ? s.set(voter, i, next) : cast(s, i, next);
  });

  /** Returns whether server j knows that leader i was elected. */
  const hasFound = (s: State, i: Node, j: Node): boolean => {
    const me = s.get(voter, j);
    const isQuorum = typeof quorum === "function" ? quorum : quorum.testOf(s.get(server, j));
    return isElected(me, i, isQuorum, j) || isFollowed(me, j, i, isQuorum);
  };

  /** Returns whether server j has a notification in flight to it, or is ready to lead or to follow a leader. */
  const isBusy = (s: State, j: Node): boolean =>
    nodes.others(j).some((i) => !s.channel(net, i, j).isEmpty()) ||
    (isLooking(s, j) &&
      nodes.some((i) => (i === j || s.get(server, i).role === "leading") && hasFound(s, i, j)));

  return {
    begin,
    forget: (s, j) => {
      const apart = nodes.others(j).reduce((next, i) => next.disconnect(net, i, j), s);
      return begin(apart.set(voter, j, Voter()), j);
    },
    end: (s, i, j) => {
      const me = decided(s.get(voter, i).round);
      return lookers(s, j).reduce((next, k) => notify(next, j, k), settle(s.set(voter, j, me), j));
    },
    mayLead: (s, i) => hasFound(s, i, i),
    mayFollow: hasFound,
    isAwaited: (s) => nodes.some((j) => isBusy(s, j)),
  };
}

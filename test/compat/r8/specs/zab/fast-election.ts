/**
 * ZooKeeper's fast leader election: how one server handles notifications. zookeeper-election.ts checks a single
 * election in isolation, and votes.ts uses these functions for every election in Zab.
 *
 * Source: org.apache.zookeeper.server.quorum.FastLeaderElection (lookForLeader, totalOrderPredicate, checkLeader). A
 * server that looks for a leader first votes for itself, and broadcasts its vote. If it receives a better vote, it
 * adopts and broadcasts that vote. It has found its leader once a quorum shares its vote. A server that has found a
 * leader reports that leader to the servers that are still looking.
 *
 * In this model, two votes agree if they name the same server. ZooKeeper is stricter for the votes of looking servers:
 * it also compares the last zxid in the two votes. Within a round, two votes for one server have different zxids only
 * if that server has restarted.
 */
import { type Value, value } from "dscheck";
import { Map, Record, type RecordOf, Set } from "immutable";
import type { QuorumTest } from "./protocol.ts";
import type { Node } from "./server.ts";

/** A vote for a server, with that server's current epoch and last zxid. */
export type Vote = Value<{ readonly leader: Node; readonly epoch: number; readonly zxid: number }>;

export interface VoterFields {
  /** ZooKeeper's "logicalclock"; 0 before the server's first election. */
  readonly round: number;
  /** The server's current vote; null while it is not looking for a leader. */
  readonly vote: Vote | null;
  /**
   * The other looking servers whose vote equals this server's vote. ZooKeeper's "recvset" also keeps differing votes.
   * The model drops them, because a server's vote only improves within a round, so they can never count again.
   */
  readonly agreeing: Set<Node>;
  /** The last notification from each server that has found a leader (ZooKeeper's "outofelection"). */
  readonly found: Map<Node, Found>;
}
export type Found = Value<{ readonly round: number; readonly leader: Node }>;
export type Voter = RecordOf<VoterFields>;
export const Voter = Record<VoterFields>({ round: 0, vote: null, agreeing: Set(), found: Map() }, "Voter");

interface Header {
  readonly from: Node;
  readonly to: Node;
  readonly round: number;
}
/** ZooKeeper's "Notification": VOTE from a server that is looking, FOUND from a server that has found its leader. */
export type Notification =
  | (Header & { readonly type: "VOTE"; readonly vote: Vote })
  | (Header & { readonly type: "FOUND"; readonly leader: Node });
export type NotificationOf<Type extends Notification["type"]> = Notification & { readonly type: Type };

/** Returns a server's notification: its vote, or the leader that it has found. */
export function notification(
  from: Node,
  to: Node,
  { round, vote }: Voter,
  leader: Node | null,
): Notification {
  return vote === null
    ? { type: "FOUND", from, to, round, leader: leader! }
    : { type: "VOTE", from, to, round, vote };
}

/** Returns whether vote `one` is better than vote `other`. */
export type Order = (one: Vote, other: Vote) => boolean;

/** ZooKeeper's "totalOrderPredicate": compares the epoch, then the zxid, then the server id. */
export const isBetter: Order = (one, other) =>
  one.epoch > other.epoch ||
  (one.epoch === other.epoch &&
    (one.zxid > other.zxid || (one.zxid === other.zxid && one.leader > other.leader)));

/** Returns the election state of a server that starts a new round and votes for itself. */
export function voting({ round }: Voter, own: Vote): Voter {
  return Voter({ round: round + 1, vote: own });
}

/**
 * Returns a looking server after it receives a vote. The caller must broadcast the server's vote if the vote or the
 * round has changed. ZooKeeper also replies to a sender in an earlier round. The model loses no notifications, so that
 * sender learns of the round without a reply.
 */
export function onVOTE(
  before: Voter,
  own: Vote,
  { from, round, vote }: NotificationOf<"VOTE">,
  order: Order,
): Voter {
  const me = before.update("found", (found) => found.delete(from));
  if (round < me.round) return me;
  const mine = round > me.round ? own : me.vote!;
  const best = order(vote, mine) ? vote : mine;
  const agreeing = best === me.vote && round === me.round ? me.agreeing : Set<Node>();
  return me.merge({
    round,
    vote: best,
    agreeing: best.leader === vote.leader ? agreeing.add(from) : agreeing.delete(from),
  });
}

/** Returns the election state of a looking server after it hears that another server has found a leader. */
export function onFOUND(me: Voter, { from, round, leader }: NotificationOf<"FOUND">): Voter {
  const found: Found = value({ round, leader });
  return me.merge({ found: me.found.set(from, found), agreeing: me.agreeing.delete(from) });
}

/** Returns whether server i and a quorum vote for `leader` in the current round. Without i, the test gets only a count. */
export function isElected(me: Voter, leader: Node, isQuorum: QuorumTest, i?: Node): boolean {
  if (me.vote?.leader !== leader) return false;
  const following = me.found.filter((one) => one.leader === leader && one.round === me.round);
  return isQuorum(me.agreeing.size + following.size + 1, i && me.agreeing.union(following.keySeq()).add(i));
}

/**
 * Returns whether server i knows of a quorum that follows `leader` ("receivedFollowingNotification", "checkLeader").
 * If `leader` is another server, i must also have heard from that server that it leads. If `leader` is i itself, i
 * counts towards the quorum as long as it votes for itself.
 */
export function isFollowed(me: Voter, i: Node, leader: Node, isQuorum: QuorumTest): boolean {
  // If i is the leader, count only the servers that chose i in this round, and not in an earlier election.
  const following = me.found.filter(
    (one) => one.leader === leader && (i !== leader || one.round === me.round),
  );
  if (i !== leader && !following.has(leader)) return false;
  const others = following.keySeq().toSet();
  const servers = i === leader && me.vote?.leader === i ? others.add(i) : others;
  return isQuorum(servers.size, servers);
}

/** Returns the election state of a server that has found its leader. Only the round is kept. */
export function decided(round: number): Voter {
  return Voter({ round });
}

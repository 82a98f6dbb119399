/**
 * ZooKeeper: fast leader election, as what one server makes of what it hears. zookeeper-election.ts has one election of it alone,
 * votes.ts all those of Zab.
 *
 * Source: org.apache.zookeeper.server.quorum.FastLeaderElection (lookForLeader, totalOrderPredicate, checkLeader). A server that
 * looks for a leader tells all its vote, which is first for itself. It takes over a better one, and tells that. When a quorum has
 * its vote, it has found its leader. Whoever has found one tells that to those who look.
 *
 * Two votes agree if they are for the same server, as in ZooKeeper between those who have found a leader; between others it
 * compares the last transactions, too, which one server has two of in a round only if it restarts.
 */
import { type Value, value } from "dscheck";
import { Map, Record, type RecordOf, Set } from "immutable";
import type { Node } from "./server.ts";

/** For a server, with the epoch that it has come to and its last transaction. */
export type Vote = Value<{ readonly leader: Node; readonly epoch: number; readonly zxid: number }>;

export interface VoterFields {
  /** "logicalclock"; 0 before the server has begun. */
  readonly round: number;
  /** Null when it does not look for a leader. */
  readonly vote: Vote | null;
  /** Who else who looks has this vote, of "recvset": a vote only becomes better in a round, so others never count again. */
  readonly agreeing: Set<Node>;
  /** What those told who have found a leader ("outofelection"). */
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
/** "Notification": of a server that looks for a leader, and of one that has found it. */
export type Notification =
  | (Header & { readonly type: "VOTE"; readonly vote: Vote })
  | (Header & { readonly type: "FOUND"; readonly leader: Node });
export type NotificationOf<Type extends Notification["type"]> = Notification & { readonly type: Type };

/** What a server says: its vote, or the leader that it has found. */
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

/** Whether the first is better. */
export type Order = (one: Vote, other: Vote) => boolean;

/** "totalOrderPredicate" */
export const isBetter: Order = (one, other) =>
  one.epoch > other.epoch ||
  (one.epoch === other.epoch &&
    (one.zxid > other.zxid || (one.zxid === other.zxid && one.leader > other.leader)));

/** A server begins to look for a leader, and votes for itself. */
export function voting({ round }: Voter, own: Vote): Voter {
  return Voter({ round: round + 1, vote: own });
}

/**
 * A server that looks for a leader hears another that does. It tells all if it votes for another then, or in a later round. To
 * who is in an earlier round, ZooKeeper answers; here no notification is lost, so that one will hear it without.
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

/** A server that looks for a leader hears another that has found one. */
export function onFOUND(me: Voter, { from, round, leader }: NotificationOf<"FOUND">): Voter {
  const found: Found = value({ round, leader });
  return me.merge({ found: me.found.set(from, found), agreeing: me.agreeing.delete(from) });
}

/** Whether a quorum votes in this round as this server does, for this leader. */
export function isElected(me: Voter, leader: Node, isQuorum: (count: number) => boolean): boolean {
  if (me.vote?.leader !== leader) return false;
  const following = me.found.count((one) => one.leader === leader && one.round === me.round);
  return isQuorum(me.agreeing.size + following + 1);
}

/**
 * Whether server i knows of a quorum that follows this leader, which says so itself ("receivedFollowingNotification",
 * "checkLeader"). Its own vote counts where it is the leader and votes for itself.
 */
export function isFollowed(me: Voter, i: Node, leader: Node, isQuorum: (count: number) => boolean): boolean {
  // Who follows i since another round follows what it was before.
  const following = me.found.filter(
    (one) => one.leader === leader && (i !== leader || one.round === me.round),
  );
  if (i !== leader) return following.has(leader) && isQuorum(following.size);
  return isQuorum(following.size + (me.vote?.leader === i ? 1 : 0));
}

/** A server has found its leader, and forgets how. */
export function decided(round: number): Voter {
  return Voter({ round });
}

/** Raft: what a leader sends to a follower (Ongaro, Ousterhout 2014, figure 2, "Rules for servers"). */
import { appendEntries, type Rules } from "./protocol.ts";
import { packaged } from "./rule-view.ts";
import { type AppendEntries, type Heartbeat, type Node, type ServerRecord, termAt } from "./server.ts";

/** Returns leader i's next message to server j and its state after the send, or null if it has nothing new for j. */
export function nextMessage(
  me: ServerRecord,
  i: Node,
  j: Node,
  entriesMax: number,
  rules: Rules,
): { readonly me: ServerRecord; readonly message: AppendEntries | Heartbeat } | null {
  const message = messageFor(me, i, j, entriesMax, rules);
  return message && { me: afterSending(me, message, rules), message };
}

/** Returns only the message of `nextMessage`. */
export function messageFor(
  me: ServerRecord,
  i: Node,
  j: Node,
  entriesMax: number,
  rules: Rules,
): AppendEntries | Heartbeat | null {
  const next = me.nextIndex.get(j)!;
  const isUnsure = me.matchIndex.get(j)! < next - 1;
  if (packaged(rules).maySend(me, j) && (next <= me.log.size || isUnsure))
    return appendEntries(me, i, j, entriesMax, rules);
  const message = heartbeat(me, i, j, rules);
  return message.leaderCommit > me.commitSent.get(j)! ? message : null;
}

/** Returns the leader's state after it has sent a message. */
export function afterSending(
  me: ServerRecord,
  message: AppendEntries | Heartbeat,
  rules: Rules,
): ServerRecord {
  const sender = message.type === "AppendEntries" ? packaged(rules).sent(me, message) : me;
  return sender.setIn(["commitSent", message.to], message.leaderCommit);
}

/**
 * Returns leader i's empty AppendEntries, which refers only to entries that server j is known to have. `rules` gives the
 * commit index.
 */
export function heartbeat<Me extends ServerRecord>(
  me: Me,
  i: Node,
  j: Node,
  rules: Pick<Rules<Me>, "commitFor">,
): Heartbeat {
  const match = me.matchIndex.get(j)!;
  const leaderCommit = packaged(rules).commitFor(me, match);
  const prevIndex = Math.min(match, leaderCommit);
  const prevTerm = termAt(me.log, prevIndex)!;
  return { type: "Heartbeat", from: i, to: j, term: me.currentTerm, prevIndex, prevTerm, leaderCommit };
}

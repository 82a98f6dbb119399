/** Raft: the parts of steps that several actions share. cluster-interface.ts describes those that features use. */
import { type State, value } from "dscheck";
import { candidate, committable, isElected, leader, refusal, requestVotes } from "../protocol.ts";
import { afterSending, messageFor } from "../sending.ts";
import {
  type AppendEntries,
  type Heartbeat,
  type Message,
  type Node,
  type ServerRecord,
  withTerm,
} from "../server.ts";
import type { Context } from "./context.ts";

/** Stores server i's new state, with the consequences that belong to the same step. */
export function become(c: Context, s: State, i: Node, changed: ServerRecord, cause?: Message): State {
  const { server, rules, features, settled, isStepwise } = c;
  const me = features.length === 0 ? changed : settled(s.get(server, i), changed, cause);
  if (me.role === "candidate" && !isStepwise && isElected(me, rules)) return elect(c, s, i, me);
  return me.role === "leader" ? lead(c, s, i, me) : s.set(server, i, me).sync(server, i);
}

/** Makes candidate i the leader. */
export function elect(c: Context, s: State, i: Node, me: ServerRecord): State {
  const { rules, histories, settled } = c;
  const recorded = histories === null ? s : s.record(histories.wins, me.currentTerm);
  return lead(c, recorded, i, settled(me, rules.elected(leader(me, i, rules))));
}

/** Stores leader i's new state. The leader also commits and sends, unless those are steps of their own. */
export function lead(c: Context, s: State, i: Node, me: ServerRecord): State {
  const { server, rules, options, isStepwise, sendsAtOnce } = c;
  const next = isStepwise
    ? s.set(server, i, me).sync(server, i)
    : commit(c, s, i, me, committable(me, i, rules));
  const sent = sendsAtOnce ? sendToAll(c, next, i) : next;
  const { led } = options;
  return led === undefined ? sent : sent.update(server, i, (after) => led(after, i));
}

/** Advances leader i's commit index, and records the newly committed entries. */
export function commit(c: Context, s: State, i: Node, me: ServerRecord, commitIndex: number): State {
  const { server, histories, settled, committed } = c;
  let next = s.set(server, i, settled(me, me.set("commitIndex", commitIndex))).sync(server, i);
  for (let index = me.commitIndex + 1; index <= commitIndex; index++) {
    const entry = me.log.get(index - 1)!;
    next = committed(next, index, entry, next.get(server, i));
    if (histories !== null)
      next = next.record(histories.committed, value({ index, entry, by: me.currentTerm }));
  }
  return next;
}

/** Makes server i a candidate, and sends its vote requests. */
export function campaign(c: Context, s: State, i: Node, cause?: Message): State {
  const { server, net, rules, settled, marked } = c;
  const next = candidate(s.get(server, i), i);
  const sender = settled(s.get(server, i), next, cause);
  const asks = requestVotes(next, i, rules).map((request) => marked(sender, request, cause));
  return become(c, s.send(net, asks), i, next, cause);
}

/** Like `campaign`, but spends one election of the budget. */
export function stand(c: Context, s: State, i: Node, cause?: Message): State {
  return campaign(c, s.spend(c.elections), i, cause);
}

/**
 * Rejects a message from a leader of an earlier term. Heartbeats are unbounded, so the rejection is not sent again
 * while an identical one is in flight.
 */
export function refuse(c: Context, s: State, me: ServerRecord, message: Message): State {
  const { net, grounds, marked, sendsHeartbeats } = c;
  if (grounds.reduces("refusals")) return s;
  const answer = marked(me, refusal(me, message), message);
  return sendsHeartbeats ? s.sendIfNew(net, answer) : s.send(net, answer);
}

/** Checks the term of a leader's message, and passes the receiver to `handle` as that leader's follower. */
export function fromLeader(
  c: Context,
  s: State,
  message: Message,
  handle: (me: ServerRecord) => State,
): State {
  const { server, rules } = c;
  const before = s.get(server, message.to);
  if (!rules.takes(before, message)) return s;
  const me = withTerm(before, message.term);
  return rules.isOutdated(me, message.term) ? refuse(c, s, me, message) : handle(rules.recognizing(me));
}

function nextFor({ options, rules }: Context, me: ServerRecord, i: Node, j: Node) {
  const { entriesMax = 1, heartbeats = true } = options;
  const message = messageFor(me, i, j, entriesMax, rules);
  return message?.type === "Heartbeat" && !heartbeats ? null : message;
}

/** Sends leader i's next message to server j. Returns null if there is none. */
export function sendNext(c: Context, s: State, i: Node, j: Node): State | null {
  const { server, net, rules, marked } = c;
  const me = s.get(server, i);
  const message = nextFor(c, me, i, j);
  if (message === null) return null;
  const after = afterSending(me, message, rules);
  return s.set(server, i, after).sync(server, i).send(net, marked(after, message));
}

/** Sends each follower its next message. One step suffices, since the messages do not depend on each other. */
function sendToAll(c: Context, s: State, i: Node): State {
  const { server, net, rules, marked } = c;
  const me = s.get(server, i);
  if (me.role !== "leader") return s;
  const others = rules.others(me, i);
  const all = others.toMap((j) => nextFor(c, me, i, j));
  const receivers = others.filter((j) => all.get(j) !== null);
  if (receivers.size === 0) return s;
  // The audit repeats a loop over servers in every order. So a large cluster avoids the loop if the result is the same.
  const after =
    others.size > 2 && receivers.every((j) => onlyNotesSend(c, me, all.get(j)!))
      ? me.merge({
          awaiting: me.awaiting.union(receivers.filter((j) => all.get(j)!.type === "AppendEntries").toSet()),
          commitSent: me.commitSent.map((before, j) => all.get(j)?.leaderCommit ?? before),
        })
      : receivers.reduce((sender, j) => afterSending(sender, all.get(j)!, rules), me);
  return s.set(server, i, after).send(
    net,
    receivers.map((j) => marked(after, all.get(j)!)),
  );
}

/** Returns whether a send changes only the receiver's entries in `awaiting` and `commitSent`, as the paper's rules do. */
function onlyNotesSend({ rules }: Context, me: ServerRecord, message: AppendEntries | Heartbeat): boolean {
  const noted = me.merge({
    awaiting: message.type === "AppendEntries" ? me.awaiting.add(message.to) : me.awaiting,
    commitSent: me.commitSent.set(message.to, message.leaderCommit),
  });
  return afterSending(me, message, rules).equals(noted);
}

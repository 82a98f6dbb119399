/**
 * Pipelining (Ongaro's dissertation, section 10.2.2): a leader advances nextIndex when it sends, and does not wait for
 * responses.
 *
 * The leader streams entries to a follower once it knows where their logs match. After a rejection or a retry it probes
 * with one message at a time, until the follower acknowledges a new entry. A rejection carries the rejected prevIndex,
 * so that the leader can recognize stale rejections.
 */
import { Set } from "immutable";
import { decide } from "../../variant/with-server.ts";
import { allReductions, feature, type ServerWith } from "../feature.ts";
import type { Node } from "../server.ts";

/** Switch this module on with `pipelining=true`. */
export interface Pipelining {
  readonly fields: {
    /** Used by leaders only: the followers that get entries without a wait for their responses. */
    readonly streaming: Set<Node>;
  };
  readonly marks: {
    /** In an AppendEntriesResponse: the request's `prevIndex` if the logs did not match, or else null. */
    readonly rejectedIndex: number | null;
  };
  readonly rules: {
    /** Returns nextIndex after an acknowledgement, given the old `nextIndex` and the new `matchIndex`. */
    readonly nextAfterSuccess: (nextIndex: number, matchIndex: number) => number;
  };
}
type Me = ServerWith<Pipelining>;

const probing = (me: Me, j: Node): Me =>
  me.streaming.has(j)
    ? me.set("streaming", me.streaming.delete(j)).setIn(["nextIndex", j], me.matchIndex.get(j)! + 1)
    : me;

export const pipelining = feature<Pipelining>({
  name: "pipelining",
  simplifies: {
    "no pipelining": false,
  },
  fields: { streaming: Set() },
  ownRules: () => ({ nextAfterSuccess: (nextIndex, matchIndex) => Math.max(nextIndex, matchIndex + 1) }),
  rules: ({ elected, maySend, sent, retrying }) => ({
    // An empty log is a prefix of every log, so a leader without entries can stream at once.
    elected: (me) => elected(me.log.isEmpty() ? me.set("streaming", me.nextIndex.keySeq().toSet()) : me),
    maySend: (me, j) => (me.streaming.has(j) ? me.nextIndex.get(j)! <= me.log.size : maySend(me, j)),
    sent: (me, message) => {
      const { to, prevIndex, entries } = message;
      return sent(
        me.streaming.has(to) ? me.setIn(["nextIndex", to], prevIndex + entries.size + 1) : me,
        message,
      );
    },
    retrying: (me, j) => probing(retrying(me, j), j),
  }),
  marks: (_, message, cause) => {
    if (message.type !== "AppendEntriesResponse") return {};
    const isRejection = !message.success && message.matchIndex !== null && cause?.type === "AppendEntries";
    return { rejectedIndex: isRejection ? cause.prevIndex : null };
  },
  settles: (me, { before, cause, rules }) => {
    if (me.role !== "leader") return me.set("streaming", Set());
    if (cause?.type !== "AppendEntriesResponse") return me;
    const { from: j, rejectedIndex = null } = cause;
    const [next, match] = [before.nextIndex.get(j)!, me.matchIndex.get(j)!];
    const unmoved = me.merge({ nextIndex: before.nextIndex, awaiting: before.awaiting });
    if (rejectedIndex !== null) {
      const isStale = me.streaming.has(j) ? rejectedIndex <= match : rejectedIndex !== next - 1;
      return isStale ? unmoved : probing(me, j);
    }
    if (match === before.matchIndex.get(j)) return unmoved;
    const nextIndex = decide(rules, "nextAfterSuccess", me, next, match);
    return me.setIn(["nextIndex", j], nextIndex).merge({
      streaming: me.streaming.add(j),
      awaiting: nextIndex > match + 1 ? me.awaiting.add(j) : me.awaiting,
    });
  },
  // The reduction `sending` is off, because the number of messages in flight depends on when the leader sends.
  keeps: { ...allReductions(), sending: false },
});

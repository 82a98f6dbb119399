/**
 * ReadIndex (Ongaro's dissertation, section 6.4): a leader saves its commit index, confirms its leadership with a
 * quorum, and answers the read. The protocol allows the state at the saved index or any later state. The model answers
 * with the oldest of these states.
 *
 * `Confirm` is a heartbeat that carries the number of a read. Each read has its own round of heartbeats.
 */
import { changed, type Unordered, type Value, value } from "dscheck";
import { Map, Set } from "immutable";
import { type AnyFeature, type AnyServer, allReductions, feature, type ServerWith } from "../feature.ts";
import { type Header, type Node, withTerm } from "../server.ts";
import type { Readers, ReadRules } from "./reads.ts";

export interface AboutRead<Type> extends Header {
  readonly type: Type;
  /** The number of the read, from 1. */
  readonly read: number;
}

/** A read that waits for confirmation. */
type Pending = Value<{
  /** The leader's commit index when it got the read. */
  readonly index: number;
  /** The server that the client asked. */
  readonly origin: Node;
  /** The servers that have confirmed the read, the leader included. */
  readonly acks: Set<Node>;
}>;

/** Switch this module on with `readIndex=true`. The type includes the rules of `Reads`. */
export interface ReadIndex {
  readonly fields: {
    /** Used by leaders only: the unanswered reads, by their numbers. */
    readonly pendingReads: Map<number, Pending>;
  };
  readonly messages: {
    /** A leader asks a server to confirm its leadership for a read. */
    readonly Confirm: AboutRead<"Confirm">;
    /** A server confirms the leadership. */
    readonly ConfirmResponse: AboutRead<"ConfirmResponse">;
    /** With `followerReads`: a server asks the leader for a read index. */
    readonly ReadIndexRequest: AboutRead<"ReadIndexRequest">;
    /** With `followerReads`: the leader sends the confirmed read index. */
    readonly ReadIndexResponse: AboutRead<"ReadIndexResponse"> & {
      /** The index up to which the receiver must apply its log before it answers the read. */
      readonly index: number;
    };
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> extends ReadRules<Me> {
  /**
   * Returns the servers to which leader `me` sends the `Confirm` of a read: by default, those that get its entries. The
   * module always defines this rule, although its type is optional.
   */
  readonly askedToConfirm?: (me: Me) => Unordered<Node>;
  /** Returns whether the servers in `acks`, the leader among them, are enough to confirm a read. */
  readonly isConfirmed: (me: Me, acks: Set<Node>) => boolean;
}

/**
 * Returns the leader with a new pending read, and the heartbeats that it sends to `others` to confirm the read. `origin`
 * is the server that the client asked.
 */
export function confirming<Me extends AnyServer>(
  me: Me,
  read: number,
  origin: Node,
  others: Unordered<Node>,
) {
  const pending: Pending = value({ index: me.commitIndex, origin, acks: Set([me.id]) });
  return {
    me: me.setIn(["pendingReads", read], pending),
    round: others.map(
      (to): AboutRead<"Confirm"> => ({ type: "Confirm", from: me.id, to, term: me.currentTerm, read }),
    ),
  };
}

export const readIndex = (readers: Readers): AnyFeature =>
  feature<ReadIndex>({
    name: "ReadIndex",
    simplifies: {
      "oldest state": "A read returns the state at its read index, and never a later one.",
      "one round a read": "Each read has its own round of heartbeats.",
    },
    fields: { pendingReads: Map() },
    ownRules: (rules) => ({
      askedToConfirm: (me) => rules.others(me, me.id),
      isConfirmed: (me, acks) => rules.isQuorum(me, (j) => acks.has(j)),
    }),
    settles: (me) => (me.role === "leader" ? me : me.set("pendingReads", Map())),
    ignores: (me, { type, term }, isSilent) =>
      term < me.currentTerm && (type === "ConfirmResponse" || (type === "Confirm" && isSilent)),
    // The reductions stay sound, because reads use their own heartbeat message, `Confirm`, which is never omitted.
    keeps: allReductions(),
    declare(m, { nodes, server, net, rules, become, say, marked, fromLeader }) {
      // Leader i gets a read from a client. A real leader queues the read if it may not serve reads yet. In the model,
      // the client starts the read later instead. This hides no stale read: a read that starts later must see at least
      // the same writes, so it is checked at least as strictly.
      m.action("Read", { i: nodes }, (s, { i }) => {
        const before = s.get(server, i);
        if (before.role !== "leader" || !rules.mayRead(before)) return;
        const [next, read] = readers.begin(s);
        const { me, round } = confirming(before, read, i, rules.askedToConfirm!(before));
        return say(next, i, me, round);
      });

      m.receive("HandleConfirm", net, "Confirm", (s, request) =>
        fromLeader(s, request, (me) => {
          const { from, to: i, read } = request;
          return say(
            s,
            i,
            me,
            { type: "ConfirmResponse", from: i, to: from, term: me.currentTerm, read },
            request,
          );
        }),
      );

      m.receive("HandleConfirmResponse", net, "ConfirmResponse", (s, response) => {
        const { from, to: i, term, read } = response;
        const me = s.get(server, i);
        if (term < me.currentTerm || !rules.takes(me, response)) return s;
        if (term > me.currentTerm) return become(s, i, withTerm(me, term), response);
        const pending = me.pendingReads.get(read);
        if (pending === undefined) return s;
        return become(
          s,
          i,
          me.setIn(["pendingReads", read], changed(pending, { acks: pending.acks.add(from) })),
          response,
        );
      });

      // Leader i answers a confirmed read: it replies to the client, or sends the read index to the follower that
      // asked.
      m.action(
        "AnswerRead",
        { i: nodes },
        { read: (s, { i }) => s.get(server, i).pendingReads.keySeq().toSet() },
        (s, { i, read }) => {
          const me = s.get(server, i);
          const { index, origin, acks } = me.pendingReads.get(read)!;
          if (!rules.isConfirmed(me, acks)) return;
          const next = become(s, i, me.deleteIn(["pendingReads", read]));
          if (origin === i) return readers.answer(next, read, index);
          return next.send(
            net,
            marked(me, {
              type: "ReadIndexResponse",
              from: i,
              to: origin,
              term: me.currentTerm,
              read,
              index,
            }),
          );
        },
      );
    },
  });

/**
 * Follower reads (Ongaro's dissertation, section 6.4): a follower asks the leader for a confirmed read index, and
 * answers the client once it has applied its log up to that index. Servers ignore the terms in ReadIndexRequest and
 * ReadIndexResponse. This module needs read-index.ts.
 */
import { Map } from "immutable";
import { type AnyFeature, allReductions, feature, type ServerWith } from "../feature.ts";
import { confirming, type ReadIndex } from "./read-index.ts";
import type { Readers } from "./reads.ts";

/** Switch this module on with `followerReads=true`, which also switches `ReadIndex` and `Reads` on. */
export interface FollowerReads {
  readonly fields: {
    /** Read number -> read index, for the reads that wait at this server; null until the leader sends the index. */
    readonly waitingReads: Map<number, number | null>;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a server may answer a read with this read index: by default, once its commit index is that high. */
  readonly hasApplied: (me: Me, index: number) => boolean;
}

export const followerReads = (readers: Readers): AnyFeature =>
  feature<ReadIndex & FollowerReads>({
    name: "follower reads",
    fields: { waitingReads: Map() },
    ownRules: () => ({ hasApplied: (me, index) => me.commitIndex >= index }),
    // The reduction `heartbeats` omits heartbeats that would turn a candidate into a follower. That stays sound,
    // because candidates and followers serve reads in the same way.
    keeps: allReductions(),
    declare(m, { nodes, server, net, rules, become, say }) {
      // A client sends a read to server i, which believes that server j is the leader.
      m.action("FollowerRead", { i: nodes, j: nodes }, (s, { i, j }) => {
        const me = s.get(server, i);
        if (i === j || me.role === "leader") return;
        const [next, read] = readers.begin(s);
        return say(next, i, me.setIn(["waitingReads", read], null), {
          type: "ReadIndexRequest",
          from: i,
          to: j,
          term: me.currentTerm,
          read,
        });
      });

      // The request stays in flight until its receiver can serve it, possibly forever.
      m.receive("HandleReadIndexRequest", net, "ReadIndexRequest", (s, request) => {
        const { from, to: i, read } = request;
        const before = s.get(server, i);
        if (!rules.takes(before, request) || before.pendingReads.has(read)) return s;
        if (before.role !== "leader" || !rules.mayRead(before)) return;
        const { me, round } = confirming(before, read, from, rules.askedToConfirm!(before));
        return say(s, i, me, round, request);
      });

      m.receive("HandleReadIndexResponse", net, "ReadIndexResponse", (s, response) => {
        const { to: i, read, index } = response;
        const me = s.get(server, i);
        if (!rules.takes(me, response) || me.waitingReads.get(read) !== null) return s;
        return become(s, i, me.setIn(["waitingReads", read], index), response);
      });

      m.action(
        "AnswerFollowerRead",
        { i: nodes },
        { read: (s, { i }) => s.get(server, i).waitingReads.keySeq().toSet() },
        (s, { i, read }) => {
          const me = s.get(server, i);
          const index = me.waitingReads.get(read, null);
          if (index === null || !rules.hasApplied(me, index)) return;
          return readers.answer(
            become(s, i, me.deleteIn(["waitingReads", read])),
            read,
            Math.min(index, me.commitIndex),
          );
        },
      );
    },
  });

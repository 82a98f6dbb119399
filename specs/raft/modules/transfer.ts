/**
 * Leadership transfer (Ongaro's dissertation, section 3.10): a leader stops accepting requests, brings its successor up
 * to date, and sends it TimeoutNow to start an election at once. That election skips the pre-vote and counts against
 * the election budget. Its vote requests are flagged, so that servers handle them even if they have recently heard from
 * a leader (section 4.2.3).
 */
import { type AnyFeature, allReductions, feature, type ServerWith } from "../feature.ts";
import type { Header, Node } from "../server.ts";

/** Switch this module on with `transfer=true`. */
export interface Transfer {
  readonly fields: {
    /** Used by leaders only: the server that is to take over, or null if no transfer is in progress. */
    readonly successor: Node | null;
    /** Used by leaders only: whether the leader has sent TimeoutNow in this transfer. */
    readonly hasSentTimeoutNow: boolean;
  };
  readonly marks: {
    /** In a RequestVote: whether a TimeoutNow started the election. */
    readonly isTransfer: boolean;
  };
  readonly messages: {
    /** A leader asks its successor to start an election at once. */
    readonly TimeoutNow: Header & { readonly type: "TimeoutNow" };
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a server starts an election when it receives TimeoutNow. */
  readonly obeysTimeoutNow: (me: Me) => boolean;
}

const NONE = { successor: null, hasSentTimeoutNow: false };

export const transfer = (count: number): AnyFeature =>
  feature<Transfer>({
    name: "leadership transfer",
    fields: NONE,
    ownRules: (rules) => ({
      obeysTimeoutNow: (me) => rules.mayStand(rules.timedOut(me), me.id),
    }),
    rules: ({ mayAppend }) => ({ mayAppend: (me) => me.successor === null && mayAppend(me) }),
    marks: (_, { type }, cause) =>
      type === "RequestVote" ? { isTransfer: cause?.type === "TimeoutNow" } : {},
    settles: (me) => (me.role === "leader" ? me : me.merge(NONE)),
    ignores: (me, { type, term }, isSilent) => type === "TimeoutNow" && isSilent && term < me.currentTerm,
    // All reductions stay sound: a transfer acts like a period without client requests, followed by a timeout.
    keeps: allReductions(),
    declare(m, { nodes, server, net, rules, become, say, stand, fromLeader }) {
      const transfers = m.budget("transfers", count);

      // Leader i is asked to hand over to server j.
      m.action("BeginTransfer", { i: nodes, j: nodes }, (s, { i, j }) => {
        const me = s.get(server, i);
        if (me.role !== "leader" || me.successor !== null || !rules.others(me, i).has(j)) return;
        return become(s.spend(transfers), i, me.set("successor", j));
      });

      // Leader i sends TimeoutNow once the successor has its whole log.
      m.action("SendTimeoutNow", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        const to = me.successor;
        if (to === null || me.hasSentTimeoutNow || me.matchIndex.get(to) !== me.log.size) return;
        return say(s, i, me.set("hasSentTimeoutNow", true), {
          type: "TimeoutNow",
          from: i,
          to,
          term: me.currentTerm,
        });
      });

      // The transfer times out, and leader i accepts requests again. Its TimeoutNow may still arrive.
      m.action("AbortTransfer", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.successor !== null && become(s, i, me.merge(NONE));
      });

      m.receive("HandleTimeoutNow", net, "TimeoutNow", (s, request) =>
        fromLeader(s, request, (me) => {
          const next = become(s, request.to, me, request);
          return rules.obeysTimeoutNow(me) ? stand(next, request.to, request) : next;
        }),
      );
    },
  });

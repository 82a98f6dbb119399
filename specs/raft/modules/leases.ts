/**
 * Lease reads (Ongaro's dissertation, section 6.4.1): a leader answers reads at once while a quorum has promised not to
 * elect another leader.
 *
 * `Renew` is a heartbeat that extends the lease. The lease ends one tick after the leader sent the `Renew`, measured on
 * the leader's clock. A follower's promise ends 1 + `margin` ticks after the follower received the `Renew`, measured on
 * the follower's clock. In the model the promise survives a restart. A real server gets the same effect by waiting for
 * a whole promise period when it starts.
 *
 * A leader that has sent TimeoutNow has no lease for the rest of its term, because that message may arrive at any time.
 */
import type { Clock } from "dscheck";
import { Map } from "immutable";
import { type AnyFeature, allReductions, feature, type ServerWith } from "../feature.ts";
import { type Header, type Node, withTerm } from "../server.ts";
import { isDisruptive } from "./check-quorum.ts";
import type { Readers, ReadRules } from "./reads.ts";

interface Renewal<Type> extends Header {
  readonly type: Type;
  /** The end of the lease, by the leader's clock. */
  readonly until: number;
}

/** Switch this module on with `leases=true`. The type includes the rules of `Reads`. */
export interface Leases {
  readonly fields: {
    /** Until this time the server neither campaigns nor votes; 0 if it has made no promise. */
    readonly promisedUntil: number;
    /** Used by leaders only. Maps each server, the leader included, to the time until which its promise counts. */
    readonly grants: Map<Node, number>;
    /** Used by leaders only: whether the leader has sent TimeoutNow in this term. */
    readonly isLeaseRevoked: boolean;
  };
  readonly messages: {
    /** A leader asks a follower for a promise. */
    readonly Renew: Renewal<"Renew">;
    /** A follower has made its promise. */
    readonly RenewResponse: Renewal<"RenewResponse">;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> extends ReadRules<Me> {
  /** Returns whether a leader holds a lease. `now` is the time on its own clock. */
  readonly hasLease: (me: Me, now: number) => boolean;
}

type Me = ServerWith<Leases>;

export const leases = (
  readers: Readers,
  { renewals, ticks, margin }: { readonly renewals: number; readonly ticks: number; readonly margin: number },
): AnyFeature =>
  feature<Leases>({
    name: "leases",
    simplifies: {
      "lasting promises": "A follower's promise not to vote survives a restart.",
    },
    fields: { promisedUntil: 0, grants: Map(), isLeaseRevoked: false },
    persistent: ["promisedUntil"],
    ownRules: (rules) => ({
      hasLease: (me, now) => !me.isLeaseRevoked && rules.isQuorum(me, (j) => now < me.grants.get(j, 0)),
    }),
    rules: ({ takes, mayStand, timedOut }) => ({
      takes: (me, message) => takes(me, message) && !(isDisruptive(me, message) && me.promisedUntil > 0),
      mayStand: (me, i) => me.promisedUntil === 0 && mayStand(me, i),
      timedOut: (me) => timedOut(me).set("promisedUntil", 0),
    }),
    settles: (me) => {
      if (me.role !== "leader") return me.merge({ grants: Map(), isLeaseRevoked: false });
      // The field `hasSentTimeoutNow` exists only if transfer.ts is on.
      return me.get<boolean>("hasSentTimeoutNow", false) ? me.set("isLeaseRevoked", true) : me;
    },
    ignores: (me, { type, term }, isSilent) =>
      term < me.currentTerm && (type === "RenewResponse" || (type === "Renew" && isSilent)),
    // The reductions `refusals` and `heartbeats` assume that every server can learn a new term from the RequestVote of
    // that term. A server that has made a promise drops vote requests, but both reductions stay sound. The request can
    // stay in flight until the promise has expired. Until then the server neither campaigns nor votes. So learning the
    // term sooner would have only one effect: the server would drop more messages as stale.
    keeps: { ...allReductions(), refusals: ["mayStand"], heartbeats: ["mayStand"] },
    declare(m, { nodes, server, net, rules, become, say, fromLeader }) {
      const budget = m.budget("renewals", renewals);
      // A leader's timer fires within the tick in which it is due, unless the process pauses.
      const clock: Clock<Node> = m.clock(nodes, {
        ticks,
        busy: (s, i) => s.get(server, i).grants.some((until) => until <= clock.now(s, i)),
      });
      const promising = (me: Me, now: number): Me =>
        me.set("promisedUntil", Math.max(me.promisedUntil, now + 1 + margin));

      m.action("RenewLease", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leader") return;
        const now = clock.now(s, i);
        const round = rules
          .others(me, i)
          .map(
            (to): Renewal<"Renew"> => ({ type: "Renew", from: i, to, term: me.currentTerm, until: now + 1 }),
          );
        return say(s.spend(budget), i, promising(me, now).setIn(["grants", i], now + 1), round);
      });

      m.receive("HandleRenew", net, "Renew", (s, request) =>
        fromLeader(s, request, (me) => {
          const { from, to: i, until } = request;
          return say(
            s,
            i,
            promising(me, clock.now(s, i)),
            { type: "RenewResponse", from: i, to: from, term: me.currentTerm, until },
            request,
          );
        }),
      );

      m.receive("HandleRenewResponse", net, "RenewResponse", (s, response) => {
        const { from, to: i, term, until } = response;
        const me = s.get(server, i);
        if (term < me.currentTerm || !rules.takes(me, response)) return s;
        if (term > me.currentTerm) return become(s, i, withTerm(me, term), response);
        if (me.role !== "leader" || until <= Math.max(clock.now(s, i), me.grants.get(from, 0))) return s;
        return become(s, i, me.setIn(["grants", from], until), response);
      });

      // The timer of leader i removes the expired grants.
      m.action("EndGrants", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        const grants = me.grants.filter((until) => until > clock.now(s, i));
        return grants.size < me.grants.size && become(s, i, me.set("grants", grants));
      });

      m.action("EndPromise", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.promisedUntil > 0 &&
          me.promisedUntil <= clock.now(s, i) &&
          become(s, i, me.set("promisedUntil", 0))
        );
      });

      // Leader i gets a read, checks its lease and answers. A delay after the check cannot make the answer stale.
      m.action("LeaseRead", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leader" || !rules.mayRead(me) || !rules.hasLease(me, clock.now(s, i))) return;
        return readers.answer(...readers.begin(s), me.commitIndex);
      });
    },
  });

/**
 * ZOOKEEPER-1675: a leader answers sync() without asking a quorum, so the read that follows can be stale.
 *
 * The client is connected to the leader, and reads as soon as sync() returns. The repair's quorum operation is the
 * leader's next transaction, so it spends one of the `requests`.
 */
import { choice, flag, integer } from "dscheck";
import { defineZab } from "../define.ts";
import { lastZxid, type ServerFields, type Zxid } from "../server.ts";

const parameters = {
  syncs: integer({ default: 1, max: 9, meaning: "calls of sync()" }),
  waitsFor: choice(["open", "open-or-new", "new"], {
    default: "open",
    meaning:
      "the proposals whose commit sync() awaits: the open ones, a new one if none is open, or always a new one",
  }),
  lateAck: flag({
    default: false,
    meaning: "start with a deposed leader whose last ACK is in flight; needs nodes=5",
  }),
};

/** The steps in which a leader establishes its epoch with these followers. */
const established = (i: string, followers: readonly string[]): string[] => [
  `Lead(${i})`,
  ...followers.flatMap((j) => [`Join(${i}, ${j})`, `CEPOCH(${j}->${i})`]),
  ...followers.flatMap((j) => [`NEWEPOCH(${i}->${j})`, `ACKEPOCH(${j}->${i})`]),
  ...followers.flatMap((j) => [`NEWLEADER(${i}->${j})`, `ACKLD(${j}->${i})`]),
  ...followers.map((j) => `COMMITLD(${i}->${j})`),
];

/** n1 has the ACK of n2 for a proposal, and that of n3 is in flight. Then n2 leaves, and leads n4 and n5. */
const LATE_ACK = [
  ...established("n1", ["n2", "n3"]),
  "Request(n1)",
  "PROPOSE(n1->n2)",
  "ACK(n2->n1)",
  "PROPOSE(n1->n3)",
  "Disconnect(n1, n2)",
  "FollowerNotices(n2)",
  ...established("n2", ["n4", "n5"]),
];

interface Sync {
  /** The epoch in which this server got the call, or 0. */
  readonly syncEpoch: number;
  /** The call returns once the leader has delivered this many transactions. */
  readonly syncPosition: number;
  /** The zxid that another client had read before the call. */
  readonly mustSee: Zxid;
}

const lastDelivered = (me: ServerFields): Zxid => lastZxid(me.history.take(me.delivered));

const hasReturned = (me: ServerFields & Sync): boolean =>
  me.phase === "broadcast" &&
  me.role === "leading" &&
  me.currentEpoch === me.syncEpoch &&
  me.delivered >= me.syncPosition;

export default defineZab<Sync, typeof parameters>({
  name: "zk-1675",
  parameters,
  defaults: { lazy: true, restart: 0, requests: 2 },
  change: ({ waitsFor, lateAck, syncs: syncsMax }) => ({
    fields: { syncEpoch: 0, syncPosition: 0, mustSee: 0 },
    declare(m, { nodes, server }) {
      if (lateAck) m.startAfter(LATE_ACK);
      const syncs = m.budget("syncs", syncsMax);
      m.simplifies({
        "prompt read": "The client is connected to the leader, and reads as soon as sync() returns.",
      });

      // A client has read at server j. Then another client calls sync() at leader i.
      m.action("Sync", { i: nodes, j: nodes }, (s, { i, j }) => {
        const me = s.get(server, i);
        if (me.role !== "leading" || me.phase !== "broadcast") return;
        const mustSee = lastDelivered(s.get(server, j));
        const isIdle = me.delivered === me.history.size;
        const needsNew = waitsFor === "new" || (waitsFor === "open-or-new" && isIdle);
        const syncPosition = me.history.size + (needsNew ? 1 : 0);
        return s.spend(syncs).set(server, i, me.merge({ syncEpoch: me.currentEpoch, syncPosition, mustSee }));
      });

      m.invariant(
        "SyncIsFresh",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          return !hasReturned(me) || lastDelivered(me) >= me.mustSee;
        },
        {
          premise: (s, { i }) => hasReturned(s.get(server, i)),
          meaning: "a read after sync() sees every transaction that a client had read before the call",
        },
      );
    },
  }),
});

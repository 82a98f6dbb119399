/** Zab's guarantees, in terms of the znodes that clients can read. A server that does not serve may hold anything. */
import type { Model, StateView } from "dscheck";
import type { List } from "immutable";
import type { System } from "./system.ts";
import { epochOf, type View, type Znode, zxidOf } from "./view.ts";

/** The start of a warning of ZooKeeper's leader. */
const WRONG_ACK = "NEWLEADER ACK";

export function declareSafety(m: Model, system: System): void {
  const { nodes, cluster, observer } = system;
  const ofServing = (name: string, meaning: string, holds: (s: StateView, me: View) => boolean): void => {
    m.invariant(
      name,
      { i: nodes },
      (s, { i }) => !cluster.view(s, i).serves || holds(s, cluster.view(s, i)),
      {
        meaning,
      },
    );
  };
  const hasEarlierEpochs = (s: StateView, me: View): boolean =>
    s.get(observer.served).every((epoch, znode) => epoch >= me.currentEpoch || me.data.includes(znode));
  const initialHistory = (s: StateView, me: View): List<Znode> | undefined =>
    s.get(observer.established).get(me.currentEpoch)?.first();
  /** Returns the znodes of earlier epochs that the leader of the server's epoch did not begin with. */
  const phantoms = (s: StateView, me: View): List<Znode> =>
    me.data.filter((znode) => epochOf(znode) < me.currentEpoch && !initialHistory(s, me)?.includes(znode));

  m.invariant("OneLeaderPerEpoch", (s) => s.get(observer.established).every((starts) => starts.size === 1), {
    meaning: "at most one leader begins to serve in an epoch",
  });
  ofServing(
    "LeaderCompleteness",
    "a leader serves every znode that clients could read in an earlier epoch",
    (s, me) => me.role !== "leading" || hasEarlierEpochs(s, me),
  );
  ofServing(
    "ServesInitialHistory",
    "a follower serves every znode that its leader began its epoch with",
    (s, me) => initialHistory(s, me)?.isSubset(me.data) === true,
  );
  // Two properties, so that --continue reports both causes.
  ofServing(
    "NoPhantomFromLog",
    "no server serves a znode from its log that its leader has discarded",
    (s, me) => phantoms(s, me).every((znode) => !me.log.includes(zxidOf(znode))),
  );
  ofServing(
    "NoPhantomFromSnapshot",
    "no server serves a znode that its leader has discarded, and that is not in its log",
    (s, me) => phantoms(s, me).every((znode) => me.log.includes(zxidOf(znode))),
  );
  ofServing(
    "PrimaryOrder",
    "a server serves the transactions of its epoch without a gap, and all servers agree on each",
    (s, me) => {
      const own = me.data.filter((znode) => epochOf(znode) >= me.currentEpoch);
      const hasRival = (znode: Znode): boolean =>
        s.get(observer.served).some((_, other) => other !== znode && zxidOf(other) === zxidOf(znode));
      return own.every((znode, at) => zxidOf(znode) === me.currentEpoch * 100 + at + 1 && !hasRival(znode));
    },
  );
  declareErrors(m, system);
  m.reachable(
    "CommittedEverywhere",
    (s) => nodes.every((i) => cluster.view(s, i).serves && !cluster.view(s, i).data.isEmpty()),
    { expected: system.settings.writes > 0 },
  );
}

function declareErrors(m: Model, { observer: { errors } }: System): void {
  m.invariant("ExpectedAcks", (s) => !s.get(errors).some((error) => error.startsWith(WRONG_ACK)), {
    meaning: "a leader that waits for its quorum gets each follower's ACK of NEWLEADER first",
  });
  m.invariant("NoException", (s) => s.get(errors).every((error) => error.startsWith(WRONG_ACK)), {
    meaning:
      "no server logs an exception, other than an IOException or an interrupt, with which connections end",
  });
}

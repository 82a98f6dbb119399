/**
 * Zab, ZooKeeper's atomic broadcast, ported from its public protocol specification. It is one file, like the source.
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011. The atomic
 * steps, the counters and the counts are those of zookeeper-specifications/protocol-spec/Zab.tla in apache/zookeeper,
 * except that the port does not record which action was taken last.
 *
 * An oracle names a leader. The leader learns the last promised epoch of each server in a quorum (CEPOCH), proposes a
 * later epoch (NEWEPOCH), adopts the most recent history in the replies (ACKEPOCH), and sends that history to its
 * followers (NEWLEADER). Once a quorum has acknowledged the history (ACKLD), the leader commits it (COMMITLD) and
 * broadcasts transactions (PROPOSE, ACK, COMMIT).
 *
 * Network: a FIFO channel for each pair of servers. Both ends notice a lost connection at once.
 * Bounds: timeouts, restarts, the longest history and the highest epoch. As in the source, a restart also uses up a
 * timeout.
 *
 * As in the source, a former leader keeps the replies that it collected from its followers. These stale replies account
 * for most of the state space, so they have their own variable, `notes`. The port omits two values that can be derived:
 * the epoch of a transaction, and the zxid of the last committed transaction. The field `logged` equals the length of
 * the history, and exists only for speed.
 *
 * Generated states are counted as in TLC: one for each true disjunct of the source, even if two disjuncts lead to the
 * same state. That happens for late acknowledgements in LeaderProcessACK.
 *
 * The properties are those of the source, except where they are vacuous there: LocalPrimaryOrder covers all pairs of
 * transactions, and TotalOrder also covers a server that delivered only the later transaction.
 */
import { defineSpec, faultBudget, integer, type ModelValue, type State, type Value, value } from "dscheck";
import { List, Map, Record, type RecordOf, Set } from "immutable";

type Node = ModelValue<"node">;

/** Epoch and counter; (0, 0) is before all transactions. */
interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}
type Txn = Value<Zxid & { readonly data: number; readonly acks: Set<Node> }>;
type History = List<Txn>;

type Summary = Value<{ readonly epoch: number; readonly history: History }>;

interface ServerFields {
  readonly state: "LOOKING" | "FOLLOWING" | "LEADING";
  readonly phase: "ELECTION" | "DISCOVERY" | "SYNCHRONIZATION" | "BROADCAST";
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly history: History;
  readonly logged: number;
  readonly lastCommitted: number;
  // Leaders only.
  readonly learners: Set<Node>;
  readonly sent: number;
  // Followers only.
  readonly leader: Node | null;
}
type ServerRecord = RecordOf<ServerFields>;
const Server = Record<ServerFields>(
  {
    state: "LOOKING",
    phase: "ELECTION",
    acceptedEpoch: 0,
    currentEpoch: 0,
    history: List(),
    logged: 0,
    lastCommitted: 0,
    learners: Set(),
    sent: 0,
    leader: null,
  },
  "Server",
);

/** The replies that a leader has collected. Each `...From` set holds the repliers that are still connected. */
interface NotesFields {
  readonly cepochs: Map<Node, number>;
  readonly ackes: Map<Node, Summary>;
  readonly acklds: Set<Node>;
  readonly cepochsFrom: Set<Node>;
  readonly ackesFrom: Set<Node>;
  readonly ackldsFrom: Set<Node>;
}
const Notes = Record<NotesFields>(
  {
    cepochs: Map(),
    ackes: Map(),
    acklds: Set(),
    cepochsFrom: Set(),
    ackesFrom: Set(),
    ackldsFrom: Set(),
  },
  "Notes",
);

interface Header {
  readonly from: Node;
  readonly to: Node;
}
type Message =
  | (Header & { readonly type: "CEPOCH" | "NEWEPOCH"; readonly epoch: number })
  | (Header & { readonly type: "ACKEPOCH" | "NEWLEADER"; readonly epoch: number; readonly history: History })
  | (Header & { readonly type: "ACKLD" | "COMMITLD" | "ACK" | "COMMIT"; readonly zxid: Value<Zxid> })
  | (Header & { readonly type: "PROPOSE"; readonly zxid: Value<Zxid>; readonly data: number });

/** A transaction that was broadcast, with the primary that sent it (`source`) and that primary's epoch (`by`). */
type Broadcast = Value<Zxid & { readonly source: Node; readonly by: number; readonly data: number }>;

// --- transactions ----------------------------------------------------------------------------------------

const isLater = (one: Zxid, other: Zxid): boolean =>
  one.epoch > other.epoch || (one.epoch === other.epoch && one.counter > other.counter);
const isSame = (one: Zxid, other: Zxid): boolean =>
  one.epoch === other.epoch && one.counter === other.counter;
const zxidOf = (txn: Zxid | undefined): Value<Zxid> =>
  value({ epoch: txn?.epoch ?? 0, counter: txn?.counter ?? 0 });
const lastZxid = (history: History): Value<Zxid> => zxidOf(history.last());
/** Returns the 1-based position of a zxid: 0 for (0, 0), and size + 1 if the history lacks it. */
const indexOf = (history: History, zxid: Zxid): number => {
  if (zxid.counter === 0) return 0;
  const at = history.findIndex((txn) => isSame(txn, zxid));
  return at < 0 ? history.size + 1 : at + 1;
};
/** Compares two transactions, ignoring their acknowledgements. */
const isSameTxn = (one: Txn, other: Txn): boolean => isSame(one, other) && one.data === other.data;
const withHistory = (me: ServerRecord, history: History): ServerRecord =>
  me.merge({ history, logged: history.size });

/** Returns whether a new leader prefers history `one` to `other`: by the later current epoch, then the later zxid. */
const isMoreRecent = (one: Summary, other: Summary): boolean =>
  one.epoch > other.epoch ||
  (one.epoch === other.epoch && isLater(lastZxid(one.history), lastZxid(other.history)));

export default defineSpec({
  name: "zab-protocol",
  summary: "Zab, ZooKeeper's atomic broadcast, ported from its public TLA+ specification",
  source:
    "apache/zookeeper, zookeeper-specifications/protocol-spec/Zab.tla; Junqueira, Reed, Serafini: Zab, 2011",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 5, meaning: "number of servers" }),
    maxTimeouts: faultBudget({ default: 1, meaning: "number of lost connections" }),
    maxTransactions: integer({ default: 1, max: 9, meaning: "maximum transactions per server" }),
    maxEpoch: integer({ default: 1, min: 1, max: 9, meaning: "the highest epoch that may be proposed" }),
    maxRestarts: faultBudget({ default: 0, meaning: "number of server restarts" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server());
    const notes = m.perNode("notes", nodes, Notes());
    const net = m.network<Message>("network", nodes, { kind: "fifo" });
    const oracle = m.cell<Node | null>("oracle", null);
    const timeouts = m.faultBudget("timeouts", p.maxTimeouts);
    const restarts = m.faultBudget("restarts", p.maxRestarts);
    const maxTransactions = m.bound("maxTransactions", p.maxTransactions);
    const maxEpoch = m.bound("maxEpoch", p.maxEpoch);
    // Counters from Zab.tla:
    // longest   the length of the longest history, as of the last client request
    // greatest  the highest epoch proposed so far
    // requests  the number of client requests so far
    const longest = m.cell("longest", 0);
    const greatest = m.cell("greatest", 0);
    const requests = m.cell("requests", 0);

    const broadcast = m.history("broadcast", Set<Broadcast>(), (all, txns: Set<Broadcast>) =>
      all.union(txns),
    );
    const leadersOf = m.history(
      "leadersOf",
      Map<number, Set<Node>>(),
      (all, { epoch, i }: { readonly epoch: number; readonly i: Node }) =>
        all.update(epoch, Set<Node>(), (leaders) => leaders.add(i)),
    );
    /** The errors that have occurred. Zab.tla treats each as an exception that must never happen. */
    const exceptions = m.history("exceptions", Set<string>(), (all, what: string) => all.add(what));

    const isQuorum = (count: number): boolean => count >= nodes.majority;
    const unless = (isFine: boolean, s: State, what: string): State =>
      isFine ? s : s.record(exceptions, what);

    // --- election and connections ----------------------------------------------------------------------

    const leading = (s: State, i: Node): State => {
      const { acceptedEpoch, currentEpoch, history } = s.get(server, i);
      return s
        .update(server, i, (me) =>
          me.merge({ state: "LEADING", phase: "DISCOVERY", learners: Set([i]), sent: 0 }),
        )
        .set(
          notes,
          i,
          Notes({
            cepochs: Map([[i, acceptedEpoch]]),
            ackes: Map([[i, value({ epoch: currentEpoch, history })]]),
            acklds: Set([i]),
            cepochsFrom: Set([i]),
            ackesFrom: Set([i]),
            ackldsFrom: Set([i]),
          }),
        );
    };

    m.action("UpdateLeader", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.state === "LOOKING" && s.get(oracle) !== i && leading(s.set(oracle, i), i);
    });

    m.action("FollowLeader", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const named = s.get(oracle);
      if (me.state !== "LOOKING" || named === null) return;
      return named === i
        ? leading(s, i)
        : s.set(server, i, me.merge({ state: "FOLLOWING", phase: "DISCOVERY" }));
    });

    const looking = (me: ServerRecord): ServerRecord =>
      me.merge({ state: "LOOKING", phase: "ELECTION", leader: null });

    /** Disconnects learner j from leader i. The replies that j has already sent still count. */
    const without = (s: State, i: Node, j: Node): State =>
      s
        .update(server, i, (me) => me.update("learners", (all) => all.delete(j)))
        .update(notes, i, (me) =>
          me.merge({
            cepochsFrom: me.cepochsFrom.delete(j),
            ackesFrom: me.ackesFrom.delete(j),
            ackldsFrom: me.ackldsFrom.delete(j),
          }),
        );

    /** Makes leader i and all its connected learners look for a leader again. */
    const leaderShutdown = (s: State, i: Node): State => {
      const { learners } = s.get(server, i);
      const looked = nodes.reduce((next, j) => {
        if (!learners.has(j)) return next;
        return next.update(server, j, looking).clear(net, j);
      }, s);
      return looked.update(server, i, (me) => me.set("learners", Set()));
    };

    /** Breaks the connection between leader i and follower j. The leader shuts down if it loses its quorum. */
    const lose = (s: State, i: Node, j: Node): State => {
      const me = s.get(server, i);
      if (!isQuorum(me.learners.size - 1)) return leaderShutdown(s, i);
      return without(s, i, j).update(server, j, looking).disconnect(net, i, j);
    };

    m.action(
      "Timeout",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const me = s.get(server, i);
        const isConnected = me.state === "LEADING" && me.learners.has(j) && s.get(server, j).leader === i;
        return isConnected ? lose(s.spend(timeouts), i, j) : null;
      },
      { fault: "disconnect" },
    );

    m.action(
      "Restart",
      { i: nodes },
      (s, { i }) => {
        const { state, leader } = s.get(server, i);
        const spent = s.spend(timeouts).spend(restarts);
        const next =
          state === "LOOKING"
            ? spent
            : state === "LEADING"
              ? leaderShutdown(spent, i)
              : leader === null
                ? spent.update(server, i, looking).clear(net, i)
                : lose(spent, leader, i);
        return next.update(server, i, (me) => me.set("lastCommitted", 0));
      },
      { fault: "restart" },
    );

    // --- discovery ---------------------------------------------------------------------------------------

    m.action(
      "Connect",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        if (i === j || s.get(oracle) !== i || s.get(server, i).state !== "LEADING") return;
        const { state, leader, acceptedEpoch } = s.get(server, j);
        if (state !== "FOLLOWING" || leader !== null || s.get(server, i).learners.has(j)) return;
        return s
          .update(server, i, (me) => me.update("learners", (all) => all.add(j)))
          .update(server, j, (me) => me.set("leader", i))
          .send(net, { type: "CEPOCH", from: j, to: i, epoch: acceptedEpoch });
      },
      { by: ["i", "j"] },
    );

    /** Sends a message from leader i to each connected learner that passes the test `noted`. */
    const sendTo = (s: State, i: Node, noted: (j: Node) => boolean, make: (to: Node) => Message): State => {
      const { learners } = s.get(server, i);
      return s.send(net, nodes.filter((j) => j !== i && learners.has(j) && noted(j)).map(make));
    };

    m.receive("LeaderProcessCEPOCH", net, "CEPOCH", (s, { from: j, to: i, epoch }) => {
      const me = s.get(server, i);
      if (me.state !== "LEADING" || !me.learners.has(j)) return;
      if (!s.within(maxEpoch, s.get(greatest) + 1)) return;
      const before = s.get(notes, i);
      const hasProposed = isQuorum(before.cepochs.size);
      const cepochs = before.cepochs.set(j, epoch);
      const cepochsFrom = before.cepochsFrom.add(j);
      const noted = s.set(notes, i, before.merge({ cepochs, cepochsFrom }));
      if (hasProposed) return noted.send(net, { type: "NEWEPOCH", from: i, to: j, epoch: me.acceptedEpoch });
      const checked = unless(me.phase === "DISCOVERY", noted, "state");
      if (!isQuorum(cepochs.size)) return checked;
      const proposed = 1 + cepochs.reduce((max, one) => Math.max(max, one), 0);
      const next = checked
        .set(server, i, me.set("acceptedEpoch", proposed))
        .update(greatest, (max) => Math.max(max, proposed));
      return sendTo(
        next,
        i,
        (to) => cepochsFrom.has(to),
        (to) => ({ type: "NEWEPOCH", from: i, to, epoch: proposed }),
      );
    });

    m.receive("FollowerProcessNEWEPOCH", net, "NEWEPOCH", (s, { from: j, to: i, epoch }) => {
      const me = s.get(server, i);
      if (me.state !== "FOLLOWING" || me.leader !== j) return;
      if (epoch < me.acceptedEpoch) return without(s, j, i).set(server, i, looking(me)).disconnect(net, i, j);
      if (me.phase !== "DISCOVERY") return s.record(exceptions, "state");
      return s
        .set(server, i, me.merge({ acceptedEpoch: epoch, phase: "SYNCHRONIZATION" }))
        .send(net, { type: "ACKEPOCH", from: i, to: j, epoch: me.currentEpoch, history: me.history });
    });

    const broadcastOf = (i: Node, by: number, history: History): Set<Broadcast> =>
      history
        .map(({ epoch, counter, data }): Broadcast => value({ source: i, by, epoch, counter, data }))
        .toSet();

    m.receive("LeaderProcessACKEPOCH", net, "ACKEPOCH", (s, { from: j, to: i, epoch, history }) => {
      const me = s.get(server, i);
      if (me.state !== "LEADING" || !me.learners.has(j)) return;
      const before = s.get(notes, i);
      const isSynchronizing = isQuorum(before.ackes.size);
      const ackes = before.ackes.set(j, value({ epoch, history }));
      const ackesFrom = before.ackesFrom.add(j);
      const noted = s.set(notes, i, before.merge({ ackes, ackesFrom }));
      const { acceptedEpoch } = me;
      if (isSynchronizing)
        return noted
          .record(broadcast, broadcastOf(i, acceptedEpoch, me.history))
          .send(net, { type: "NEWLEADER", from: i, to: j, epoch: acceptedEpoch, history: me.history });
      const checked = unless(me.phase === "DISCOVERY", noted, "state");
      if (!isQuorum(ackes.size)) return checked;
      const best = ackes.reduce((one, other) => (isMoreRecent(other, one) ? other : one));
      const initial = best.history.map((txn): Txn => value({ ...txn, acks: Set([i]) }));
      const next = checked
        .set(
          server,
          i,
          withHistory(me, initial).merge({ currentEpoch: acceptedEpoch, phase: "SYNCHRONIZATION" }),
        )
        .record(leadersOf, { epoch: acceptedEpoch, i })
        .record(broadcast, broadcastOf(i, acceptedEpoch, initial));
      return sendTo(
        next,
        i,
        (to) => ackesFrom.has(to),
        (to) => ({ type: "NEWLEADER", from: i, to, epoch: acceptedEpoch, history: initial }),
      );
    });

    // --- synchronization -----------------------------------------------------------------------------------

    m.receive("FollowerProcessNEWLEADER", net, "NEWLEADER", (s, { from: j, to: i, epoch, history }) => {
      const me = s.get(server, i);
      if (me.state !== "FOLLOWING" || me.leader !== j) return;
      if (me.acceptedEpoch !== epoch)
        return without(s, j, i).set(server, i, looking(me)).disconnect(net, i, j);
      return unless(me.phase === "SYNCHRONIZATION", s, "state")
        .set(server, i, withHistory(me, history).set("currentEpoch", epoch))
        .send(net, { type: "ACKLD", from: i, to: j, zxid: lastZxid(history) });
    });

    m.receive("LeaderProcessACKLD", net, "ACKLD", (s, { from: j, to: i, zxid }) => {
      const before = s.get(server, i);
      if (before.state !== "LEADING" || !before.learners.has(j)) return;
      const noted = s.get(notes, i);
      const hasCommitted = isQuorum(noted.acklds.size);
      const acklds = noted.acklds.add(j);
      const ackldsFrom = noted.ackldsFrom.add(j);
      const acknowledged = before.history.map(
        (txn): Txn => (isLater(txn, zxid) ? txn : value({ ...txn, acks: txn.acks.add(j) })),
      );
      const me = before.set("history", acknowledged);
      const updated = s.set(notes, i, noted.merge({ acklds, ackldsFrom }));
      if (hasCommitted)
        return unless(me.phase === "BROADCAST", updated, "state")
          .set(server, i, me)
          .send(net, {
            type: "COMMITLD",
            from: i,
            to: j,
            zxid: lastZxid(me.history.take(me.lastCommitted)),
          });
      const checked = unless(me.phase === "SYNCHRONIZATION", updated, "state");
      if (!isQuorum(acklds.size)) return checked.set(server, i, me);
      const next = checked.set(server, i, me.merge({ lastCommitted: me.logged, phase: "BROADCAST" }));
      const last = lastZxid(me.history);
      return sendTo(
        next,
        i,
        (to) => ackldsFrom.has(to),
        (to) => ({ type: "COMMITLD", from: i, to, zxid: last }),
      );
    });

    m.receive("FollowerProcessCOMMITLD", net, "COMMITLD", (s, { from: j, to: i, zxid }) => {
      const me = s.get(server, i);
      if (me.state !== "FOLLOWING" || me.leader !== j) return;
      const lastCommitted = indexOf(me.history, zxid);
      return unless(lastCommitted <= me.logged, s, "proposal").set(
        server,
        i,
        me.merge({ lastCommitted, phase: "BROADCAST" }),
      );
    });

    // --- broadcast -----------------------------------------------------------------------------------------

    m.action("LeaderProcessRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.state !== "LEADING" || me.phase !== "BROADCAST") return;
      if (!s.within(maxTransactions, s.get(longest) + 1)) return;
      const last = lastZxid(me.history);
      const data = s.get(requests);
      const txn: Txn = value({
        epoch: me.currentEpoch,
        counter: last.epoch === me.currentEpoch ? last.counter + 1 : 1,
        data,
        acks: Set([i]),
      });
      const length = nodes.reduce((max, j) => Math.max(max, s.get(server, j).logged), me.logged + 1);
      return s
        .set(server, i, withHistory(me, me.history.push(txn)))
        .set(longest, length)
        .set(requests, data + 1);
    });

    m.action("LeaderBroadcastPROPOSE", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.state !== "LEADING" || me.phase !== "BROADCAST") return;
      const last = lastZxid(me.history);
      if (last.epoch !== me.currentEpoch || me.sent >= last.counter) return;
      const counter = me.sent + 1;
      const txn = me.history.find((one) => one.epoch === me.currentEpoch && one.counter === counter)!;
      const zxid = zxidOf(txn);
      const { ackesFrom } = s.get(notes, i);
      return sendTo(
        s
          .set(server, i, me.set("sent", counter))
          .record(broadcast, broadcastOf(i, me.currentEpoch, List([txn]))),
        i,
        (to) => ackesFrom.has(to),
        (to) => ({ type: "PROPOSE", from: i, to, zxid, data: txn.data }),
      );
    });

    m.receive("FollowerProcessPROPOSE", net, "PROPOSE", (s, { from: j, to: i, zxid, data }) => {
      const me = s.get(server, i);
      if (me.state !== "FOLLOWING" || me.leader !== j) return;
      const last = lastZxid(me.history);
      const isNext =
        zxid.counter === 1
          ? last.epoch < zxid.epoch
          : last.epoch === zxid.epoch && last.counter + 1 === zxid.counter;
      if (!isNext) return unless(indexOf(me.history, zxid) <= me.logged, s, "proposal");
      const txn: Txn = value({ epoch: zxid.epoch, counter: zxid.counter, data, acks: Set<Node>() });
      return s
        .set(server, i, withHistory(me, me.history.push(txn)))
        .send(net, { type: "ACK", from: i, to: j, zxid });
    });

    m.receive("LeaderProcessACK", net, "ACK", (s, { from: j, to: i, zxid }) => {
      const before = s.get(server, i);
      if (before.state !== "LEADING" || !before.learners.has(j)) return;
      const index = indexOf(before.history, zxid);
      const acknowledged = before.history.findLastIndex(({ acks }) => acks.has(j)) + 1;
      if (index < 1 || index > before.logged || (acknowledged > 0 && acknowledged + 1 !== index))
        return s.record(exceptions, "ack");
      const txn = before.history.get(index - 1)!;
      const acks = txn.acks.add(j);
      const me = before.set("history", before.history.set(index - 1, value({ ...txn, acks })));
      // TLC counts one successor for each true disjunct of Zab.tla. `reasons` holds the two disjuncts under which this
      // ACK commits nothing:
      // - for a committed transaction: "it is committed" and "nothing is pending";
      // - for an uncommitted one: "an earlier transaction is pending" and "there is no quorum".
      const reasons =
        index <= me.lastCommitted
          ? [true, me.lastCommitted === me.logged]
          : [index > me.lastCommitted + 1, !isQuorum(acks.size)];
      if (reasons.includes(true)) return reasons.filter((isTrue) => isTrue).map(() => s.set(server, i, me));
      const { ackldsFrom } = s.get(notes, i);
      return sendTo(
        s.set(server, i, me.set("lastCommitted", index)),
        i,
        (to) => ackldsFrom.has(to),
        (to) => ({ type: "COMMIT", from: i, to, zxid }),
      );
    });

    m.receive("FollowerProcessCOMMIT", net, "COMMIT", (s, { from: j, to: i, zxid }) => {
      const me = s.get(server, i);
      if (me.state !== "FOLLOWING" || me.leader !== j) return;
      const next = me.history.get(me.lastCommitted);
      if (next === undefined) return s;
      return isSame(next, zxid)
        ? s.set(
            server,
            i,
            me.update("lastCommitted", (index) => index + 1),
          )
        : s.record(exceptions, "commit");
    });

    // --- properties ------------------------------------------------------------------------------------------

    const two = { i: nodes, j: nodes };
    const delivered = ({ history, lastCommitted }: ServerRecord): History => history.take(lastCommitted);

    // The source has no timeout for a leader without a quorum, so it ends if the oracle names every server in turn.
    m.final("AllLead", (s) => nodes.every((i) => s.get(server, i).state === "LEADING"));
    // A quorum that broadcasts can do so forever.
    m.final(
      "Broadcasting",
      (s) => 2 * nodes.count((i) => s.get(server, i).phase === "BROADCAST") > nodes.size,
    );

    m.invariant("ShouldNotBeTriggered", (s) => s.get(exceptions).isEmpty(), {
      meaning: "no server reaches a case that the original spec, Zab.tla, marks as an error",
    });
    m.invariant(
      "Leadership1",
      two,
      (s, { i, j }) => {
        if (i === j) return true;
        const [one, other] = [i, j].map((k) => {
          const { state, phase, currentEpoch } = s.get(server, k);
          return state === "LEADING" && phase !== "DISCOVERY" ? currentEpoch : null;
        });
        return one === null || one !== other;
      },
      { meaning: "an epoch has at most one established leader" },
    );
    m.invariant("Leadership2", (s) => s.get(leadersOf).every((leaders) => leaders.size <= 1), {
      meaning: "no epoch ever has two leaders",
    });
    m.invariant(
      "PrefixConsistency",
      two,
      (s, { i, j }) => {
        if (i === j) return true;
        const [one, other] = [delivered(s.get(server, i)), delivered(s.get(server, j))];
        return one.take(other.size).every((txn, at) => isSameTxn(txn, other.get(at)!));
      },
      { meaning: "one server's delivered transactions are a prefix of another server's, or vice versa" },
    );
    m.invariant(
      "Integrity",
      { i: nodes },
      (s, { i }) => {
        const txns = delivered(s.get(server, i));
        const known = txns.isEmpty() ? Set<Broadcast>() : s.get(broadcast);
        return txns.every((txn) => known.some((one) => isSame(one, txn) && one.data === txn.data));
      },
      { meaning: "every delivered transaction was broadcast by a primary" },
    );
    m.invariant(
      "TotalOrder",
      two,
      (s, { i, j }) => {
        if (i === j) return true;
        const [one, other] = [delivered(s.get(server, i)), delivered(s.get(server, j))];
        return one.every((later, at) => {
          const there = other.findIndex((txn) => isSameTxn(txn, later));
          return (
            there < 0 || one.take(at).every((txn) => other.take(there).some((two) => isSameTxn(txn, two)))
          );
        });
      },
      { meaning: "if a server delivers transaction A before B, all servers that deliver B deliver A first" },
    );
    m.invariant(
      "LocalPrimaryOrder",
      { i: nodes },
      (s, { i }) => {
        const txns = delivered(s.get(server, i));
        if (txns.isEmpty()) return true;
        return txns.every((later, at) =>
          s
            .get(broadcast)
            .filter(
              (one) => one.by === later.epoch && one.epoch === later.epoch && one.counter < later.counter,
            )
            .every((one) => txns.take(at).some((txn) => isSame(txn, one) && txn.data === one.data)),
        );
      },
      {
        meaning: "a server delivers a transaction only after all earlier transactions of the same epoch",
      },
    );
    m.invariant(
      "GlobalPrimaryOrder",
      { i: nodes },
      (s, { i }) => {
        const txns = delivered(s.get(server, i));
        return txns.every((txn, at) => at === 0 || txns.get(at - 1)!.epoch <= txn.epoch);
      },
      { meaning: "transactions are delivered in the order of their epochs" },
    );
    m.invariant(
      "PrimaryIntegrity",
      two,
      (s, { i, j }) => {
        // Get the leader's record only after the early return. If the code gets a record and reads none of its fields,
        // the checker must assume that the result depends on the whole record.
        const follower = s.get(server, j);
        if (follower.leader !== i || follower.phase !== "BROADCAST") return true;
        const leader = s.get(server, i);
        if (leader.phase !== "BROADCAST") return true;
        const known = delivered(leader);
        return delivered(follower).every(
          (txn) => txn.epoch >= leader.currentEpoch || known.some((one) => isSameTxn(one, txn)),
        );
      },
      { meaning: "no follower delivers a transaction of an earlier epoch before its leader does" },
    );

    m.assume("the election has an oracle");
    m.simplifies({
      connections: "Both ends of a connection notice its loss in one step.",
    });
  },
});

/**
 * Redis Cluster: an observer receives the two announcements of a manual failover out of order.
 *
 * Source: redis/redis issue #13018, fixed by pull request #13055 (2024); valkey issue #1015 and redis pull request
 * #15530 cover the remaining problem. The code is clusterProcessPacket in cluster.c or cluster_legacy.c.
 *
 * P is the primary of some hash slots, and R is its replica. C is in another shard, and has a separate link to each of
 * them. R takes over with a higher epoch, and notifies P and C. P becomes R's replica, and notifies C. A node can also
 * send C its status at any time.
 *
 * Values of `repair`:
 * none                The original code.
 * takeover            (#13055) When C hears that a primary has become a replica of node M, C assigns that primary's
 *                     slots to M.
 * takeover-and-epoch  C also ignores every message with an older epoch.
 */
import { changed, choice, defineSpec, integer, type Value, value } from "dscheck";
import { List } from "immutable";

type Name = "P" | "R";
/** A node's status, as the node announces it or as C believes it to be. */
type Status = Value<{ readonly master: Name | null; readonly epoch: number; readonly hasSlots: boolean }>;

type Shard = Readonly<Record<Name, Status>>;
type Repair = "none" | "takeover" | "takeover-and-epoch";

const other = (name: Name): Name => (name === "P" ? "R" : "P");

/** Returns the observer C's updated picture of the shard, after C receives a status message from node `from`. */
function heard(shard: Shard, from: Name, status: Status, repair: Repair): Shard {
  const peer = other(from);
  const [before, theirs] = [shard[from], shard[peer]];
  if (repair === "takeover-and-epoch" && status.epoch < before.epoch) return shard;
  const epoch = Math.max(status.epoch, before.epoch);
  const as = (one: Status, another: Status): Shard =>
    from === "P" ? { P: one, R: another } : { P: another, R: one };
  if (status.master === null) {
    // The slots belong to the node that claims them with the highest epoch.
    const owns = status.epoch > theirs.epoch || !theirs.hasSlots;
    return as(
      value({ master: null, epoch, hasSlots: owns }),
      owns ? changed(theirs, { hasSlots: false }) : theirs,
    );
  }
  if (repair !== "none" && before.master === null && status.epoch >= before.epoch)
    return as(
      status,
      value({ master: null, epoch: status.epoch, hasSlots: before.hasSlots || theirs.hasSlots }),
    );
  return as(value({ master: peer, epoch, hasSlots: false }), theirs);
}

export default defineSpec({
  name: "redis-failover",
  summary:
    "Redis Cluster: a node receives the messages about a failover out of order. It then believes that two other nodes are replicas of each other, or that some keys have no owner",
  source: "redis/redis issue #13018, pull request #13055; valkey issue #1015",
  parameters: {
    failovers: integer({ default: 1, min: 1, max: 3, meaning: "number of manual failovers" }),
    gossips: integer({ default: 1, max: 3, meaning: "extra status messages to the observing node C" }),
    repair: choice(["none", "takeover", "takeover-and-epoch"], {
      default: "none",
      meaning: "how the observer C handles out-of-order messages; see the header of specs/redis-failover.ts",
    }),
  },
  model(m, p) {
    const primary: Status = value({ master: null, epoch: 1, hasSlots: true });
    const replica: Status = value({ master: "P", epoch: 1, hasSlots: false });
    const names: readonly Name[] = ["P", "R"];
    const is = { P: m.cell("P", primary), R: m.cell("R", replica) };
    const seen = { P: m.cell("C sees P", primary), R: m.cell("C sees R", replica) };
    const toC = { P: m.cell("P to C", List<Status>()), R: m.cell("R to C", List<Status>()) };
    /** The failover message in flight to the old primary, with the new primary's epoch. */
    const news = m.cell<Value<{ to: Name; epoch: number }> | null>("news", null);
    const failovers = m.budget("failovers", p.failovers);
    const gossips = m.budget("gossips", p.gossips);

    // A replica takes over, and notifies its old primary and C.
    m.action("Failover", { name: names }, (s, { name }) => {
      const me = s.get(is[name]);
      if (me.master === null || s.get(news) !== null) return;
      const now: Status = value({ master: null, epoch: me.epoch + 1, hasSlots: true });
      return s
        .spend(failovers)
        .set(is[name], now)
        .set(news, value({ to: other(name), epoch: now.epoch }))
        .update(toC[name], (all) => all.push(now));
    });

    // The old primary learns of the failover, becomes a replica, and notifies C.
    m.action("BecomeReplica", {}, (s) => {
      const failover = s.get(news);
      if (failover === null) return;
      const now: Status = value({ master: other(failover.to), epoch: failover.epoch, hasSlots: false });
      return s
        .set(news, null)
        .set(is[failover.to], now)
        .update(toC[failover.to], (all) => all.push(now));
    });

    m.action("Gossip", { name: names }, (s, { name }) =>
      s.spend(gossips).update(toC[name], (all) => all.push(s.get(is[name]))),
    );

    // C receives a node's next status message.
    m.action("Hear", { name: names }, (s, { name }) => {
      const status = s.get(toC[name]).first();
      if (status === undefined) return;
      const shard = heard({ P: s.get(seen.P), R: s.get(seen.R) }, name, status, p.repair);
      return s
        .update(toC[name], (all) => all.shift())
        .set(seen.P, shard.P)
        .set(seen.R, shard.R);
    });

    m.final("Done", (s) => s.get(news) === null && names.every((name) => s.get(toC[name]).isEmpty()));

    m.invariant("AcyclicReplication", (s) => names.some((name) => s.get(seen[name]).master === null), {
      meaning: "node C never believes that nodes P and R are replicas of each other",
    });
    m.invariant("NoSlotLoss", (s) => names.some((name) => s.get(seen[name]).hasSlots), {
      meaning: "node C always believes that the shard's hash slots have an owner, either node P or node R",
    });

    m.simplifies({
      "three nodes": "There are a primary, its replica and one observer.",
    });
  },
});

/**
 * Recovery by gossip. Replicas send each other their data, and a replica that lacks an item copies it from another. At
 * the start every replica has the same item. A user deletes it at one replica.
 *
 * Relied on: StaysDeleted. The item never comes back to a replica that has deleted it.
 * Broken by: gossip itself, with no fault. A replica cannot tell an item that it deleted from one that it missed.
 * Shortest trace: Delete, Gossip, Merge.
 * Repair: --set tombstones=until-no-copy-is-left. A deletion leaves a marker, a tombstone, which spreads like data and
 *   wins against the item. It is purged when no replica and no message contains the item.
 * A wrong repair: --set tombstones=for-a-grace-period. A replica that is cut off for longer brings the item back.
 * Also wrong: --set tombstones=until-all-have-deleted. A message from before the deletion brings the item back.
 *
 * Left out: writing the item again (that needs timestamps), and how a replica learns that it may purge. Here it sees
 * the whole system; a real replica needs a protocol for that, such as the pattern snapshot.
 * Source: Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987, section 2.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * `m.receive` is an action that takes one message out of the network.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget, integer, type ModelValue, type StateView } from "dscheck";

type Replica = ModelValue<"replica">;
type Entry = "item" | "tombstone" | "nothing";
type Have = { type: "Have"; from: Replica; to: Replica; entry: Entry };

export default defineSpec({
  name: "gossip",
  summary: "recovery by gossip: a deleted item comes back unless replicas keep tombstones",
  source: "Demers et al.: Epidemic algorithms for replicated database maintenance, PODC 1987",
  parameters: {
    tombstones: choice(["none", "for-a-grace-period", "until-all-have-deleted", "until-no-copy-is-left"], {
      default: "none",
      meaning: "how long a replica keeps the tombstone of a deleted item",
    }),
    nodes: integer({ default: 3, min: 2, max: 4, meaning: "number of replicas" }),
    deletions: integer({ default: 1, min: 1, max: 4, meaning: "how often a user deletes the item" }),
    partition: faultBudget({ default: 1, meaning: "partitions, of any length" }),
  },
  model(m, p) {
    const replicas = m.scalarset("replica", p.nodes); // interchangeable ids: r1, r2, ...
    const stored = m.perNode<Replica, Entry>("stored", replicas, "item", { persistent: true });
    const net = m.network<Have>("net", replicas, { kind: "bag" }); // delivers late, and in any order
    const deletions = m.budget("deletions", p.deletions);

    // This adds the actions Partition and Heal.
    const faults = m.faults(replicas, { partition: p.partition });

    const hasItem = (s: StateView, j: Replica) => s.get(stored, j) === "item";
    // `s.mailbox(net, j)` maps each message in flight to replica j to the number of its copies.
    const hasOrGetsItem = (s: StateView, j: Replica) =>
      hasItem(s, j) || s.mailbox(net, j).some((_copies, message) => message.entry === "item");

    function mayPurge(s: StateView, i: Replica): boolean {
      if (p.tombstones === "until-all-have-deleted") return replicas.every((j) => !hasItem(s, j));
      if (p.tombstones === "until-no-copy-is-left") return replicas.every((j) => !hasOrGetsItem(s, j));
      // The model has no clock, so it assumes the ideal grace period: it lasts until every reachable replica has
      // deleted the item. A partition can outlast any period, so replica i does not wait for unreachable replicas.
      const isAway = (j: Replica) => faults.isCut(s, i, j) || faults.isDown(s, j) || faults.isPaused(s, j);
      return replicas.every((j) => isAway(j) || !hasOrGetsItem(s, j));
    }

    m.action("Delete", { i: replicas }, (s, { i }) => {
      if (!hasItem(s, i)) return;
      return s.spend(deletions).set(stored, i, p.tombstones === "none" ? "nothing" : "tombstone");
    });

    // A replica sends its entry to another. To keep the model small, each link carries one message at a time.
    m.action("Gossip", { from: replicas, to: replicas }, (s, { from, to }) => {
      const entry = s.get(stored, from);
      const isLinkFree = s.mailbox(net, to, from).isEmpty(); // the receiver comes first, then the sender
      if (from === to || entry === "nothing" || !isLinkFree) return;
      return s.send(net, { type: "Have", from, to, entry });
    });

    // A tombstone replaces the item. A replica that has nothing takes the item, as it may have missed the write.
    m.receive("Merge", net, "Have", (s, { to, entry }) => {
      const mine = s.get(stored, to);
      if (entry === "tombstone" && mine === "item") return s.set(stored, to, "tombstone");
      if (entry === "item" && mine === "nothing") return s.set(stored, to, "item");
      return s;
    });

    // A replica removes the tombstone, to get the space back.
    m.action("Purge", { i: replicas }, (s, { i }) => {
      if (s.get(stored, i) !== "tombstone" || !mayPurge(s, i)) return;
      return s.set(stored, i, "nothing");
    });

    // This must be true of every step.
    m.stepProperty(
      "StaysDeleted",
      { i: replicas },
      (before, after, { i }) => hasItem(before, i) || !hasItem(after, i),
      { meaning: "the item never comes back to a replica that has deleted it" },
    );
    // This must be true in some state, and the system may stop there. Stopping elsewhere is reported as a deadlock.
    const isGone = (s: StateView) => replicas.every((i) => s.get(stored, i) === "nothing");
    m.reachable("GoneEverywhere", isGone);
    m.final("Gone", isGone);

    m.simplifies({
      "no rewrites": "The item is not written again.",
      "global view": "A replica sees the whole system when it decides to purge.",
      "one message": "Each link carries one message at a time.",
    });
  },
});

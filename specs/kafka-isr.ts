/**
 * Kafka: a delayed request adds a broker to the in-sync replicas (ISR) after that broker has lost its disk.
 *
 * Source: KAFKA-14617 and KIP-903, with pull requests #13408 and #13489 of apache/kafka (Kafka 3.5, KRaft mode).
 *
 * A partition's leader asks the controller to add a follower that has caught up. The controller refuses the request if
 * the partition has changed since, or if the follower is fenced. A follower outside the ISR can fail and return without
 * a change of the partition. In the repair, the request names the follower's broker epoch, which changes when it returns.
 *
 * Only AlterPartition requests are delayed. Fetches, replies and metadata arrive at once, and the controller fences a
 * broker as soon as it fails. Only followers fail. A log is its length, because followers truncate at each election.
 *
 * Writes, elections and disk losses are bounded. LeaderHasCommitted says that the leader has every committed record.
 */
import { defineSpec, faultBudget, flag, integer, type ModelValue, type State } from "dscheck";
import { Record, Set } from "immutable";

type Broker = ModelValue<"broker">;
interface AlterPartition {
  readonly type: "AlterPartition";
  readonly from: Broker;
  readonly to: ModelValue<"controller">;
  readonly partitionEpoch: number;
  readonly add: Broker;
  readonly brokerEpoch: number;
}

// The controller keeps these two records.
const Partition = Record({ leader: null as Broker | null, isr: Set<Broker>(), epoch: 0 }, "Partition");
const Registration = Record({ brokerEpoch: 0, isFenced: false }, "Registration");

export default defineSpec({
  name: "kafka-isr",
  summary: "Kafka: a delayed request adds a broker with an empty disk to the in-sync replicas",
  source: "KAFKA-14617, KIP-903",
  parameters: {
    nodes: integer({ default: 2, min: 2, max: 5, meaning: "brokers with a replica of the partition" }),
    writes: integer({ default: 1, min: 1, max: 4, meaning: "records that producers write" }),
    elections: integer({ default: 1, max: 4, meaning: "changes of the leader" }),
    diskLoss: faultBudget({ default: 1, meaning: "followers that fail and lose their disk" }),
    checksEpoch: flag({ default: false, meaning: "the repair: the controller checks the broker epoch" }),
  },
  // Each request travels over TCP and gets one reply. The leader would mistake a second refusal for that of its next request.
  notTolerated: ["duplication"],
  model(m, p) {
    const brokers = m.scalarset("broker", p.nodes);
    const controllers = m.scalarset("controller", 1);
    const partition = m.cell("partition", Partition());
    const registration = m.perNode("registration", brokers, Registration());
    const logEnd = m.perNode("logEnd", brokers, 0);
    // The leader's state: the number of committed records, and the follower that it has asked the controller to add.
    const highWatermark = m.cell("highWatermark", 0);
    const adding = m.cell<Broker | null>("adding", null);
    const net = m.network<AlterPartition>("net", controllers, { kind: "bag", from: brokers });
    const writes = m.budget("writes", p.writes);
    const elections = m.budget("elections", p.elections);
    const diskLoss = m.faultBudget("diskLoss", p.diskLoss);

    m.initial((s, arrange) => {
      const leader = arrange(brokers)[0]!;
      return s.set(partition, Partition({ leader, isr: Set([leader]) }));
    });

    /** The controller changes the partition. The new epoch makes the leader's open request obsolete. */
    const change = (s: State, fields: { leader?: Broker; isr?: Set<Broker> }): State =>
      s.update(partition, (now) => now.merge({ ...fields, epoch: now.epoch + 1 })).set(adding, null);

    // Leader i appends a record.
    m.action(
      "Produce",
      { i: brokers },
      (s, { i }) => s.get(partition).leader === i && s.spend(writes).update(logEnd, i, (end) => end + 1),
    );

    // Follower i copies a record from the leader.
    m.action("Fetch", { i: brokers }, (s, { i }) => {
      const isBehind = s.get(logEnd, i) < s.get(logEnd, s.get(partition).leader!);
      return isBehind && !s.get(registration, i).isFenced && s.update(logEnd, i, (end) => end + 1);
    });

    // Leader i commits a record that the ISR has. It also waits for a follower that it has asked to add.
    m.action("Commit", { i: brokers }, (s, { i }) => {
      const { leader, isr } = s.get(partition);
      const next = s.get(highWatermark) + 1;
      const waitsFor = brokers.filter((j) => isr.has(j) || j === s.get(adding));
      return leader === i && waitsFor.every((j) => s.get(logEnd, j) >= next) && s.set(highWatermark, next);
    });

    // Leader i learns from a fetch request that follower j has caught up, and asks the controller to add j to the ISR.
    m.action("ExpandIsr", { i: brokers, j: brokers }, (s, { i, j }) => {
      const { leader, isr, epoch } = s.get(partition);
      const { brokerEpoch, isFenced } = s.get(registration, j);
      if (leader !== i || s.get(adding) !== null) return;
      if (isr.has(j) || isFenced || s.get(logEnd, j) < s.get(highWatermark)) return;
      const request = {
        type: "AlterPartition",
        from: i,
        partitionEpoch: epoch,
        add: j,
        brokerEpoch,
      } as const;
      return s.set(adding, j).send(
        net,
        controllers.map((to) => ({ ...request, to })),
      );
    });

    // The controller adds the follower to the ISR, or refuses the request.
    m.receive("HandleAlterPartition", net, "AlterPartition", (s, { partitionEpoch, add, brokerEpoch }) => {
      const { isr, epoch } = s.get(partition);
      if (partitionEpoch !== epoch) return s;
      const now = s.get(registration, add);
      const isEligible = !now.isFenced && (!p.checksEpoch || brokerEpoch === now.brokerEpoch);
      return isEligible ? change(s, { isr: isr.add(add) }) : s.set(adding, null);
    });

    // Follower i fails and loses its log. The controller fences it, and removes it from the ISR if it is a member.
    m.action(
      "LoseDisk",
      { i: brokers },
      (s, { i }) => {
        const { leader, isr } = s.get(partition);
        if (leader === i || s.get(registration, i).isFenced) return;
        const failed = s
          .spend(diskLoss)
          .set(logEnd, i, 0)
          .update(registration, i, (now) => now.set("isFenced", true));
        return isr.has(i) ? change(failed, { isr: isr.delete(i) }) : failed;
      },
      { fault: true },
    );

    // Broker i starts again. The controller gives it a new broker epoch, and unfences it.
    m.action("Register", { i: brokers }, (s, { i }) => {
      const { brokerEpoch, isFenced } = s.get(registration, i);
      return isFenced && s.set(registration, i, Registration({ brokerEpoch: brokerEpoch + 1 }));
    });

    // The controller makes ISR member i the leader. The followers drop the records that i lacks.
    m.action("Elect", { i: brokers }, (s, { i }) => {
      const { leader, isr } = s.get(partition);
      if (leader === i || !isr.has(i)) return;
      const elected = change(s.spend(elections), { leader: i });
      const limit = s.get(logEnd, i);
      return brokers.reduce((next, j) => next.update(logEnd, j, (end) => Math.min(end, limit)), elected);
    });

    m.invariant(
      "LeaderHasCommitted",
      (s) => s.get(logEnd, s.get(partition).leader!) >= s.get(highWatermark),
      {
        premise: (s) => s.get(highWatermark) > 0,
        meaning: "the leader has every committed record",
      },
    );
    m.reachable(
      "Rejoined",
      (s) =>
        s.get(highWatermark) > 0 && s.get(partition).isr.some((i) => s.get(registration, i).brokerEpoch > 0),
      {
        expected: p.diskLoss > 0,
        meaning: "a record is committed, and a broker that lost its disk is in the ISR",
      },
    );

    m.simplifies({
      "prompt messages": "Only AlterPartition requests are delayed.",
      "prompt fencing": "The controller fences a broker as soon as it fails.",
      "reliable leader": "Only followers fail.",
      "log lengths": "A log is only its length.",
    });
  },
});

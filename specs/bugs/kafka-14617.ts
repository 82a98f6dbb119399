/** Kafka: a broker with an empty disk joins the in-sync replicas. */
import type { PublishedBug } from "dscheck";

export default {
  id: "kafka-14617",
  system: "Kafka",
  kind: "automaton",
  symptom:
    "A broker with an empty disk joins the in-sync replicas, and committed records are lost when it leads",
  cause:
    "The leader's request to add a follower to the in-sync replicas is delayed, and the controller grants it after that follower has restarted with an empty disk.",
  repair:
    "The request names the broker epoch with which the follower caught up, and the controller refuses the request if that epoch is no longer current.",
  happened:
    "KIP-903, the design for KAFKA-14617, gives the scenario. Leader A is the only in-sync replica, and sends AlterPartition to add B. B fails and is fenced, which does not change the partition. B registers again with a new disk. The request then arrives and adds B, whose log is empty. Kafka 3.5 puts broker epochs into Fetch and AlterPartition requests, and repairs only KRaft mode.",
  inference:
    "The model delays only AlterPartition requests, and only followers fail. So it does not cover the loss of the last in-sync replica, or the race between fetch requests that KAFKA-15221 repaired later.",
  sources: [
    "https://cwiki.apache.org/confluence/display/KAFKA/KIP-903%3A+Replicas+with+stale+broker+epoch+should+not+be+allowed+to+join+the+ISR",
    "https://github.com/apache/kafka/pull/13408",
    "https://github.com/apache/kafka/pull/13489",
  ],
  runs: [
    {
      shows: "a delayed request adds a broker that has lost its disk, and that broker becomes the leader",
      spec: "kafka-isr.ts",
      parameters: {},
      expect: "violated:LeaderHasCommitted",
      steps: 8,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the controller refuses a request with an old broker epoch",
      spec: "kafka-isr.ts",
      parameters: { checksEpoch: true },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
    {
      shows: "repaired, with three brokers, two writes, two elections and two lost disks",
      spec: "kafka-isr.ts",
      parameters: { checksEpoch: true, nodes: 3, writes: 2, elections: 2, diskLoss: 2 },
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;

/** ZooKeeper: the counter of a zxid overflows into its epoch. */
import type { PublishedBug } from "dscheck";

const spec = "zab/reports/zk-1277.ts";

export default {
  id: "zk-1277",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "The service stops when the 32-bit counter of the zxid overflows",
  cause:
    "The counter of a zxid overflows into its epoch, so a leader uses an epoch that it has not established.",
  repair: "A leader must resign before its counter overflows, so that an election starts a new epoch.",
  happened:
    "A zxid has 32 bits for the epoch and 32 for a counter, which lasts about 50 days at 1,000 writes a second. Without the repair, the test of an overflow hung and lost its connection. A repaired leader forces an election.",
  inference:
    "The cause is inferred from the repair, its test and a later pull request, and not taken from the original report. The model's counter has room for one transaction.",
  whyNoSymptom:
    "The trace ends before the outage, because the search stops when a log has a zxid of a future epoch.",
  sources: [
    "https://github.com/apache/zookeeper/blob/081e278a1fb34d88e3fc2c757d550c7726e50d4b/zookeeper-server/src/test/java/org/apache/zookeeper/server/ZxidRolloverTest.java",
    "https://github.com/apache/zookeeper/pull/262",
  ],
  runs: [
    {
      shows: "a leader proposes a zxid of the next epoch",
      spec,
      parameters: {},
      expect: "violated:TailEpoch",
      steps: 9,
      seconds: 2,
    },
    {
      shows: "repaired: a leader resigns when its counter is full",
      spec,
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

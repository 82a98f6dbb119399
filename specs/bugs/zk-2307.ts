/** ZooKeeper: a failed write leaves the stored acceptedEpoch below currentEpoch. */
import type { PublishedBug } from "dscheck";

const spec = "zab/reports/zk-2307.ts";

export default {
  id: "zk-2307",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A server refuses to start, because its accepted epoch is less than its current epoch",
  cause:
    "A follower changes acceptedEpoch in memory before it writes the file, so it does not repeat a failed write when it joins again and stores currentEpoch.",
  repair: "Write the file first, and change the value in memory only if the write succeeds.",
  happened:
    "A server did not start, because its stored acceptedEpoch was less than its stored currentEpoch. The repair writes each epoch to its file before it changes the value in memory. The repair's test makes one server's writes of acceptedEpoch fail.",
  inference:
    "The order of events is inferred from the repair and its test. In the model, only a follower's write of acceptedEpoch can fail, although the repair also covers currentEpoch.",
  whyNoSymptom:
    "The trace ends before the failed start, because the search stops when the two files disagree.",
  sources: ["https://github.com/apache/zookeeper/pull/1145"],
  runs: [
    {
      shows: "a follower stores a current epoch that its acceptedEpoch file lacks",
      spec,
      parameters: {},
      expect: "violated:CouldStart",
      steps: 13,
      seconds: 2,
    },
    {
      shows: "repaired: a failed write leaves the value in memory unchanged",
      spec,
      parameters: { fixed: true, restart: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

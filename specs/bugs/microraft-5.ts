/** MicroRaft's scenario 5: a partition. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-5",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "A network partition isolates the leader",
  cause:
    "The majority elects a new leader while the isolated leader still accepts operations, so the cluster has two leaders.",
  repair:
    "Every commit requires a majority, so the old leader cannot commit an operation that it accepts after the new leader is elected.",
  happened:
    "There may be two leaders, but only one of them is functional. The old leader never commits an operation that it accepts after the new leader was elected.",
  inference:
    'MicroRaft promises "only one functional leader". The model checks this promise as follows: if an old leader accepts an operation while a leader of a later term exists, the old leader never commits that operation in its old term.',
  whyNoSymptom:
    "MicroRaft survives this fault, so the trace shows instead what goes wrong without the safeguard.",
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows: "with the safeguard: during a partition, only one leader can commit new operations",
      spec: "raft-clients.ts",
      parameters: { operations: 2, partition: 1 },
      expect: "holds",
      steps: null,
      seconds: 5,
      isMainRepair: true,
    },
    {
      shows: "if a quorum is smaller than a majority, two leaders can commit new operations",
      spec: "raft-clients.ts",
      parameters: { partition: 1, bug: "quorum-off-by-one" },
      properties: ["FunctionalLeader"],
      expect: "violated:FunctionalLeader",
      steps: 4,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

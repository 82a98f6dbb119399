/** MicroRaft's scenario 4: failure of a majority. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-4",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "A majority of the servers fail",
  cause: "Without a majority, the leader cannot commit any operation that it accepts.",
  repair:
    "No safeguard keeps the cluster available, so MicroRaft's leader steps down and reports that the outcome of its pending operations is unknown.",
  happened:
    "While a majority is down, the leader cannot commit the operations that it accepts. The leader steps down, and the outcome of its pending operations is unknown.",
  inference: null,
  whyNoSymptom: "This fault violates no safety property, so there is no trace.",
  whyNoRepair:
    "Nothing can repair the loss of a majority, so the run checks only that the cluster stays safe.",
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows: "the safety properties hold even if two of three servers crash permanently",
      spec: "raft-clients.ts",
      parameters: { operations: 2, crash: 2 },
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;

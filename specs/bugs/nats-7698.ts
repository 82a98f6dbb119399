/** NATS: a leader that steps down forgets its vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "nats-7698",
  system: "NATS",
  kind: "protocol",
  symptom: "Two leaders are elected in one term after a leader steps down",
  cause: "A leader resets its vote when it steps down, so it can vote twice in one term.",
  repair: "A server must keep its vote until its term changes.",
  happened:
    "A server reset its vote when it stepped down as leader, and during a leadership transfer. It could then vote again in the same term.",
  inference: "The model leaves out the reset of the vote during a leadership transfer.",
  sources: ["https://github.com/nats-io/nats-server/pull/7698"],
  runs: [
    {
      shows: "a leader that steps down forgets its vote",
      spec: "raft/reports/nats-7698.ts",
      parameters: {},
      properties: ["ElectionSafety"],
      expect: "violated:ElectionSafety",
      steps: 9,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a server keeps its vote until its term changes",
      spec: "raft/reports/nats-7698.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

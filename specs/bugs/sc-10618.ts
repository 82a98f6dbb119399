/** ScyllaDB: a candidate does not count its own vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "sc-10618",
  system: "ScyllaDB",
  symptom: "No leader is elected after the leader has given up its vote",
  happened:
    "In a joint configuration a candidate with a vote in the old half alone did not vote for itself, and no other server could win.",
  inference: "The leader is removed from the new half here; in the report it stays without a vote.",
  sources: ["https://github.com/scylladb/scylladb/issues/10618"],
  runs: [
    {
      shows: "a candidate lacks its own vote",
      spec: "raft/reports/sc-10618.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 6,
      seconds: 1,
    },
    {
      shows: "repaired: it votes for itself in the old half",
      spec: "raft/reports/sc-10618.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

/** ScyllaDB: a candidate does not count its own vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "sc-10618",
  system: "ScyllaDB",
  kind: "protocol",
  symptom: "No leader is elected after the leader becomes a non-voter",
  cause:
    "During joint consensus, the only server that could win the election does not count its own vote, because that server is a voter only in the old configuration.",
  repair:
    "A candidate that is a voter in the old configuration must count its own vote towards that configuration's quorum.",
  happened:
    "In a joint configuration, a candidate that was a voter only in the old configuration did not vote for itself. No other server could win the election.",
  inference:
    "In the model, the new configuration removes the leader. In the report, it keeps the leader as a non-voter.",
  sources: ["https://github.com/scylladb/scylladb/issues/10618"],
  runs: [
    {
      shows: "a candidate does not count its own vote, so no server can win an election",
      spec: "raft/reports/sc-10618.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 6,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the candidate counts its own vote in the old configuration",
      spec: "raft/reports/sc-10618.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

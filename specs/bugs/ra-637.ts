/** Ra: a follower acknowledges entries that it has not written. */
import type { PublishedBug } from "dscheck";

export default {
  id: "ra-637",
  system: "RabbitMQ Ra",
  kind: "protocol",
  symptom: "A leader commits entries that a follower has not written, so a crash can lose them",
  cause:
    "A follower keeps its last written index when a new leader overwrites its entries, and so acknowledges the new entries before they are on disk.",
  repair: "A follower must lower its last written index when it truncates its log.",
  happened:
    "The pull request says that ra_log:write/2 left the last written index unchanged in a truncation. The follower's reply then had too high an index, so the leader could commit too early. It names failed assertions and data loss as consequences, and lowers the index.",
  inference:
    "The restart and the election that lose the entry are ours. Ra puts the last written index into its reply, whereas the model delays the reply until that index covers the request.",
  sources: ["https://github.com/rabbitmq/ra/pull/637"],
  runs: [
    {
      shows: "a new leader lacks an entry that a follower acknowledged and lost",
      spec: "raft/reports/ra-637.ts",
      parameters: { maxElections: 3 },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 14,
      seconds: 6,
      isSymptom: true,
    },
    {
      shows: "repaired: a truncation lowers the last written index",
      spec: "raft/reports/ra-637.ts",
      parameters: { maxElections: 3, fixed: true },
      expect: "holds",
      steps: null,
      seconds: 20,
      isMainRepair: true,
    },
    {
      shows: "a follower acknowledges an entry that is not on its disk",
      spec: "raft/reports/ra-637.ts",
      parameters: {},
      properties: ["AcknowledgedIsDurable"],
      expect: "violated:AcknowledgedIsDurable",
      steps: 10,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;

/** ScyllaDB: a leader does not ask a demoted voter to confirm a read. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/sc-29226.ts";

export default {
  id: "sc-29226",
  system: "ScyllaDB",
  kind: "protocol",
  symptom: "A read barrier stalls while a voter becomes a non-voter",
  cause:
    "In a joint configuration, a leader does not ask a demoted voter to confirm a read, although that server counts towards the quorum of the old configuration.",
  repair: "A leader must ask every server that is a voter in the old or the new configuration.",
  happened:
    "The pull request says that the leader took a demoted server's right to vote only from the new configuration. So read barriers skipped that server, and could stall if other servers were slow. The pull request calls the bug non-critical. Its repair consults both configurations.",
  inference:
    "In the model, the new configuration removes the server. In ScyllaDB, only a server that stays as a non-voter is skipped. The model has two servers, so the read stalls without a slow one. ScyllaDB repeats its requests, and its stall should end when the leader leaves the joint configuration. The model does not force the leader to leave it.",
  sources: [
    "https://github.com/scylladb/scylladb/pull/29226",
    "https://github.com/scylladb/scylladb/commit/850db950f8ad07a8d9f41466c1c36933b304d1c7",
  ],
  runs: [
    {
      shows: "the servers that a leader asks cannot confirm its read",
      spec,
      parameters: { catchUp: true },
      expect: "violated:ReadAsksEnoughServers",
      steps: 8,
      seconds: 2,
    },
    {
      shows: "repaired: the leader asks the voters of both configurations",
      spec,
      parameters: { catchUp: true, fixed: true },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
    {
      shows: "the read stays unanswered for as long as the joint configuration lasts",
      spec,
      parameters: { catchUp: true },
      properties: ["PendingReadFinishes"],
      expect: "violated:PendingReadFinishes",
      steps: 12,
      seconds: 2,
      isSymptom: true,
    },
  ],
} satisfies PublishedBug;

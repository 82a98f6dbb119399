/** NATS: a leader empties its log when a response has a later term. */
import type { PublishedBug } from "dscheck";

export default {
  id: "nats-5689",
  system: "NATS",
  kind: "protocol",
  symptom: "A leader loses its whole log when a follower has a later term",
  cause: "A leader erases its log when it receives an AppendEntries response with a later term.",
  repair: "A leader that sees a later term must step down and keep its log.",
  happened:
    "A leader erased its log when an AppendEntries response had a later term. The former leader could then vote for a server whose log was out of date.",
  inference:
    "The trace ends as soon as too few servers store a committed entry. In the real bug, the former leader could then vote for a server with an out-of-date log; the trace does not show that vote.",
  sources: ["https://github.com/nats-io/nats-server/pull/5689"],
  runs: [
    {
      shows: "a leader erases its log after a response with a later term",
      spec: "raft/reports/nats-5689.ts",
      parameters: {},
      properties: ["QuorumHoldsCommittedEver"],
      expect: "violated:QuorumHoldsCommittedEver",
      steps: 13,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader steps down and keeps its log",
      spec: "raft/reports/nats-5689.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

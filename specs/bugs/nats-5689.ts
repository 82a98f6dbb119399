/** NATS: a leader empties its log when a response has a later term. */
import type { PublishedBug } from "dscheck";

export default {
  id: "nats-5689",
  system: "NATS",
  symptom: "A leader loses its whole log when a follower has a later term",
  happened:
    "A leader reset its log when the answer to an AppendEntries had a later term. It could then vote for a server that was behind.",
  inference: "The trace ends when a committed entry is on too few servers, before such a vote.",
  sources: ["https://github.com/nats-io/nats-server/pull/5689"],
  runs: [
    {
      shows: "an answer with a later term empties the log",
      spec: "raft/reports/nats-5689.ts",
      parameters: {},
      properties: ["QuorumHoldsCommittedEver"],
      expect: "violated:QuorumHoldsCommittedEver",
      steps: 13,
      seconds: 1,
    },
    {
      shows: "repaired: the leader steps down and keeps its log",
      spec: "raft/reports/nats-5689.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

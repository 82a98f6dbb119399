/** Zab: bugs in how a new leader chooses its initial history. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-history",
  system: "Zab",
  symptom: "A new leader lacks a committed transaction, or brings back one that must not return",
  happened:
    "A new leader takes the history of the server that came to the latest epoch, and among those the one with the latest transaction. Each half of the rule alone is wrong, and so are the leader's own history and the longest one. Without the epoch an old transaction is committed that the leader of a later epoch never had.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "the leader keeps its own history",
      spec,
      parameters: { requests: 1, bug: "own-history" },
      expect: "violated:LeaderCompleteness",
      steps: 17,
      seconds: 1,
    },
    {
      shows: "the latest epoch alone decides",
      spec,
      parameters: { requests: 1, disconnect: 2, bug: "history-by-epoch-alone" },
      expect: "violated:LeaderCompleteness",
      steps: 21,
      seconds: 3,
    },
    {
      shows: "the latest transaction alone decides",
      spec,
      parameters: { requests: 2, disconnect: 2, bug: "history-by-zxid-alone" },
      expect: "violated:PrimaryIntegrity",
      steps: 24,
      seconds: 7,
    },
    {
      shows: "the longest history is taken: a committed transaction is lost",
      spec,
      parameters: { requests: 2, disconnect: 2, bug: "longest-history" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 26,
      seconds: 9,
    },
    {
      shows: "right: the latest epoch, then the latest transaction",
      spec,
      parameters: { requests: 2, disconnect: 2 },
      expect: "holds",
      steps: null,
      seconds: 10,
    },
  ],
} satisfies PublishedBug;

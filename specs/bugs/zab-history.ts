/** Zab: bugs in how a new leader chooses its initial history. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-history",
  system: "Zab",
  symptom: "A new leader lacks a committed transaction, or restores a transaction that must stay discarded",
  cause:
    "A new leader chooses the wrong history (log) to start from: it keeps its own, takes the longest, compares histories only by epoch, or compares them only by their last transaction.",
  repair:
    "A new leader must choose the history with the latest epoch, and break ties by the latest transaction.",
  happened:
    "A new leader takes the history of the server with the latest epoch. If several servers have that epoch, it takes the history with the latest transaction. Using only one half of this rule is wrong. It is also wrong to take the leader's own history or the longest history. If the leader ignores the epoch, it can commit an old transaction that the leader of a later epoch never had.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "a new leader keeps its own history, and lacks a committed transaction",
      spec,
      parameters: { requests: 1, bug: "own-history" },
      expect: "violated:LeaderCompleteness",
      steps: 17,
      seconds: 1,
    },
    {
      shows: "a new leader compares histories only by epoch, and lacks a committed transaction",
      spec,
      parameters: { requests: 1, disconnect: 2, bug: "history-by-epoch-alone" },
      expect: "violated:LeaderCompleteness",
      steps: 21,
      seconds: 3,
    },
    {
      shows:
        "a new leader compares histories only by their last transaction, and restores a discarded transaction",
      spec,
      parameters: { requests: 2, disconnect: 2, bug: "history-by-zxid-alone" },
      expect: "violated:PrimaryIntegrity",
      steps: 24,
      seconds: 7,
    },
    {
      shows: "a new leader takes the longest history, and lacks a committed transaction",
      spec,
      parameters: { requests: 2, disconnect: 2, bug: "longest-history" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 26,
      seconds: 9,
    },
    {
      shows: "repaired: a new leader compares histories by epoch first, and then by their last transaction",
      spec,
      parameters: { requests: 2, disconnect: 2 },
      expect: "holds",
      steps: null,
      seconds: 10,
    },
  ],
} satisfies PublishedBug;

/** Zab: bugs in how a new leader chooses its initial history. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-history",
  system: "Zab",
  kind: "protocol",
  symptom: "A new leader lacks a committed transaction, or restores a transaction that must stay discarded",
  cause:
    "A new leader misses the most recent history (log) in its quorum because it keeps its own history, takes the longest one, or compares only epochs (terms) or only last transactions.",
  repair:
    "A new leader must choose the history with the latest epoch, and break ties by the latest transaction.",
  happened:
    "A new leader must adopt the history (log) of the server with the latest epoch (term). If several servers have that epoch, the leader must choose the one with the latest transaction. Comparing only the epochs, or only the transactions, is wrong. Always taking the leader's own history, or the longest history, is also wrong. For example, a leader that ignores epochs can commit an old transaction that was already discarded in a later epoch.",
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
      isSymptom: true,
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
      seconds: 4,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** dqlite: a follower keeps an entry whose write failed. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-450",
  system: "dqlite",
  kind: "protocol",
  symptom: "After a disk error, a follower aborts when it must truncate its log",
  cause:
    "A follower keeps an entry in memory after the write of that entry has failed, and later tries to remove the entry from disk.",
  repair:
    "When a write fails, the follower must remove the entry from memory and cancel the writes that are queued after it.",
  happened:
    'In Jepsen tests with partitions and disk faults, servers failed the assertion "index < uv->append_next_index". A follower kept an entry in memory although the write of that entry had failed. The repair removes the entry, and cancels the writes that are queued after it.',
  inference:
    "The order of events is inferred, because the report has no trace. Queued writes are not modelled.",
  sources: ["https://github.com/canonical/raft/issues/450", "https://github.com/canonical/raft/pull/466"],
  runs: [
    {
      shows:
        "a follower tries to remove an entry from disk although it never wrote that entry, so the assertion from the bug report fails",
      spec: "dqlite.ts",
      parameters: { nodes: 5, snapshots: 0, restart: 0, writeError: 1, defect: "failed-write-kept" },
      properties: [],
      expect: "violated:HandleAppendEntries",
      steps: 13,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "repaired: a follower removes an entry whose write failed",
      spec: "dqlite.ts",
      parameters: { nodes: 5, snapshots: 0, restart: 0, writeError: 1 },
      expect: "holds",
      steps: null,
      seconds: 23,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

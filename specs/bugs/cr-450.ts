/** dqlite: a follower keeps an entry whose write failed. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-450",
  system: "dqlite",
  symptom: "After a disk error a follower aborts when it must truncate its log",
  happened:
    "In Jepsen runs with partitions and disk faults, servers failed the assertion index < uv->append_next_index. A follower kept an entry in memory although its write had failed. The repair removes that entry, and cancels the writes that are queued behind it.",
  inference: "The order of events, since the report has no trace. Queued writes are not modelled.",
  sources: ["https://github.com/canonical/raft/issues/450", "https://github.com/canonical/raft/pull/466"],
  runs: [
    {
      shows: "the published assertion: a follower truncates at an entry that it never wrote",
      spec: "dqlite.ts",
      parameters: { nodes: 5, snapshots: 0, restart: 0, writeError: 1, defect: "failed-write-kept" },
      properties: [],
      expect: "violated:HandleAppendEntries",
      steps: 13,
      seconds: 4,
    },
    {
      shows: "repaired: a follower removes an entry whose write failed",
      spec: "dqlite.ts",
      parameters: { nodes: 5, snapshots: 0, restart: 0, writeError: 1 },
      expect: "holds",
      steps: null,
      seconds: 45,
    },
  ],
} satisfies PublishedBug;

/** dqlite: a truncation is lost while a snapshot is taken. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-372",
  system: "dqlite",
  symptom: "After a snapshot, truncated entries stay on disk, and the server may fail to start",
  cause:
    "If a server truncates its log while it is taking a snapshot, it removes the entries from memory but never from disk.",
  repair: "The truncation must wait until the snapshot is finished, and then remove the entries from disk.",
  happened:
    "In Jepsen tests a server refused to start, because a closed segment (a log file) started after the end of the last snapshot. Snapshots and truncations each wait at a barrier for the open segments. The snapshot's barrier owned all open segments, so the truncation's barrier had no segment to wait for, and the truncation never ran on disk.",
  inference:
    "The model also loses a committed entry, but no such loss was reported. The traces do not show the server's refusal to start.",
  sources: ["https://github.com/canonical/raft/issues/372", "https://github.com/canonical/raft/pull/435"],
  runs: [
    {
      shows: "a snapshot makes a truncation fail, so the old entry stays on disk",
      spec: "dqlite.ts",
      parameters: { requests: 3, restart: 0, defect: "truncation-lost" },
      expect: "violated:DiskIsMemory",
      steps: 16,
      seconds: 3,
    },
    {
      shows: "a server reloads the old entry when it restarts, and a committed entry is lost",
      spec: "dqlite.ts",
      parameters: { maxElections: 3, requests: 3, defect: "truncation-lost" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 20,
      seconds: 19,
    },
    {
      shows: "repaired: a truncation waits for the snapshot",
      spec: "dqlite.ts",
      parameters: { requests: 3 },
      expect: "holds",
      steps: null,
      seconds: 30,
    },
  ],
} satisfies PublishedBug;

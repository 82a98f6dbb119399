/** dqlite: a truncation is lost while a snapshot is taken. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-372",
  system: "dqlite",
  kind: "protocol",
  symptom: "After a snapshot, truncated entries stay on disk, and the server may fail to start",
  cause:
    "If a server truncates its log while it is taking a snapshot, it removes the entries from memory but never from disk.",
  repair: "The truncation must wait until the snapshot is finished, and then remove the entries from disk.",
  happened:
    "In Jepsen tests a server refused to start, because there was a gap between its last snapshot and a closed log file. In this library, both a snapshot and a log truncation must wait until the open log files are closed. A snapshot was already waiting for all the open files, so no file was left for the truncation to wait for. As a result, the truncation was never triggered, and the truncated entries stayed on disk.",
  inference: "In the model, the bug can also lose a committed entry; no such loss was reported in dqlite.",
  whyNoSymptom:
    "The trace ends before a failed start, because the search stops when a truncated entry stays on disk.",
  sources: ["https://github.com/canonical/raft/issues/372", "https://github.com/canonical/raft/pull/435"],
  runs: [
    {
      shows: "a server truncates its log while it takes a snapshot, and the truncated entry stays on disk",
      spec: "dqlite.ts",
      parameters: { requests: 3, restart: 0, defect: "truncation-lost" },
      expect: "violated:DiskIsMemory",
      steps: 16,
      seconds: 3,
    },
    {
      shows: "a server restarts and reloads a truncated entry from disk, and a committed entry is lost",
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
      seconds: 9,
      isMainRepair: true,
    },
  ],
  real: {
    directory: "libraft",
    map: "raft-map.ts",
    needs: "a C compiler and libraft 0.15.0 (on Debian 12, the packages gcc, libraft-dev and libuv1-dev)",
    versions: [{ build: ["cc", "-o", "driver", "driver.c", "-lraft", "-luv"], isRepaired: false }],
  },
} satisfies PublishedBug;

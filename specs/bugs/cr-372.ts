/** dqlite: a truncation is lost while a snapshot is taken. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-372",
  system: "dqlite",
  symptom: "After a snapshot the log on disk keeps entries that were truncated, and the server may not start",
  happened:
    "In Jepsen runs a server refused to start, because a closed segment began after the end of the last snapshot. The barrier of a snapshot owned all open segments. The barrier of a truncation then had none to wait for, so the truncation never ran on disk.",
  inference:
    "The loss of a committed entry follows in the model, and was not reported. The traces do not show the refusal to start.",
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
      shows: "a restart reads the old entry, and a committed entry is lost",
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

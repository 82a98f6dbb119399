/** dqlite: two entries have the same index and term. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-320",
  system: "dqlite",
  kind: "protocol",
  symptom: "Servers apply different entries after the leader has a disk error",
  cause:
    "After a failed write, the leader removes an entry that it has already sent, and reuses the same index and term for another entry.",
  repair: "The leader must step down when a write to its log fails, as the issue's discussion proposes.",
  happened:
    "A leader sent an entry to its followers while it was still writing the entry to disk. When the write failed, the leader removed the entry and reused its index and term for another entry.",
  inference: "The model uses the repair that was proposed in the issue's discussion.",
  sources: ["https://github.com/canonical/raft/issues/320"],
  runs: [
    {
      shows: "two different entries have the same index and term",
      spec: "raft/reports/cr-320.ts",
      parameters: {},
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 12,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader steps down after a failed write",
      spec: "raft/reports/cr-320.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

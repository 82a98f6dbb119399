/** openraft: a snapshot leaves conflicting entries in the log. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-753",
  system: "openraft",
  kind: "protocol",
  symptom: "A follower that installed a snapshot can replicate wrong entries",
  cause:
    "A follower that installs a snapshot keeps its own entries at the indexes that the snapshot covers, even if they conflict with the snapshot.",
  repair: "A follower that installs a snapshot must discard all log entries that the snapshot covers.",
  happened:
    "A follower kept its own entries at the indexes that an installed snapshot covered. These entries could differ from the snapshot, and replicating them corrupted data.",
  inference:
    "The model changes one rule of Raft: a follower takes from a snapshot only the entries beyond the end of its log.",
  whyNoSymptom:
    "The trace ends before a wrong entry reaches other servers, because the search stops when the follower treats it as committed.",
  sources: ["https://github.com/databendlabs/openraft/pull/753"],
  runs: [
    {
      shows: "a snapshot leaves conflicting entries in the log",
      spec: "raft/reports/or-753.ts",
      parameters: {},
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 14,
      seconds: 2,
    },
    {
      shows: "repaired: a snapshot replaces all entries that it covers",
      spec: "raft/reports/or-753.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

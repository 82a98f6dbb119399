/** openraft: a snapshot leaves conflicting entries in the log. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-753",
  system: "openraft",
  symptom: "A follower that installed a snapshot can replicate wrong entries",
  happened:
    "A follower kept its own entries at the indexes that an installed snapshot covers. They could differ from those in the snapshot, and replicating them damaged data.",
  inference:
    "The trace ends when the follower counts such an entry as committed, before it sends it to another server.",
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
    },
  ],
} satisfies PublishedBug;

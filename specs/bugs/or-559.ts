/** openraft: a crash leaves a log that conflicts with its snapshot. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-559",
  system: "openraft",
  kind: "protocol",
  symptom: "After a crash, a server has log entries that conflict with its snapshot",
  cause:
    "A follower stores a snapshot first, and can crash before it deletes the entries that conflict with the snapshot.",
  repair: "A follower must delete conflicting entries before it stores a snapshot.",
  happened:
    "The pull request says that a crash could leave an installed snapshot and conflicting entries in the store together.",
  inference:
    "The model assumes that a starting server repairs its log only if the log is shorter than the snapshot, and that the repair deletes all uncommitted entries. Both searches start after twelve given steps.",
  sources: ["https://github.com/databendlabs/openraft/pull/559"],
  runs: [
    {
      shows: "a crash leaves a log that conflicts with its snapshot",
      spec: "raft/reports/or-559.ts",
      parameters: {},
      properties: ["LogMatchesSnapshot"],
      expect: "violated:LogMatchesSnapshot",
      steps: 3,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: conflicting entries are deleted first",
      spec: "raft/reports/or-559.ts",
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 6,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

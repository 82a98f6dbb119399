/** canonical/raft: a server forgets its vote when it starts a pre-vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-196",
  system: "dqlite",
  symptom: "Two leaders in one term",
  happened:
    "A server that began a pre-vote round forgot, on disk, whom it had voted for in its term, and could vote for another.",
  inference: null,
  sources: ["https://github.com/canonical/raft/issues/196", "https://github.com/canonical/raft/pull/247"],
  runs: [
    {
      shows: "two leaders in one term",
      spec: "raft-pre-vote.ts",
      parameters: { forgets: true },
      expect: "violated:ElectionSafety",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "repaired: pre-vote changes neither term nor vote",
      spec: "raft-pre-vote.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

/** canonical/raft: a server forgets its vote when it starts a pre-vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-196",
  system: "dqlite",
  kind: "protocol",
  symptom: "Two leaders are elected in one term",
  cause: "A server erases its stored vote when it starts a pre-vote, so it can vote twice in one term.",
  repair: "A pre-vote must not change the server's term or its vote.",
  happened:
    "A server that started a pre-vote erased its vote for the current term from disk. It could then vote for a second candidate in that term.",
  inference: null,
  sources: ["https://github.com/canonical/raft/issues/196", "https://github.com/canonical/raft/pull/247"],
  runs: [
    {
      shows: "a pre-vote erases a server's vote, and two leaders are elected in one term",
      spec: "raft-pre-vote.ts",
      parameters: { forgets: true },
      expect: "violated:ElectionSafety",
      steps: 11,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a pre-vote does not change the term or the vote",
      spec: "raft-pre-vote.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

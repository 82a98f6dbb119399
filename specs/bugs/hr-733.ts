/** hashicorp/raft: a follower commits a stale entry after an empty request. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/hr-733.ts";

export default {
  id: "hr-733",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A follower applies an entry of an earlier term that was never committed",
  cause:
    "A follower limits its commit index by the end of its own log, and a new leader's first request can be empty although its commit index covers the no-op.",
  repair: "A follower must limit its commit index by the last entry that the request covers.",
  happened:
    "A study by Antithesis describes a race at the start of a term. The leader's replicators start before its no-op exists, and one of them reads the commit index only after the other servers have committed that no-op. Its request has no entries, so a follower with a stale entry at the no-op's index accepts it, and applies that entry. The study's test sends such a request to one real follower, and passes with the study's patch.",
  inference:
    "In the model, every first request is empty, and no other message has a commit index beyond its last entry. The stale entry is the no-op of the previous leader. We read the study and its patch, but not the ticket, and know of no confirmation by the maintainers.",
  sources: [
    "https://github.com/antithesishq/hashicorp-raft-formalized/blob/abcc6e40ec7a082a480be956981f345aa989664c/antithesis-fm/patches/README.md",
    "https://github.com/hashicorp/raft/issues/733",
  ],
  runs: [
    {
      shows: "an empty request with a late commit index makes the old leader commit its own no-op",
      spec,
      parameters: {},
      properties: ["StateMachineSafety", "CommitIndexCoversStaleEntry"],
      expect: "violated:StateMachineSafety",
      steps: 13,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: a follower commits only what the request covers",
      spec,
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 5,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** canonical/raft: a leader commits entries of older terms by counting replicas. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-fig8",
  system: "dqlite",
  symptom: "A committed entry is overwritten by a later leader",
  happened:
    "Until pull request #336 (2022) a leader committed entries of older terms by counting who stores them, which figure 8 of the Raft paper shows to be unsafe.",
  inference: null,
  sources: [
    "https://github.com/canonical/raft/pull/336",
    "Ongaro, Ousterhout: In search of an understandable consensus algorithm, 2014, section 5.4.2",
  ],
  runs: [
    {
      shows: "the mistake: an entry of an older term is committed",
      spec: "raft.ts",
      parameters: { bug: "commit-old-term" },
      properties: ["LeaderCommitsOwnTerm"],
      expect: "violated:LeaderCommitsOwnTerm",
      steps: 10,
      seconds: 1,
    },
    {
      shows: "figure 8: two servers apply different entries",
      spec: "raft.ts",
      parameters: { bug: "commit-old-term", maxElections: 4, requests: 2, ghosts: false, lemmas: false },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 24,
      seconds: 60,
    },
    {
      shows: "repaired: an entry of the own term commits them",
      spec: "raft.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

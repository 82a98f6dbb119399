/** canonical/raft: a leader commits entries of older terms by counting replicas. */
import type { PublishedBug } from "dscheck";

export default {
  id: "cr-fig8",
  system: "dqlite",
  kind: "protocol",
  symptom: "A committed entry is overwritten by a later leader",
  cause:
    "A leader commits an entry of an older term as soon as a majority stores it, which figure 8 of the Raft paper shows to be unsafe.",
  repair:
    "A leader must count replicas only for entries of its own term, and commit older entries only together with such an entry.",
  happened:
    "Until pull request #336 (2022), a leader committed entries of older terms by counting their replicas. Figure 8 of the Raft paper shows that this is unsafe.",
  inference: null,
  whyNoSymptom:
    "The trace ends at the unsafe commit, because the search for the overwritten entry takes a minute; it is run 2 with --all.",
  sources: [
    "https://github.com/canonical/raft/pull/336",
    "Ongaro, Ousterhout: In search of an understandable consensus algorithm, 2014, section 5.4.2",
  ],
  runs: [
    {
      shows: "a leader commits an entry of an older term by counting its replicas",
      spec: "raft.ts",
      parameters: { bug: "commit-old-term" },
      properties: ["LeaderCommitsOwnTerm"],
      expect: "violated:LeaderCommitsOwnTerm",
      steps: 10,
      seconds: 1,
    },
    {
      shows: "figure 8 of the Raft paper: two servers apply different entries at the same index",
      spec: "raft.ts",
      parameters: { bug: "commit-old-term", maxElections: 4, requests: 2, ghosts: false, lemmas: false },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 24,
      seconds: 60,
    },
    {
      shows: "repaired: a leader commits older entries only together with an entry of its own term",
      spec: "raft.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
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

/** NuRaft: a voter with a fully compacted log votes for an outdated candidate. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/nuraft-668.ts";

export default {
  id: "nuraft-668",
  system: "NuRaft",
  kind: "protocol",
  symptom: "A server that has compacted its whole log votes for a candidate that lacks committed entries",
  cause:
    "A voter takes its last term from its log store, which reports term 0 when it is empty, so any candidate with an entry seems more up to date.",
  repair: "A voter with an empty log must take its last term from its snapshot.",
  happened:
    "An open pull request shows a follower whose snapshot ends at term 1 and index 5, and whose log is empty. It votes for a candidate whose log ends at term 1 and index 3. The pull request warns that this can violate leader completeness, and takes the term from the snapshot, as a candidate already does.",
  inference:
    "The report shows the wrong vote, and the election that it decides is ours. In the shortest trace, the voter is the old leader. A snapshot of the model discards all entries that it covers, whereas NuRaft can be configured to keep some.",
  sources: ["https://github.com/eBay/NuRaft/pull/668"],
  runs: [
    {
      shows: "a server with an empty log elects a candidate that lacks a committed entry",
      spec,
      parameters: {},
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 17,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "repaired: the voter takes its last term from its snapshot",
      spec,
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 10,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

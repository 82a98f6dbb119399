/** etcd: a vote request leaves before the candidate's term and entries are on disk. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/et-551.ts";

export default {
  id: "et-551",
  system: "etcd",
  kind: "protocol",
  symptom:
    "With asynchronous writes, a candidate that has lost a committed entry in a crash wins an election",
  cause:
    "A candidate asks for votes before its term and entries are on disk, so after a crash it campaigns for the same term with a shorter log and counts the old votes.",
  repair: "A vote request must wait until the candidate's term and entries are on disk.",
  happened:
    "A study by Antithesis runs this schedule on three nodes of the Raft library, with AsyncStorageWrites. The library holds responses back until their write ends, but not vote requests. A node campaigns with a committed entry that it has only in memory, crashes, and campaigns again. A delayed vote for the first request elects it. It then commits another entry at that index.",
  inference:
    "The trace ends at the election. The model joins the first campaign and the crash into one step, and its terms start without an empty entry. We read the study and its patch, but not the ticket or the pull request that it names, and know of no confirmation by the maintainers.",
  sources: [
    "https://github.com/antithesishq/etcd-raft-formalized/blob/b3c7c16e9c21d973a53a2894c4c9f33131121cd2/antithesis-fm/patches/README.md",
    "https://github.com/etcd-io/raft/issues/551",
    "https://github.com/etcd-io/raft/pull/550",
  ],
  runs: [
    {
      shows: "a candidate loses its term and a committed entry, and wins with a vote for its earlier log",
      spec,
      parameters: {},
      properties: ["LeaderCompleteness", "CommittedEntryIsQueued"],
      expect: "violated:LeaderCompleteness",
      steps: 12,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a vote request waits for the write",
      spec,
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 4,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

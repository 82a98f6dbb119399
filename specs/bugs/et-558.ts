/** etcd: a crash keeps a second membership change, but loses the commit of the first. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-lost-commit.ts";
const properties = [
  "LeaderCompleteness",
  "StateMachineSafety",
  "TwoChangesAfterCommitIndex",
  "ElectedAfterChange",
];

export default {
  id: "et-558",
  system: "etcd",
  kind: "protocol",
  symptom:
    "After a crash, a server wins with the voters from before two membership changes, and lacks a committed entry",
  cause:
    "A crash between two writes keeps a second membership change but loses the commit index that covers the first, so the server campaigns without either change.",
  repair: "A server must not campaign while its log has two membership changes that it has not applied.",
  happened:
    "A study by Antithesis runs this schedule on five nodes of the Raft library, and writes entries before the commit index, as the library's README allows. Three voters add a fourth and a fifth. One of the three crashes between the two writes for the second change. The leader commits an entry with the two new voters. The restarted server wins with two of the three old votes, and commits another entry at that index. The study's patch is the repair; one atomic write also avoids the bug.",
  inference:
    "The search and the check of the repair start after 40 given steps, which hold both changes and the leader's commit. The trace ends at the election. Terms start without an empty entry. We read the study and its patch, but not the ticket, and know of no confirmation by the maintainers.",
  sources: [
    "https://github.com/antithesishq/etcd-raft-formalized/blob/b3c7c16e9c21d973a53a2894c4c9f33131121cd2/antithesis-fm/patches/README.md",
    "https://github.com/etcd-io/raft/issues/558",
  ],
  runs: [
    {
      shows: "a server loses the commit of the first change, and wins with two of five votes",
      spec,
      parameters: {},
      properties,
      expect: "violated:LeaderCompleteness",
      steps: 4,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "repaired: a server with two unapplied changes does not campaign",
      spec,
      parameters: { fixed: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 15,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

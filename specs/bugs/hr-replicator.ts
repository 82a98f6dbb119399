/** hashicorp/raft: the replicator of a deposed leader sends one more request. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/hr-replicator.ts";
const properties = ["NoCommittedTruncation", "StateMachineSafety", "LeaderCompleteness"];
const delayed = { delayed: true, givenElections: 2, maxElections: 2 };

export default {
  id: "hr-replicator",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A follower commits an entry after a request of a deposed leader, and later deletes it",
  cause:
    "A replicator sleeps while its server loses the lead, and then sends a request in its old term with the server's present entries and commit index.",
  repair:
    "After it has built a request, a replicator must check that its server still leads the replicator's term.",
  happened:
    "A study by Antithesis derives this bug from the code, and says that none of its runs has shown it. A follower that is still in the old term accepts the late request, and commits an entry. The leader of a term in between lacks that entry, and overwrites it. The study says that this takes five servers. It has a patch, and names no ticket.",
  inference:
    "The order of the steps is ours: the deposed server itself wins the third term, so only the request's commit index is too new. The search and the check of the repair start after 21 given steps, which hold the three elections. The runs in which the failed request still arrives are our own scenario. We know of no confirmation by the maintainers.",
  sources: [
    "https://github.com/antithesishq/hashicorp-raft-formalized/blob/abcc6e40ec7a082a480be956981f345aa989664c/antithesis-fm/patches/README.md",
  ],
  runs: [
    {
      shows: "a request of term 1 carries a commit of term 3; the leader of term 2 overwrites that entry",
      spec,
      parameters: {},
      properties: ["NoCommittedTruncation", "SleepsThroughLaterCommit"],
      expect: "violated:NoCommittedTruncation",
      steps: 11,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "repaired: a replicator sends nothing after its term",
      spec,
      parameters: { fixed: true },
      properties: [...properties, "SleepsThroughLaterCommit"],
      expect: "holds",
      steps: null,
      seconds: 6,
      isMainRepair: true,
    },
    {
      shows: "two elections suffice if the failed request still arrives: it overwrites the committed entry",
      spec,
      parameters: delayed,
      properties: ["NoCommittedTruncation"],
      expect: "violated:NoCommittedTruncation",
      steps: 8,
      seconds: 3,
    },
    {
      shows: "repaired: the failed request does no harm",
      spec,
      parameters: { ...delayed, fixed: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;

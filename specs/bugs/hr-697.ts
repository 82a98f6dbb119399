/** hashicorp/raft: a conflicting entry survives the installation of a snapshot. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/hr-697.ts";

export default {
  id: "hr-697",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A follower installs a snapshot, and then rejects all further entries",
  cause:
    "A follower keeps a conflicting entry at the last index of a snapshot, so the leader's next entries never match its log.",
  repair: "A follower must discard a log that conflicts with the snapshot that it installs.",
  happened:
    "In a test with Antithesis, a follower had uncommitted entries that differed from the leader's. It kept them when it installed a snapshot. It rejected the next entries, got the snapshot again, and never caught up. A study by Antithesis also saw this in its runs, and two related faults with snapshots, which the model leaves out.",
  inference:
    "The model's leader repeats the rejected entries, and not the snapshot. The repair follows figure 13 of the Raft paper, as the report does. Both searches start after given steps, which create the conflict.",
  sources: [
    "https://github.com/hashicorp/raft/issues/697",
    "https://github.com/hashicorp/raft/pull/704",
    "https://github.com/antithesishq/hashicorp-raft-formalized/blob/abcc6e40ec7a082a480be956981f345aa989664c/antithesis-fm/patches/README.md",
  ],
  runs: [
    {
      shows: "a follower rejects the entry after its snapshot forever",
      spec,
      parameters: {},
      properties: ["FollowerCatchesUp"],
      expect: "violated:FollowerCatchesUp",
      steps: 10,
      seconds: 6,
      isSymptom: true,
    },
    {
      shows: "repaired: a snapshot replaces a conflicting log",
      spec,
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 6,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

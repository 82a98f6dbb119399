/** NebulaGraph: a follower rolls back entries that are committed. */
import type { PublishedBug } from "dscheck";

export default {
  id: "nebula-2483",
  system: "NebulaGraph",
  kind: "protocol",
  symptom: "After a conflict, a follower deletes committed entries",
  cause:
    "A follower whose log conflicts with a request rolls the log back to its own commit index, which may be behind that of the leader.",
  repair: "A follower must delete only the conflicting entry, and those after it.",
  happened:
    "A reader of the code noticed that the rollback can remove entries that are already committed, and changed it to follow the Raft paper.",
  inference:
    "The pull request gives its scenario only as a picture. The order of the messages comes from the search. The trace ends as soon as no majority stores a committed entry.",
  sources: ["https://github.com/vesoft-inc/nebula/pull/2483"],
  runs: [
    {
      shows: "a rollback deletes a committed entry",
      spec: "raft/reports/nebula-2483.ts",
      parameters: {},
      properties: ["CommittedOnMajority"],
      expect: "violated:CommittedOnMajority",
      steps: 16,
      seconds: 5,
      isSymptom: true,
    },
    {
      shows: "repaired: the follower deletes entries only from the conflict on",
      spec: "raft/reports/nebula-2483.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 15,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

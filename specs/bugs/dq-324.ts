/** dqlite: a wrong assertion fails on a leader that has removed itself. */
import type { PublishedBug } from "dscheck";

export default {
  id: "dq-324",
  system: "dqlite",
  kind: "protocol",
  symptom: "The leader aborts when it is removed from the cluster",
  cause:
    "The code wrongly asserts that a leader's own removal is the last entry in the log, so the leader aborts if it appends another entry before the removal is committed.",
  repair: "The assertion was deleted, because a leader may append entries until its removal is committed.",
  happened:
    "A leader that removes itself keeps leading until the removal is committed, and may append more entries in that time. When the write of such an entry finished, the code asserted that the last entry was the removal.",
  inference: null,
  sources: ["https://github.com/canonical/dqlite/issues/324", "https://github.com/canonical/raft/pull/233"],
  runs: [
    {
      shows: "the assertion fails when the leader writes another entry after its own removal",
      spec: "raft-members.ts",
      parameters: {
        nodes: 2,
        founders: 2,
        does: "remove-itself",
        changes: 1,
        requests: 1,
        pending: "one",
        writes: "late-asserting",
      },
      properties: [],
      expect: "violated:WriteDone",
      steps: 6,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the wrong assertion is deleted",
      spec: "raft-members.ts",
      parameters: {
        nodes: 2,
        founders: 2,
        does: "remove-itself",
        changes: 1,
        requests: 1,
        pending: "one",
        writes: "late",
      },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** dqlite: a wrong assertion fails on a leader that has removed itself. */
import type { PublishedBug } from "dscheck";

export default {
  id: "dq-324",
  system: "dqlite",
  symptom: "The leader aborts when it is removed from the cluster",
  happened:
    "A leader that removes itself leads until the change is committed, and may append entries after it. When such a write ended, the code asserted that the last entry is the change.",
  inference: null,
  sources: ["https://github.com/canonical/dqlite/issues/324", "https://github.com/canonical/raft/pull/233"],
  runs: [
    {
      shows: "the assertion, when the write of another entry than the change ends",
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
    },
    {
      shows: "repaired: nothing is asserted",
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
    },
  ],
} satisfies PublishedBug;

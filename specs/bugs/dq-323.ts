/** dqlite: a demoted leader remains the leader. */
import type { PublishedBug } from "dscheck";

export default {
  id: "dq-323",
  system: "dqlite",
  symptom: "After members were stopped, clients look for a leader for ever",
  happened:
    "A leader that was made a spare kept leading. A server of dqlite says who leads only if it has a vote itself, so everybody named the leader, and the leader knew of none.",
  inference: "The hand-over of roles is one step here, of two servers. The loop begins when it is done.",
  sources: [
    "https://github.com/canonical/dqlite/issues/323",
    "https://github.com/canonical/raft/issues/234",
    "https://github.com/canonical/raft/pull/235",
  ],
  runs: [
    {
      shows: "heartbeats of a leader that no client finds",
      spec: "dqlite-demotion.ts",
      parameters: { stepsDown: false },
      expect: "violated:LeaderFound",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "a leader without a vote",
      spec: "raft-members.ts",
      parameters: {
        nodes: 2,
        founders: 2,
        does: "demote-itself",
        changes: 1,
        requests: 0,
        pending: "one",
        leaves: "no-member",
      },
      expect: "violated:LeaderIsVoter",
      steps: 8,
      seconds: 1,
    },
    {
      shows: "repaired: it steps down, and another one is found",
      spec: "dqlite-demotion.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: it steps down when it has no vote",
      spec: "raft-members.ts",
      parameters: { nodes: 2, founders: 2, does: "demote-itself", changes: 1, requests: 0, pending: "one" },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

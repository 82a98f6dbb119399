/** dqlite: a demoted leader remains the leader. */
import type { PublishedBug } from "dscheck";

export default {
  id: "dq-323",
  system: "dqlite",
  symptom: "After some members are stopped, clients search for the leader forever",
  cause:
    "A leader that is demoted to a non-voter does not step down, so clients are redirected to a leader that, like every dqlite non-voter, answers that no leader is known.",
  repair: "A leader must step down when it commits a configuration in which it is not a voter.",
  happened:
    "A leader that was demoted to a spare (a non-voter) kept leading. In dqlite, only voters tell clients which server is the leader. So the other servers sent clients to the leader, and the leader answered that it knew of no leader.",
  inference:
    "The model has two servers, and demotes the leader in a single step. The trace in which clients search for the leader forever starts after that demotion.",
  sources: [
    "https://github.com/canonical/dqlite/issues/323",
    "https://github.com/canonical/raft/issues/234",
    "https://github.com/canonical/raft/pull/235",
  ],
  runs: [
    {
      shows: "a demoted leader keeps sending heartbeats, and clients never find a leader",
      spec: "dqlite-demotion.ts",
      parameters: { stepsDown: false },
      expect: "violated:LeaderFound",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "a leader is demoted to a non-voter and keeps leading",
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
      shows: "repaired: the demoted leader steps down, and clients find a new leader",
      spec: "dqlite-demotion.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: a leader steps down when it is no longer a voter",
      spec: "raft-members.ts",
      parameters: { nodes: 2, founders: 2, does: "demote-itself", changes: 1, requests: 0, pending: "one" },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

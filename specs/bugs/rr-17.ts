/** RedisRaft: any number of servers can be removed at once. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rr-17",
  system: "RedisRaft",
  kind: "protocol",
  symptom: "Acknowledged writes disappear after servers are removed during a partition",
  cause:
    "A leader can remove any number of servers without waiting for a commit, so an isolated leader can shrink its cluster until it alone is a quorum.",
  repair:
    "A leader must allow only one uncommitted membership change at a time, and must commit an entry of its own term before its first membership change.",
  happened:
    "RedisRaft allowed only one uncommitted addition of a server at a time, but any number of uncommitted removals. A removal takes effect as soon as it is appended to the log. An isolated leader could therefore remove all other servers, and then commit any entry alone. The developers first repaired this with a one-line change, and later made removal a two-phase operation.",
  inference:
    "The model has three servers; the report has five. The second condition of the repair matters only with four servers, which --all checks.",
  whyNoSymptom:
    "The trace ends before a write is lost, because the search stops at two disjoint quorums; with --all, run 2 overwrites a committed entry.",
  sources: [
    "https://github.com/RedisLabs/redisraft/issues/17",
    "https://github.com/RedisLabs/raft/pull/25",
    "https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
  ],
  runs: [
    {
      shows: "two quorums have no server in common",
      spec: "raft-members.ts",
      parameters: { pending: "unlimited" },
      properties: ["NoDisjointQuorums"],
      expect: "violated:NoDisjointQuorums",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "servers apply different entries at the same index",
      spec: "raft-members.ts",
      parameters: { pending: "unlimited" },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 12,
      seconds: 3,
    },
    {
      shows: "incomplete repair: one membership change at a time is safe with three servers",
      spec: "raft-members.ts",
      parameters: { pending: "one" },
      expect: "holds",
      steps: null,
      seconds: 3,
    },
    {
      shows:
        "incomplete repair: the leader makes only one membership change at a time, but with four servers, two quorums can still have no server in common (reported by Ongaro in 2015)",
      spec: "raft-members.ts",
      parameters: { nodes: 4, founders: 4, pending: "one", maxElections: 3, requests: 0 },
      properties: ["NoDisjointQuorums"],
      expect: "violated:NoDisjointQuorums",
      steps: 12,
      seconds: 4,
    },
    {
      shows:
        "repaired: four servers are safe if the leader also commits an entry of its own term before a membership change",
      spec: "raft-members.ts",
      parameters: { nodes: 4, founders: 4, maxElections: 3 },
      expect: "holds",
      steps: null,
      seconds: 60,
    },
    {
      shows:
        "repaired: a leader makes one membership change at a time, and first commits an entry of its own term",
      spec: "raft-members.ts",
      parameters: { pending: "one-after-own-entry" },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

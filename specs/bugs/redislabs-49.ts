/** RedisLabs/raft: a follower with a longer log refuses the snapshot forever. */
import type { PublishedBug } from "dscheck";

export default {
  id: "redislabs-49",
  system: "RedisLabs/raft",
  kind: "protocol",
  symptom: "A former leader refuses every snapshot, and does not catch up",
  cause:
    "A follower refuses a snapshot that is shorter than its log, even if that log conflicts with the leader's.",
  repair: "A follower must compare a snapshot with its commit index, not with the length of its log.",
  happened:
    "The second item of the report says that a follower with a mismatched log can keep refusing snapshots, until one is longer than its log.",
  inference:
    "The model sends the snapshot as one chunk, and the leader sends it again after each refusal. The repair is standard Raft. Both searches start after seven given steps.",
  sources: ["https://github.com/RedisLabs/raft/issues/49"],
  runs: [
    {
      shows: "a follower with a longer log refuses the snapshot forever",
      spec: "raft/reports/redislabs-49.ts",
      parameters: {},
      properties: ["FollowerCatchesUp"],
      expect: "violated:FollowerCatchesUp",
      steps: 12,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: the follower accepts the snapshot",
      spec: "raft/reports/redislabs-49.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

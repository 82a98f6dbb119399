/** Zeebe: a follower refuses the first chunk forever. */
import type { PublishedBug } from "dscheck";

export default {
  id: "camunda-10180",
  system: "Zeebe",
  kind: "protocol",
  symptom: "A follower refuses every snapshot chunk as out of order, and does not catch up",
  cause:
    "A leader begins a snapshot again, but the follower still expects a later chunk, and refuses the first chunk each time.",
  repair: "A follower that refuses a chunk must discard the chunks that it has collected.",
  happened:
    "After a period of timeouts, a leader kept restarting a snapshot, and the follower kept refusing its first chunk as out of order. The repair resets the follower's pending snapshot after a refusal.",
  inference:
    "The model assumes that a lost message makes the leader begin again. The repair is checked with a loss, not with an early retry (retry=1). With an early retry it still fails in the model, where a leader can take a late response for the answer to a repeated chunk.",
  sources: [
    "https://github.com/camunda/camunda/issues/10180",
    "https://github.com/camunda/camunda/pull/10183",
  ],
  runs: [
    {
      shows: "a follower refuses the first chunk forever",
      spec: "raft/reports/camunda-10180.ts",
      parameters: { retry: 0, loss: 1 },
      properties: ["FollowerCatchesUp"],
      expect: "violated:FollowerCatchesUp",
      steps: 18,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a refusal discards the collected chunks",
      spec: "raft/reports/camunda-10180.ts",
      parameters: { retry: 0, loss: 1, fixed: true },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** RedisRaft: log compaction loses the persisted term and vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rr-52",
  system: "RedisRaft",
  symptom: "Committed writes are lost, or there twice, after crashes",
  happened:
    "Compacting the log wrote a new file whose header said term 1 and no vote. After a crash the server could vote again in a term in which it had voted. Two more defects of the same kind were repaired in the same days.",
  inference: "That this explains issue #52; the commits call it a matter of safety and came two weeks later.",
  sources: [
    "https://github.com/RedisLabs/redisraft/issues/52",
    "https://github.com/RedisLabs/redisraft/commit/46a6ad0",
  ],
  runs: [
    {
      shows: "two leaders in one term",
      spec: "raft.ts",
      parameters: { bug: "compaction-resets-vote", restart: 1 },
      properties: ["ElectionSafety"],
      expect: "violated:ElectionSafety",
      steps: 7,
      seconds: 1,
    },
    {
      shows: "repaired: term and vote are carried over",
      spec: "raft.ts",
      parameters: { restart: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;

/** RedisRaft: log compaction loses the persisted term and vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rr-52",
  system: "RedisRaft",
  kind: "assumed",
  symptom: "After crashes, committed writes are lost or duplicated",
  cause:
    "The model assumes, without confirmation, that the cause is a known defect in which log compaction resets the stored term and vote, so a restarted server can vote twice in one term.",
  repair: "Log compaction must copy the current term and vote into the new log file.",
  happened:
    "Log compaction wrote a new file whose header had term 1 and no vote. After a crash, the server could vote a second time in the same term. Two similar defects were repaired within days of this one.",
  inference:
    "No source confirms that the defect in log compaction caused the lost writes in issue #52. We infer this because the defect was repaired two weeks after that issue was opened, and the commit messages describe a safety problem.",
  sources: [
    "https://github.com/RedisLabs/redisraft/issues/52",
    "https://github.com/RedisLabs/redisraft/commit/46a6ad0",
  ],
  runs: [
    {
      shows:
        "a server loses its vote through log compaction and a restart, and two leaders are elected in one term",
      spec: "raft.ts",
      parameters: { bug: "compaction-resets-vote", restart: 1 },
      properties: ["ElectionSafety"],
      expect: "violated:ElectionSafety",
      steps: 7,
      seconds: 1,
    },
    {
      shows: "repaired: log compaction keeps the term and the vote",
      spec: "raft.ts",
      parameters: { restart: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
    {
      shows: "after the same fault, a leader lacks a committed entry",
      spec: "raft.ts",
      parameters: { bug: "compaction-resets-vote", restart: 1 },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 10,
      seconds: 1,
      isSymptom: true,
    },
  ],
} satisfies PublishedBug;

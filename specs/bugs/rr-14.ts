/** RedisRaft: committed commands are executed on the leader alone. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rr-14",
  system: "RedisRaft",
  kind: "protocol",
  symptom: "After a failover, the new leader has no data",
  cause:
    "When a follower applies a committed command, RedisRaft intercepts the command and submits it to Raft again instead of executing it.",
  repair: "Every server must execute a committed command directly, without submitting it to Raft again.",
  happened:
    "RedisRaft intercepted every command that reached Redis, and submitted the command to Raft. By mistake, it also intercepted the committed commands that a server was applying, unless they came from that server's own clients. So followers never executed committed commands, and their data never changed.",
  inference: null,
  whyNoSymptom:
    "The trace ends before any failover, because the search stops when a follower first skips a command.",
  sources: [
    "https://github.com/RedisLabs/redisraft/issues/14",
    "https://jepsen.io/analyses/redis-raft-1b3fbf6",
  ],
  runs: [
    {
      shows: "a follower applies an entry, but its data does not change",
      spec: "raft-clients.ts",
      parameters: { applies: "for-clients" },
      expect: "violated:ApplyEffect",
      steps: 8,
      seconds: 1,
    },
    {
      shows: "repaired: every server executes each committed command",
      spec: "raft-clients.ts",
      parameters: { applies: "everywhere" },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** Tarantool: an old leader confirms a transaction that the new leader lacks. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/tarantool-7253.ts";
const properties = ["LeaderCompleteness", "StateMachineSafety", "EntryCommitted", "VoterHasOldEntry"];

export default {
  id: "tarantool-7253",
  system: "Tarantool",
  kind: "protocol",
  symptom: "An old leader confirms a transaction that the new leader does not have",
  cause:
    "A follower that has voted in a later term still acknowledges the old leader's transaction, and the acknowledgement carries no term.",
  repair:
    "An acknowledgement must carry the follower's current term, and the leader must act on that term before it counts the acknowledgement.",
  happened:
    "The report has three servers. The third wins an election with the vote of the second, but is slow to write its PROMOTE record. The old leader has not heard of the new term, and confirms a transaction with the second server's acknowledgement. The repair adds the term to acknowledgements. Followers still store such a transaction, but the old leader no longer confirms it.",
  inference:
    "The model has Raft's logs in place of vector clocks, and a leader's first AppendEntries stands for PROMOTE. Servers do not forward transactions. The model leaves out two other repairs for this issue, which concern slow disk writes. We read the repair and its tests, but only excerpts of the issue.",
  sources: [
    "https://github.com/tarantool/tarantool/issues/7253",
    "https://github.com/tarantool/tarantool/pull/7776",
    "https://github.com/tarantool/tarantool/commit/544955109140e5dd5b956178fe47fd5ed3da2952",
  ],
  runs: [
    {
      shows: "a server elects a new leader, and then helps the old leader to commit an entry",
      spec,
      parameters: {},
      properties,
      expect: "violated:LeaderCompleteness",
      steps: 9,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: an acknowledgement carries the follower's term",
      spec,
      parameters: { changed: false },
      properties,
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

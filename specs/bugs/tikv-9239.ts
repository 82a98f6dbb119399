/** TiKV: a follower gets a stale read index. */
import type { PublishedBug } from "dscheck";

export default {
  id: "tikv-9239",
  system: "TiKV",
  kind: "protocol",
  symptom: "A follower read returns an old value after a leadership transfer",
  cause:
    "For a follower read, a new leader checks that the entry at its latest commit index is from its own term, but then sends the follower a stored commit index that can be lower.",
  repair: "For a follower read, the leader must send the same commit index that it has checked.",
  happened:
    "A new leader checked that the entry at its latest commit index was from its own term. But it answered the follower with its stored commit index, which could be lower.",
  inference:
    "The model assumes that the leader's stored commit index is behind its latest commit index only while the last committed entry is the leader's no-op. In the model, the leader changes by an election instead of a leadership transfer. The model's repair uses the latest index for follower reads, while TiKV's repair uses the stored index.",
  sources: ["https://github.com/tikv/tikv/pull/9239"],
  runs: [
    {
      shows: "a follower gets an outdated read index, and serves a stale read",
      spec: "raft/reports/tikv-9239.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 12,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader sends the commit index that it checked",
      spec: "raft/reports/tikv-9239.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

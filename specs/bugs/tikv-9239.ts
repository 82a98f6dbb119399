/** TiKV: a follower gets a stale read index. */
import type { PublishedBug } from "dscheck";

export default {
  id: "tikv-9239",
  system: "TiKV",
  symptom: "A follower read returns an old value after a leadership transfer",
  cause:
    "A leader has two commit indexes, the latest one and a stored one that can be lower; a new leader checks the latest index before it allows a follower to serve a read, but sends the stored index to that follower.",
  repair:
    "The leader must check the same commit index that it sends; the published repair uses the stored index, and the model uses the latest index.",
  happened:
    "A new leader checked that the entry at its latest commit index was from its own term. But it answered the follower with its stored commit index, which could be lower.",
  inference:
    "The model assumes that the stored index lags only after the leader commits its no-op entry. The model uses an election instead of a leadership transfer. The model's repair sends the latest index, while the published repair checks the stored index.",
  sources: ["https://github.com/tikv/tikv/pull/9239"],
  runs: [
    {
      shows: "a follower gets an outdated read index, and serves a stale read",
      spec: "raft/reports/tikv-9239.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 12,
      seconds: 1,
    },
    {
      shows: "repaired: the leader sends the commit index that it checked",
      spec: "raft/reports/tikv-9239.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

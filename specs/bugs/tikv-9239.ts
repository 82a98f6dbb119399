/** TiKV: a follower gets a stale read index. */
import type { PublishedBug } from "dscheck";

export default {
  id: "tikv-9239",
  system: "TiKV",
  symptom: "A follower read returns an old value after a leadership transfer",
  happened:
    "A new leader checked that its latest commit index was of its own term, but answered with the commit index in its storage, which could be lower.",
  inference:
    "When the stored index lags: here it does after the commit of a leader's empty entry. An election takes the place of the transfer. The published repair checks the stored index instead.",
  sources: ["https://github.com/tikv/tikv/pull/9239"],
  runs: [
    {
      shows: "a follower gets a read index that lags",
      spec: "raft/reports/tikv-9239.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 12,
      seconds: 1,
    },
    {
      shows: "repaired: the leader answers with the index that it checked",
      spec: "raft/reports/tikv-9239.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

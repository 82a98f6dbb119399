/** etcd: a new leader serves a read that misses the last write. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-7331",
  system: "etcd",
  symptom: "A linearizable read returns an old value after a leader change",
  happened:
    "A new leader used its commit index as the read index before its empty entry was committed. Until then that index can be lower than the one of the leader before it.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/issues/7331"],
  runs: [
    {
      shows: "a new leader answers a read without the last write",
      spec: "raft/reports/et-7331.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 18,
      seconds: 2,
    },
    {
      shows: "repaired: reads wait for a committed entry of the term",
      spec: "raft/reports/et-7331.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

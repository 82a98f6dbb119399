/** etcd: a new leader serves a read that misses the last write. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-7331",
  system: "etcd",
  kind: "protocol",
  symptom: "A linearizable read returns an old value after a leader change",
  cause:
    "A new leader serves reads before it has committed an entry of its own term, when its commit index may still be out of date.",
  repair: "A new leader must commit an entry of its own term before it serves reads.",
  happened:
    "A new leader used its commit index as the read index before its no-op entry was committed. Until that commit, its commit index can be lower than the previous leader's.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/issues/7331"],
  runs: [
    {
      shows: "a new leader serves a read that misses the last write",
      spec: "raft/reports/et-7331.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 18,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: a leader serves reads only after it has committed an entry of its own term",
      spec: "raft/reports/et-7331.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
  real: {
    directory: "etcd",
    map: "raft-map.ts",
    needs: "Go 1.27 or later",
    versions: ["v3.1.1", "v3.1.2"].map((version) => ({
      build: ["go", "build", "-tags", "v31", "-modfile", `${version}.mod`, "-o", "driver"],
      isRepaired: version === "v3.1.2",
    })),
  },
} satisfies PublishedBug;

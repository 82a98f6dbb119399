/** etcd with check-quorum: a server returns with a later term, and neither leads nor follows. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-check-quorum.ts";

export default {
  id: "et-5468",
  system: "etcd",
  kind: "automaton",
  symptom: "After a partition heals, the isolated server never rejoins the cluster",
  cause:
    "A server that returns with a later term ignores the leader, while etcd's check-quorum option makes the other servers ignore vote requests as long as they hear from the leader.",
  repair:
    "When a server receives a heartbeat from an earlier term, it must reply with its own term, so that the leader steps down and a new election starts.",
  happened:
    "With check-quorum, servers that hear from a leader ignore vote requests. A server that returned with a later term ignored the leader, and the other servers ignored its vote requests. This continued forever.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/pull/5451", "https://github.com/etcd-io/etcd/pull/5468"],
  runs: [
    {
      shows:
        "a server that returns from a partition ignores all heartbeats, and the other servers ignore all its vote requests",
      spec,
      parameters: { answers: false },
      expect: "violated:TakesPart",
      steps: 4,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "repaired: a server that returns from a partition answers a heartbeat with its own later term, so the leader steps down",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** etcd with check-quorum: a server returns with a later term, and neither leads nor follows. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-check-quorum.ts";

export default {
  id: "et-5468",
  system: "etcd",
  symptom: "A server that was cut off never takes part again",
  happened:
    "With check-quorum, servers that hear from a leader ignore requests for their votes. A server that came back with a later term ignored the leader, and was ignored, for ever.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/pull/5451", "https://github.com/etcd-io/etcd/pull/5468"],
  runs: [
    {
      shows: "heartbeats and requests for votes that nobody listens to",
      spec,
      parameters: { answers: false },
      expect: "violated:TakesPart",
      steps: 4,
      seconds: 1,
    },
    {
      shows: "repaired: it answers a heartbeat with its term, and the leader steps down",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

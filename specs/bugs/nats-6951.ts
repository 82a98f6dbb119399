/** NATS: a follower accepts catch-up entries from the leader of an earlier term. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/nats-6951.ts";

export default {
  id: "nats-6951",
  system: "NATS",
  kind: "protocol",
  symptom: "Replicas diverge after a follower catches up from a deposed leader",
  cause: "A follower stores catch-up entries without comparing their sender's term with its own.",
  repair: "A follower must reject catch-up entries from the leader of an earlier term.",
  happened:
    "A catch-up entry from the leader of term 1 waited in a follower's buffer. The follower voted for another server in term 2, and then still accepted that entry. The replicas diverged.",
  inference:
    "The model treats every message to a follower as part of a catch-up. It assumes that the old leader counts the acknowledgement; pull request 6944 says that catch-up entries counted towards a quorum.",
  whyNoSymptom:
    "The trace ends before the replicas diverge, because the search stops when the new leader lacks a committed entry.",
  sources: [
    "https://github.com/nats-io/nats-server/pull/6951",
    "https://github.com/nats-io/nats-server/pull/6944",
  ],
  runs: [
    {
      shows: "a deposed leader commits an entry that the new leader lacks",
      spec,
      parameters: {},
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 9,
      seconds: 2,
    },
    {
      shows: "repaired: a follower rejects all entries from the leader of an earlier term",
      spec,
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

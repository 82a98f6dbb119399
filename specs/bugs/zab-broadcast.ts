/** Zab: bugs in the proposals and commits that a leader sends to a follower that joins late. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-broadcast",
  system: "Zab",
  symptom: "A follower that joined late is sent a proposal or a commit that it cannot use",
  happened:
    'The paper says that a leader proposes "to the quorum Q". That must be all whom it has sent the initial history, and who answered that may be told what is committed: the latest by then, not what they had acknowledged. ZooKeeper\'s specification of the protocol repaired both in review.',
  inference: null,
  sources: [
    "https://github.com/apache/zookeeper/tree/master/zookeeper-specifications",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "a transaction is not proposed to a follower that has not answered yet",
      spec,
      parameters: { requests: 2, bug: "proposals-to-synced" },
      expect: "violated:NoSurprise",
      steps: 17,
      seconds: 2,
    },
    {
      shows: "a follower is told to commit what it acknowledged",
      spec,
      parameters: { bug: "commit-as-acknowledged" },
      expect: "violated:NoSurprise",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "appended and proposed in two steps, a transaction comes twice",
      spec,
      parameters: { split: true, bug: "repetition-refused" },
      expect: "violated:NoSurprise",
      steps: 15,
      seconds: 1,
    },
    {
      shows: "right",
      spec,
      parameters: { requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 2,
    },
  ],
} satisfies PublishedBug;

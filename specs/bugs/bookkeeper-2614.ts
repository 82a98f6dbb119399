/** BookKeeper: recovery closes a ledger without an entry that the writer acknowledges. */
import type { PublishedBug } from "dscheck";

export default {
  id: "bookkeeper-2614",
  system: "BookKeeper",
  kind: "automaton",
  symptom: "An acknowledged entry is missing after another client has recovered and closed the ledger",
  cause:
    "Recovery counts a bookie as lacking an entry although that bookie is not fenced yet, so it can still store the entry and complete the writer's quorum.",
  repair: "A recovery read also fences the bookie, so a bookie that lacked the entry can never store it.",
  happened:
    "A TLA+ specification of the protocol found the defect in release 4.13. With three bookies and an ack quorum of two, one bookie has the entry and one misses the fencing request. Recovery gets two negative reads and closes the ledger as empty. The unfenced bookie then stores the entry, and the writer acknowledges it. The repair adds the fencing flag to recovery reads, with a unit test of this scenario.",
  inference:
    "The model has one entry and no ensemble changes. A fenced bookie drops the writer's request without an error reply.",
  sources: [
    "https://github.com/apache/bookkeeper/issues/2614",
    "https://github.com/apache/bookkeeper/pull/2616",
    "https://github.com/Vanlightly/bookkeeper-tlaplus",
  ],
  runs: [
    {
      shows: "an unfenced bookie denies the entry, and stores it after the ledger is closed",
      spec: "bookkeeper-fencing.ts",
      parameters: {},
      expect: "violated:NoAcknowledgedEntryLost",
      steps: 14,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: recovery reads fence the bookies",
      spec: "bookkeeper-fencing.ts",
      parameters: { readsFence: true },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

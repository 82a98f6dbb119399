/** Zab: bugs in the rules for new epochs, promises and quorums. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-promises",
  system: "Zab",
  symptom: "An epoch has two leaders, or a transaction is committed that too few servers have",
  happened:
    "A new epoch is later than all that a quorum has promised, a follower keeps its promise, and a quorum has what is committed. Without any of the three, two leaders can meet in one epoch, or a committed transaction can be lost.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "the new epoch is the latest that was promised, not a later one",
      spec,
      parameters: { bug: "epoch-not-later" },
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "a follower does not note its promise",
      spec,
      parameters: { bug: "promise-not-kept" },
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "one acknowledgement commits, among five servers",
      spec,
      parameters: { nodes: 5, disconnect: 0, restart: 1, bug: "commit-without-quorum" },
      expect: "violated:CommittedOnQuorum",
      steps: 17,
      seconds: 10,
    },
    {
      shows: "right",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

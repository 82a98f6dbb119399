/** Zab: bugs in the rules for new epochs, promises and quorums. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-promises",
  system: "Zab",
  kind: "protocol",
  symptom: "An epoch has two leaders, or a committed transaction is stored on too few servers",
  cause:
    "A new leader reuses an epoch (term), a follower does not record its promise to reject leaders of earlier epochs, or a leader commits a transaction without a quorum.",
  repair:
    "A new leader must choose a later epoch than any that the servers in its quorum have promised to follow, followers must record their promises, and every commit must have a quorum.",
  happened:
    "Zab depends on three rules. A new leader chooses an epoch later than any that the servers in its quorum have promised to follow. A follower keeps its promise to reject earlier epochs. A transaction is committed only when a quorum has it. If any one rule is dropped, an epoch can have two leaders, or a committed transaction can be lost. The model shows each of the three mistakes separately.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows:
        "a new leader reuses an epoch that a server has already promised to follow, instead of choosing a later epoch",
      spec,
      parameters: { bug: "epoch-not-later" },
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "a follower does not record which epoch it has promised to follow, so two leaders are elected in one epoch",
      spec,
      parameters: { bug: "promise-not-kept" },
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "a leader of five servers commits a transaction after only one acknowledgement",
      spec,
      parameters: { nodes: 5, disconnect: 0, restart: 1, bug: "commit-without-quorum" },
      expect: "violated:CommittedOnQuorum",
      steps: 17,
      seconds: 10,
    },
    {
      shows:
        "repaired: leaders choose a later epoch, followers record their promises, and a commit requires a quorum",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** Zab: bugs in what a follower writes to disk, and in the order of those writes. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const oneRestart = { disconnect: 0, restart: 1 };

export default {
  id: "zab-disk",
  system: "Zab",
  kind: "protocol",
  symptom: "After a restart, a committed transaction is missing, or an epoch has two leaders",
  cause:
    "A follower acknowledges data before writing it to disk, writes a new leader's epoch (term) before that leader's history (log), or loses an epoch or a transaction in a restart.",
  repair:
    "A follower must durably write the new leader's history (log), then durably write the new epoch (term), and only then acknowledge that leader.",
  happened:
    "A follower must write the history and then the epoch to disk before it acknowledges its new leader. A committed transaction can be lost if a follower acknowledges data before writing it, or loses data that it has written.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4643",
  ],
  runs: [
    {
      shows: "a follower acknowledges its new leader before it writes the history and the epoch",
      spec,
      parameters: { ...oneRestart, write: "history-first", bug: "answer-before-write" },
      expect: "violated:CommittedOnQuorum",
      steps: 14,
      seconds: 1,
    },
    {
      shows: "a follower writes the epoch before the history",
      spec,
      parameters: { ...oneRestart, bug: "epoch-before-history" },
      expect: "violated:ProcessConsistency",
      steps: 20,
      seconds: 2,
    },
    {
      shows:
        "a restart makes a server forget which epoch it has promised to follow, and one epoch has two leaders",
      spec,
      parameters: { ...oneRestart, bug: "accepted-epoch-not-persisted" },
      properties: ["LeadershipEver"],
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "a restart makes a server forget the epoch of the last leader that it acknowledged, and a committed transaction is lost",
      spec,
      parameters: { ...oneRestart, bug: "current-epoch-not-persisted" },
      properties: ["CommittedOnQuorum"],
      expect: "violated:CommittedOnQuorum",
      steps: 20,
      seconds: 2,
    },
    {
      shows: "a server loses its last transaction in a restart",
      spec,
      parameters: { ...oneRestart, bug: "last-transaction-not-persisted" },
      properties: ["CommittedOnQuorum"],
      expect: "violated:CommittedOnQuorum",
      steps: 12,
      seconds: 1,
    },
    {
      shows:
        "repaired: a follower writes the history, then writes the epoch, and then acknowledges the leader",
      spec,
      parameters: { ...oneRestart, write: "history-first" },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

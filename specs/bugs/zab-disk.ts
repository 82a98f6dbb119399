/** Zab: bugs in what a follower writes to disk, and in the order of those writes. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const oneRestart = { disconnect: 0, restart: 1 };

export default {
  id: "zab-disk",
  system: "Zab",
  symptom: "After a restart a committed transaction is missing, or an epoch has two leaders",
  happened:
    "A follower answers its new leader when the history and the epoch are both on disk, the history first. Anything that is answered before it is written, or written and lost, can cost a committed transaction.",
  inference: null,
  sources: [
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4643",
  ],
  runs: [
    {
      shows: "a follower answers before it writes",
      spec,
      parameters: { ...oneRestart, bug: "answer-before-write" },
      expect: "violated:CommittedOnQuorum",
      steps: 14,
      seconds: 1,
    },
    {
      shows: "the epoch is written before the history",
      spec,
      parameters: { ...oneRestart, bug: "epoch-before-history" },
      expect: "violated:ProcessConsistency",
      steps: 20,
      seconds: 2,
    },
    {
      shows: "the accepted epoch is lost: two leaders in one epoch",
      spec,
      parameters: { ...oneRestart, bug: "accepted-epoch-not-persisted" },
      properties: ["LeadershipEver"],
      expect: "violated:LeadershipEver",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "the current epoch is lost: a committed transaction goes",
      spec,
      parameters: { ...oneRestart, bug: "current-epoch-not-persisted" },
      properties: ["CommittedOnQuorum"],
      expect: "violated:CommittedOnQuorum",
      steps: 20,
      seconds: 2,
    },
    {
      shows: "the last transaction is lost",
      spec,
      parameters: { ...oneRestart, bug: "last-transaction-not-persisted" },
      properties: ["CommittedOnQuorum"],
      expect: "violated:CommittedOnQuorum",
      steps: 12,
      seconds: 1,
    },
    {
      shows: "right: the history first, then the epoch, then the answer",
      spec,
      parameters: { ...oneRestart, write: "history-first" },
      expect: "holds",
      steps: null,
      seconds: 2,
    },
  ],
} satisfies PublishedBug;

/** ZooKeeper: the order of votes has a cycle, so an election never ends. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-1419",
  system: "ZooKeeper",
  symptom: "Leader election never ends",
  happened:
    "Of two votes with the same last transaction the one for the greater server id was better, whatever their epochs. So three votes could each be better than the next, and went round.",
  inference:
    "That three servers come to look from different epochs takes a crash and most of the 41 steps in the published model; here they may come from any.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-1419",
    "Tang et al.: SandTable: scalable distributed system model checking with specification-level state exploration, EuroSys 2024",
  ],
  elsewhere: { steps: 41, seconds: 240 },
  runs: [
    {
      shows: "a server comes back to a vote that it gave up",
      spec: "zookeeper-election.ts",
      parameters: { epochs: 2, comparesEpochs: false },

      expect: "violated:NoWayBack",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: the id decides within an epoch",
      spec: "zookeeper-election.ts",
      parameters: { epochs: 2, zxids: 2 },

      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;

/** ZooKeeper: the order of votes has a cycle, so an election never ends. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-1419",
  system: "ZooKeeper",
  kind: "automaton",
  symptom: "Leader election never ends",
  cause:
    "Between two candidates with the same last transaction, the higher server id wins even with an earlier epoch (term), so three candidates can beat each other in an endless cycle.",
  repair:
    "The server id must break a tie only between votes with the same epoch and the same last transaction.",
  happened:
    "In ZooKeeper's election, a server switches its vote when it hears of a better candidate. If two votes had the same last transaction, the vote for the higher server id won, regardless of their epochs. So three votes could beat each other in a cycle, and the servers kept changing their votes.",
  inference:
    "The model lets each server start the election in any epoch, so its trace is short. The published trace has 41 steps, because it first needs a crash and many other steps to bring the three servers into different epochs.",
  whyNoSymptom:
    "The trace ends after one turn of the endless cycle, because the search stops when a server returns to an earlier vote.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-1419",
    "Tang et al.: SandTable: scalable distributed system model checking with specification-level state exploration, EuroSys 2024",
  ],
  elsewhere: { steps: 41, seconds: 240 },
  runs: [
    {
      shows:
        "a server switches its vote to a better candidate, and later switches back to the earlier candidate",
      spec: "zookeeper-election.ts",
      parameters: { epochs: 2, comparesEpochs: false },
      expect: "violated:NoWayBack",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: the server id breaks ties only between votes of the same epoch",
      spec: "zookeeper-election.ts",
      parameters: { epochs: 2, zxids: 2 },
      expect: "holds",
      steps: null,
      seconds: 4,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** ZooKeeper: four incomplete fixes for how a follower handles NEWLEADER, and the correct fix. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-repairs",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A repair passes code review and all tests, but the next release loses data",
  cause:
    "Four pull requests changed how a follower handles its new leader's NEWLEADER message, but each pull request still omitted a step or ran the steps in the wrong order.",
  repair:
    "A follower must write and apply the committed transactions, then write the epoch, and only then acknowledge NEWLEADER (pull request #2152).",
  happened:
    "Between 2022 and 2024, four pull requests changed how a follower joins a new leader. Each one repaired the bug that it targeted, but a model checker found a remaining bug in each.",
  inference:
    "For pull request #1930, the order of the follower's steps in the model is inferred from the violation that was published for that pull request.",
  sources: [
    "https://github.com/apache/zookeeper/pull/1848",
    "https://github.com/apache/zookeeper/pull/1930",
    "https://github.com/apache/zookeeper/pull/1993",
    "https://github.com/apache/zookeeper/pull/2111",
    "https://github.com/apache/zookeeper/pull/2152",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  runs: [
    {
      shows: "pull request #1848: a follower still writes the epoch before the history",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1848" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 16,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows:
        "pull request #1930: a follower still acknowledges a transaction before it acknowledges NEWLEADER",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1930" },
      properties: ["ExpectedAcks"],
      expect: "violated:ExpectedAcks",
      steps: 11,
      seconds: 2,
    },
    {
      shows:
        "pull request #1993: a follower still serves clients before it has applied the committed transactions",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1993" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
      seconds: 2,
    },
    {
      shows:
        "pull request #2111: a follower still serves clients before it has applied the committed transactions",
      spec: "zookeeper.ts",
      parameters: { version: "pr-2111" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
      seconds: 2,
    },
    {
      shows:
        "repaired: with pull request #2152, a follower writes and applies the committed transactions, then writes the epoch, and then acknowledges NEWLEADER",
      spec: "zookeeper.ts",
      parameters: { requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 11,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

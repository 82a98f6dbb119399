/** ZooKeeper: four incomplete fixes for how a follower handles NEWLEADER, and the correct fix. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-repairs",
  system: "ZooKeeper",
  symptom: "A repair passes its review and all tests, and the next release loses data",
  happened:
    "Between 2022 and 2024 four pull requests repaired what a follower does with a new leader. Each repaired what it was for, and a model checker found in each that something else was left.",
  inference: "What #1930 changed is taken from what the checker is reported to have found in it.",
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
      shows: "pull request #1848: the epoch is still written before the history",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1848" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "pull request #1930: a transaction is still acknowledged too early",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1930" },
      properties: ["ExpectedAcks"],
      expect: "violated:ExpectedAcks",
      steps: 10,
      seconds: 2,
    },
    {
      shows: "pull request #1993: the follower still takes requests too early",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1993" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
      seconds: 2,
    },
    {
      shows: "pull request #2111: the same",
      spec: "zookeeper.ts",
      parameters: { version: "pr-2111" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
      seconds: 2,
    },
    {
      shows:
        "pull request #2152: what is committed is written and applied, then the epoch is written, then comes the answer",
      spec: "zookeeper.ts",
      parameters: { requests: 2 },

      expect: "holds",
      steps: null,
      seconds: 11,
    },
  ],
} satisfies PublishedBug;

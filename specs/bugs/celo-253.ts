/** Celo: two quorums of Istanbul BFT need not share an honest validator. */
import type { PublishedBug } from "dscheck";

export default {
  id: "celo-253",
  system: "Celo",
  kind: "automaton",
  symptom: "With five validators, one Byzantine validator can fork the chain",
  cause:
    "A quorum is 2f + 1 validators, so unless there are exactly 3f + 1 validators, two quorums need not share an honest one.",
  repair: "A quorum is two thirds of the validators, rounded up.",
  happened:
    "The issue says that quorums must overlap in f + 1 validators, and that they do not for sizes such as 3f + 2, so two quorums could agree on different blocks. It describes no incident. Its parent issue gives the case of five validators and a Byzantine proposer. The repair changes the quorum from 2f + 1 to the ceiling of 2n/3.",
  inference:
    "The model has one round, without locks or round changes. The Byzantine validator counts towards every quorum, so the trace does not show its votes.",
  sources: [
    "https://github.com/celo-org/celo-blockchain/issues/253",
    "https://github.com/celo-org/celo-blockchain/issues/117",
    "https://github.com/celo-org/celo-blockchain/pull/367",
  ],
  runs: [
    {
      shows: "two pairs of honest validators each form a quorum with the Byzantine one, for different blocks",
      spec: "celo-quorum.ts",
      parameters: {},
      expect: "violated:Agreement",
      steps: 10,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a quorum is four of the five validators",
      spec: "celo-quorum.ts",
      parameters: { twoThirds: true },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
    {
      shows: "with exactly 3f + 1 validators, here four, a quorum of 2f + 1 is safe",
      spec: "celo-quorum.ts",
      parameters: { nodes: 4 },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

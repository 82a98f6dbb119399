/** MyPaxos: a proposer counts a promise for an earlier ballot. */
import type { PublishedBug } from "dscheck";

export default {
  id: "mypaxos-18",
  system: "MyPaxos",
  kind: "protocol",
  symptom: "Two different values are decided for one instance",
  cause:
    "A proposer counts a delayed response to an earlier Prepare towards the quorum of its current ballot.",
  repair: "A proposer must count only the promises for its current ballot.",
  happened:
    "A user who experimented with the library described a run of three nodes in which a stale PrepareResponse completes a quorum.",
  inference:
    "The spec is Paxos as its paper states it, with this one mistake. The trace comes from a simulation, and may differ from the published one.",
  sources: ["https://github.com/luohaha/MyPaxos/issues/18"],
  runs: [
    {
      shows: "a stale promise completes a quorum",
      spec: "../examples/paper/paxos.ts",
      parameters: { bug: "stale-promise" },
      simulate: true,
      maxStates: 200_000,
      expect: "violated:Agreement",
      steps: 17,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "the search that checks the repair finds this bug too",
      spec: "../examples/paper/paxos.ts",
      parameters: { bug: "stale-promise" },
      reduce: true,
      expect: "violated:DecisionIsKept",
      steps: 16,
      seconds: 30,
    },
    {
      shows: "repaired: only the promises of the current ballot count",
      spec: "../examples/paper/paxos.ts",
      parameters: {},
      reduce: true,
      expect: "holds",
      steps: null,
      seconds: 15,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

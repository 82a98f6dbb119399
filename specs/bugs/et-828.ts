/** etcd 0.4: unresponsive machines stop counting towards the quorum. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-828",
  system: "etcd",
  symptom: "Writes succeed although half of the machines are down, and two groups accept writes",
  happened:
    "A leader removed machines that it had not heard from for some seconds, through the log. So the size of a quorum followed whoever was reachable. The delay was raised to 30 minutes, and the feature dropped later.",
  inference:
    "That two groups accept different writes needs two changes under way at once. With one at a time the checker finds no such thing within these bounds. The cluster without a leader is a finding in the model, not in the report.",
  sources: ["https://github.com/etcd-io/etcd/issues/828", "https://github.com/etcd-io/etcd/pull/835"],
  runs: [
    {
      shows: "a write succeeds with half of the machines that an operator knows",
      spec: "raft-members.ts",
      parameters: {
        nodes: 4,
        does: "add-and-remove",
        pending: "one",
        effective: "commit",
        maxElections: 1,
        entriesMax: 2,
        operator: true,
        started: true,
        crash: 2,
      },
      properties: ["OperatorQuorum"],
      expect: "violated:OperatorQuorum",
      steps: 7,
      seconds: 4,
    },
    {
      shows: "different entries are applied at an index, with two changes under way",
      spec: "raft-members.ts",
      parameters: { pending: "unlimited", effective: "commit", requests: 2, entriesMax: 2, started: true },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 14,
      seconds: 16,
    },
    {
      shows:
        "with one change at a time, a removed leader can leave before the last member hears of the commit",
      spec: "raft-members.ts",
      parameters: {
        pending: "one",
        effective: "commit",
        requests: 2,
        entriesMax: 2,
        started: true,
        askAvailability: true,
      },
      properties: ["Availability"],
      expect: "violated:Availability",
      steps: 16,
      seconds: 15,
    },
    {
      shows: "with one change at a time it is safe",
      spec: "raft-members.ts",
      parameters: { pending: "one", effective: "commit", requests: 2, entriesMax: 2, started: true },
      expect: "holds",
      steps: null,
      seconds: 13,
    },
  ],
} satisfies PublishedBug;

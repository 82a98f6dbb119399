/** hashicorp/raft: a leadership transfer makes a non-voter a candidate. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hr-398",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A non-voter becomes leader for a short time after a leadership transfer",
  cause:
    "The leader can choose a non-voter as the target of a leadership transfer, and the non-voter then starts an election.",
  repair:
    "The leader must transfer leadership only to a voter (the published repair), or a non-voter must ignore the transfer request (the model's repair).",
  happened:
    "A leader could choose a non-voter as the target of a transfer, and that server started an election. The repair makes the leader choose among voters.",
  inference: "The model uses a different repair: the non-voter ignores the transfer request.",
  whyNoSymptom:
    "The trace ends before the non-voter wins, because the search stops when it becomes a candidate.",
  sources: ["https://github.com/hashicorp/raft/pull/398"],
  runs: [
    {
      shows: "a leadership transfer makes a non-voter a candidate",
      spec: "raft/reports/hr-398.ts",
      parameters: {},
      expect: "violated:OnlyVotersStand",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: a non-voter ignores a leadership transfer",
      spec: "raft/reports/hr-398.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** openraft: the only server that could win never starts an election. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-2091",
  system: "openraft",
  kind: "protocol",
  symptom: "No leader is elected after a leader restarts during its own removal",
  cause:
    "Only the old leader has the log entry for its own removal, so the old leader neither starts an election nor votes for the other server, whose log is shorter.",
  repair:
    "In the model, a removed server may start elections until its removal is committed, as in section 4.2.2 of Ongaro's dissertation.",
  happened:
    "Only the old leader had the final configuration, in which it was not a voter. So it did not start an election. It also refused to vote for the other server, whose log was shorter.",
  inference: "The model takes its repair from section 4.2.2 of Ongaro's dissertation.",
  sources: ["https://github.com/databendlabs/openraft/issues/2091"],
  runs: [
    {
      shows: "the only server that could win never starts an election",
      spec: "raft/reports/or-2091.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 14,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a removed server may start elections until its removal is committed",
      spec: "raft/reports/or-2091.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

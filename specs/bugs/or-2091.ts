/** openraft: the only server that could win never starts an election. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-2091",
  system: "openraft",
  symptom: "No leader is elected after a leader that removes itself has restarted",
  happened:
    "Only the old leader had the final configuration, in which it has no vote. It did not stand, and it refused the other server for its shorter log.",
  inference: "The repair is the rule of section 4.2.2 of Ongaro's dissertation.",
  sources: ["https://github.com/databendlabs/openraft/issues/2091"],
  runs: [
    {
      shows: "the only server that could win does not stand",
      spec: "raft/reports/or-2091.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 14,
      seconds: 1,
    },
    {
      shows: "repaired: a removed server stands until its removal is committed",
      spec: "raft/reports/or-2091.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

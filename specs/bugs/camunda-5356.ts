/** Zeebe: a server votes twice in a term. */
import type { PublishedBug } from "dscheck";

export default {
  id: "camunda-5356",
  system: "Zeebe",
  kind: "protocol",
  symptom: "Two leaders are elected in one term",
  cause: "A server resets its vote whenever it learns of a leader, so it can vote twice in one term.",
  repair: "A server must keep its vote until its term changes.",
  happened:
    "A server reset its vote whenever it learned of a leader, and could then vote again in the same term.",
  inference: null,
  sources: ["https://github.com/camunda/camunda/issues/5356", "https://github.com/camunda/camunda/pull/5368"],
  runs: [
    {
      shows: "a server votes twice in a term",
      spec: "raft.ts",
      parameters: { bug: "vote-forgotten-on-append" },
      properties: ["ElectionSafety"],
      expect: "violated:ElectionSafety",
      steps: 8,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a server resets its vote only in a new term",
      spec: "raft.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

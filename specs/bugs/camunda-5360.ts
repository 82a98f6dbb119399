/** Zeebe: a deposed leader appends in the term of its successor. */
import type { PublishedBug } from "dscheck";

export default {
  id: "camunda-5360",
  system: "Zeebe",
  kind: "protocol",
  symptom: "A former leader and the other servers commit different entries",
  cause:
    "A leader that is stepping down appends one more entry with the new leader's term, so the logs of the two leaders seem to match although they differ.",
  repair: "A leader must stop appending entries before it adopts a later term.",
  happened:
    "A leader that was stepping down appended its own entry with the new term. Its log then seemed to match the new leader's log.",
  inference: "In the model, the old leader adopts the new term and appends the entry in one step.",
  sources: ["https://github.com/camunda/camunda/issues/5360"],
  runs: [
    {
      shows: "a leader that steps down appends an entry with the new leader's term",
      spec: "raft/reports/camunda-5360.ts",
      parameters: {},
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 13,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader stops appending before its term changes",
      spec: "raft/reports/camunda-5360.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** NATS: a follower that truncates its log goes back to an earlier term. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/nats-5975.ts";
const properties = ["ElectionSafety", "AllServersCommit"];
const fromStart = { started: false, maxElections: 2, stepDown: 0 };

export default {
  id: "nats-5975",
  system: "NATS",
  kind: "protocol",
  symptom: "A server's term goes backwards, and the server votes again in a past election",
  cause:
    "A follower that truncates its log also sets its current term to the term of its last remaining entry.",
  repair: "A truncation of the log must not change the current term.",
  happened:
    "The function truncateWAL set the server's term together with the term of the last entry. The pull request warns that a server could then vote again in a past election. It reports no such failure, and its test checks only that the term does not decrease. The repair removes the assignment.",
  inference:
    "The scenario and its two leaders in one term are ours. The search for them, and the check of the repair, start after six given steps, and let one leader step down without a cause. In the model, only a conflicting entry causes a truncation; NATS also truncated in other cases.",
  sources: [
    "https://github.com/nats-io/nats-server/pull/5975",
    "https://github.com/nats-io/nats-server/commit/25561f4ae4fac4202a8d3a23a5bb5c051d0d9ec1",
  ],
  runs: [
    {
      shows: "a server votes in term 3, goes back to term 0, and elects a second leader of term 3",
      spec,
      parameters: {},
      properties,
      expect: "violated:ElectionSafety",
      steps: 8,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a truncation keeps the term",
      spec,
      parameters: { fixed: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 8,
      isMainRepair: true,
    },
    {
      shows: "without given steps, a term goes backwards after two elections",
      spec,
      parameters: fromStart,
      properties: ["TermMonotonic"],
      expect: "violated:TermMonotonic",
      steps: 7,
      seconds: 1,
    },
    {
      shows: "repaired: without given steps, every property holds with two elections",
      spec,
      parameters: { ...fromStart, fixed: true },
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;

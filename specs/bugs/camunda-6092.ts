/** Zeebe: a snapshot deletes the log entries after it. */
import type { PublishedBug } from "dscheck";

export default {
  id: "camunda-6092",
  system: "Zeebe",
  kind: "protocol",
  symptom: "A follower that installs a snapshot loses entries that it has acknowledged",
  cause:
    "A follower that gets a snapshot of a prefix of its log truncates the log at the index of that snapshot.",
  repair: "A follower must keep the entries after the snapshot.",
  happened:
    "A developer who studied the journal noticed that installing a snapshot resets the log to the index of the snapshot, even if the log has later entries.",
  inference:
    "The report describes the code, and no failure. The order of the messages comes from the search. The trace ends as soon as the leader counts an entry that the follower has lost.",
  sources: ["https://github.com/camunda/camunda/issues/6092"],
  runs: [
    {
      shows: "a late snapshot deletes an acknowledged entry",
      spec: "raft/reports/camunda-6092.ts",
      parameters: {},
      properties: ["MatchSound"],
      expect: "violated:MatchSound",
      steps: 17,
      seconds: 6,
      isSymptom: true,
    },
    {
      shows: "repaired: the follower keeps the entries after the snapshot",
      spec: "raft/reports/camunda-6092.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 10,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

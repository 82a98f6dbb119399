/** MicroRaft's scenario 6: persisted state that is corrupt or lost. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-6",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "A server restarts after losing some of the data on its disk",
  cause: "A server that has lost the end of its log can vote for a candidate that lacks a committed entry.",
  repair:
    "A server must sync each entry to disk before it acknowledges the entry, and must restart with its whole log.",
  happened:
    "A server that has lost the end of its log may help to elect a leader that lacks a committed entry.",
  inference: null,
  whyNoSymptom: "The symptom is only a fault, so the trace continues until a leader lacks a committed entry.",
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows: "a server loses its last entry in a restart, and the next leader lacks a committed entry",
      spec: "raft.ts",
      parameters: { bug: "last-entry-not-persisted", restart: 1 },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 10,
      seconds: 1,
    },
    {
      shows:
        "a server acknowledges an entry before syncing it and then loses power, so the next leader lacks a committed entry",
      spec: "raft.ts",
      parameters: { bug: "entries-not-synced", powerLoss: 1 },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 10,
      seconds: 1,
    },
    {
      shows: "with the safeguard: a server restarts with its whole log, and no committed entry is lost",
      spec: "raft.ts",
      parameters: { restart: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

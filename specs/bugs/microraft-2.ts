/** MicroRaft's scenario 2: failure of a minority. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-2",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "A minority of the servers crash, and restart with the same ids",
  cause:
    "A server that restarts without its persistent state forgets its vote, so it can vote twice in one term.",
  repair: "A server may restart with the same id only if it restores its term, vote and log from disk.",
  happened:
    "A server can safely restart with the state on its disk. Without persistent state, a restart with the same id is unsafe: MicroRaft calls it a Byzantine fault.",
  inference: null,
  whyNoSymptom:
    "MicroRaft survives this fault, so the trace shows instead what goes wrong without the safeguard.",
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows: "with the safeguard: a server crashes, and safely restarts from its disk",
      spec: "raft.ts",
      parameters: { restart: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
    {
      shows:
        "with the safeguard: after the restart, the cluster eventually has a stable leader, and all servers have the leader's log",
      spec: "raft.ts",
      parameters: { maxElections: 1, requests: 1, restart: 1, calm: true },
      properties: ["LeaderStays", "LogsAgree"],
      expect: "holds",
      steps: null,
      seconds: 2,
    },
    {
      shows: "if a server restarts without its vote, two leaders are elected in one term",
      spec: "raft.ts",
      parameters: { bug: "vote-not-persisted", restart: 1 },
      properties: ["ElectionSafety"],
      expect: "violated:ElectionSafety",
      steps: 7,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

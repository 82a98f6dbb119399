/** MicroRaft's scenario 1: high load. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-1",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "A leader under high load refuses operations",
  cause:
    "Under high load, operations arrive faster than the leader can commit them, so uncommitted entries pile up.",
  repair:
    "A leader with too many uncommitted entries must refuse a new operation without appending it to the log, so that a refused operation is never executed.",
  happened:
    "A leader that has too many uncommitted entries refuses new operations. A client can be sure that a refused operation is never executed.",
  inference: null,
  whyNoSymptom:
    "The refusal is correct behaviour, so the trace shows instead what goes wrong without the safeguard.",
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows:
        "with the safeguard: the number of uncommitted entries stays within the limit, and a refused operation is never committed",
      spec: "raft-clients.ts",
      parameters: { operations: 2, waitingMax: 1 },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
    {
      shows: "if the leader appends an operation before refusing it, the refused operation can be committed",
      spec: "raft-clients.ts",
      parameters: { operations: 2, waitingMax: 1, refuses: "after" },
      properties: ["RefusedIsFinal"],
      expect: "violated:RefusedIsFinal",
      steps: 9,
      seconds: 1,
    },
    {
      shows: "if the leader never refuses an operation, it has too many uncommitted entries",
      spec: "raft-clients.ts",
      parameters: { operations: 2, waitingMax: 1, refuses: "never" },
      expect: "violated:FewWait",
      steps: 5,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

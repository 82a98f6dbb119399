/** MicroRaft's scenario 3: failure of the leader. */
import type { PublishedBug } from "dscheck";

export default {
  id: "microraft-3",
  system: "MicroRaft",
  kind: "protocol",
  symptom: "The leader fails, and an operation is executed twice",
  cause:
    "A client retries an operation after the leader fails, and the next leader commits both the original and the retry.",
  repair:
    "Servers must record the operations that they have applied and ignore duplicates, because Raft alone does not detect them.",
  happened:
    "If an operation is pending when the leader fails, the next leader may or may not commit it. If the client retries, the operation may be committed twice. Raft alone does not prevent this.",
  inference: null,
  sources: ["https://github.com/MicroRaft/MicroRaft, its tutorial on fault tolerance"],
  runs: [
    {
      shows: "a client retries an operation, and the operation is executed twice",
      spec: "raft-clients.ts",
      parameters: { retries: 1 },
      properties: ["AppliedOnce"],
      expect: "violated:AppliedOnce",
      steps: 11,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "with the safeguard: servers ignore duplicates, so no operation is executed twice",
      spec: "raft-clients.ts",
      parameters: { retries: 1, repeats: "ignored" },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

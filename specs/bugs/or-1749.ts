/** openraft: a leader serves reads under its lease during a leadership transfer. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1749",
  system: "openraft",
  symptom: "A read returns an old value during a leadership transfer",
  happened:
    "A leader that had begun a transfer still served reads under its lease, while the new leader could already commit entries.",
  inference: "The repair here revokes the lease; the published one refuses reads during a transfer.",
  sources: ["https://github.com/databendlabs/openraft/pull/1749"],
  runs: [
    {
      shows: "a leader uses its lease during a transfer",
      spec: "raft/reports/or-1749.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 14,
      seconds: 6,
    },
    {
      shows: "repaired: a transfer ends the lease",
      spec: "raft/reports/or-1749.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;

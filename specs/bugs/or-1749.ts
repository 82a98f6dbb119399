/** openraft: a leader serves reads under its lease during a leadership transfer. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1749",
  system: "openraft",
  kind: "protocol",
  symptom: "A read returns an old value during a leadership transfer",
  cause:
    "During a leadership transfer, the old leader still serves reads under its lease, although the new leader can already commit writes.",
  repair:
    "The leader must refuse reads during a leadership transfer (the published repair), or give up its lease when the transfer starts (the model's repair).",
  happened:
    "A leader that had started a leadership transfer still served reads under its lease, while the new leader could already commit entries.",
  inference:
    "In the model, the repair revokes the lease. The published repair refuses reads during a transfer.",
  sources: ["https://github.com/databendlabs/openraft/pull/1749"],
  runs: [
    {
      shows: "a leader serves a stale read under its lease during a leadership transfer",
      spec: "raft/reports/or-1749.ts",
      parameters: {},
      expect: "violated:NoStaleRead",
      steps: 14,
      seconds: 6,
      isSymptom: true,
    },
    {
      shows: "repaired: a leadership transfer revokes the leader's lease",
      spec: "raft/reports/or-1749.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 7,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** PySyncObj: a snapshot's first chunk commits a conflicting entry. */
import type { PublishedBug } from "dscheck";

export default {
  id: "pysyncobj-chunk",
  system: "PySyncObj",
  kind: "protocol",
  symptom: "A former leader applies a write that was never committed (no published report)",
  cause:
    "A chunk of a snapshot raises the follower's commit index, although the follower has not compared its log with the leader's.",
  repair: "A follower must not raise its commit index before it has installed the whole snapshot.",
  happened:
    "We know of no published report. In syncobj.py of version 0.3.17, the handler of append_entries adopts the leader's commit index even if the message carries only a part of a snapshot.",
  inference:
    "The model applies an entry as soon as it counts as committed. The library needs a tick between two chunks for that. The repair is standard Raft.",
  sources: ["https://pypi.org/project/pysyncobj/0.3.17/"],
  runs: [
    {
      shows: "a snapshot's first chunk commits a conflicting entry",
      spec: "raft/reports/pysyncobj-chunk.ts",
      parameters: {},
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 14,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a chunk does not change the commit index",
      spec: "raft/reports/pysyncobj-chunk.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 6,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

/** Copycat: a follower commits entries that it has not matched against the leader's log. */
import type { PublishedBug } from "dscheck";

export default {
  id: "copycat-265",
  system: "Copycat",
  kind: "protocol",
  symptom: "A follower applies an entry that the leader has replaced",
  cause:
    "A follower advances its commit index past the last entry that AppendEntries has matched, so it commits a stale entry of an earlier term.",
  repair:
    "A follower must not advance its commit index past the last entry that the AppendEntries message has matched.",
  happened:
    "A follower adopted a commit index beyond the entries that the leader's message had matched. It therefore committed a stale entry from an earlier term.",
  inference: null,
  sources: ["https://github.com/atomix/copycat/issues/265", "https://github.com/atomix/copycat/pull/266"],
  runs: [
    {
      shows: "a follower commits an entry that it has not matched against the leader's log",
      spec: "raft.ts",
      parameters: { bug: "commit-beyond-match" },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 11,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a follower commits only the entries that AppendEntries has matched",
      spec: "raft.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

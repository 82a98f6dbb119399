/** Copycat: a follower commits entries that it has not matched against the leader's log. */
import type { PublishedBug } from "dscheck";

export default {
  id: "copycat-265",
  system: "Copycat",
  symptom: "A follower applies an entry that the leader has replaced",
  happened:
    "A follower took over a commit index beyond the entries that the message vouched for, and so committed an entry of its own earlier term.",
  inference: null,
  sources: ["https://github.com/atomix/copycat/issues/265", "https://github.com/atomix/copycat/pull/266"],
  runs: [
    {
      shows: "a follower commits beyond what it has compared",
      spec: "raft.ts",
      parameters: { bug: "commit-beyond-match" },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 11,
      seconds: 1,
    },
    {
      shows: "repaired: the commit index ends with the message",
      spec: "raft.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

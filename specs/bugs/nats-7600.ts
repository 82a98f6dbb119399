/** NATS: a leader that removes itself still counts towards the quorum. */
import type { PublishedBug } from "dscheck";

export default {
  id: "nats-7600",
  system: "NATS",
  kind: "protocol",
  symptom: "A leader commits its own removal without a majority of the remaining servers",
  cause: "A leader counts its own acknowledgement towards the quorum even when it is no longer a member.",
  repair: "The leader must count only the acknowledgements of current members when it commits an entry.",
  happened: "A leader counted its own acknowledgement even when it was no longer a member.",
  inference: null,
  sources: ["https://github.com/nats-io/nats-server/pull/7600"],
  runs: [
    {
      shows: "a leader that removes itself still counts its own acknowledgement",
      spec: "raft/reports/nats-7600.ts",
      parameters: {},
      expect: "violated:CommittedByVoters",
      steps: 10,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader counts only the acknowledgements of members",
      spec: "raft/reports/nats-7600.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

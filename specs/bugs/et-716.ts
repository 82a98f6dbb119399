/** etcd 0.4: a new member counts towards the quorum before it takes part. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-716",
  system: "etcd",
  kind: "assumed",
  symptom: "When several servers join a cluster at the same time, all but one of them exit",
  cause:
    "The model assumes, without confirmation, that the leader needs an acknowledgement from the first new server before that server can respond, so the other join requests time out.",
  repair: "In the model, a server whose join request times out sends the request again instead of exiting.",
  happened:
    "When several new servers joined a running server at once, all but one of them exited with a timeout. A pause between the joins usually helped.",
  inference:
    "The cause is inferred: a new server counts towards the quorum before it learns that it is a member, and so before it can acknowledge any entry.",
  sources: ["https://github.com/etcd-io/etcd/issues/716"],
  runs: [
    {
      shows: "a new member times out and exits, so the cluster loses its quorum",
      spec: "etcd-join.ts",
      parameters: {},
      properties: ["LiveQuorum"],
      expect: "violated:LiveQuorum",
      steps: 3,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a server sends its join request again after a timeout",
      spec: "etcd-join.ts",
      parameters: { repair: true },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

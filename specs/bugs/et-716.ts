/** etcd 0.4: a new member counts towards the quorum before it takes part. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-716",
  system: "etcd",
  symptom: "Servers that join a cluster at the same time exit, all but one",
  happened:
    "Starting several new servers against a running one made all but one of them exit with a timeout. A pause between them helped, mostly.",
  inference:
    "The mechanism: a server counts as a member, and for the quorum, before it has heard that it is one and can acknowledge anything.",
  sources: ["https://github.com/etcd-io/etcd/issues/716"],
  runs: [
    {
      shows: "a cluster whose quorum does not run",
      spec: "etcd-join.ts",
      parameters: {},
      properties: ["LiveQuorum"],
      expect: "violated:LiveQuorum",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "repaired: who was not answered asks again",
      spec: "etcd-join.ts",
      parameters: { repair: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

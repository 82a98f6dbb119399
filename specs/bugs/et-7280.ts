/** etcd: a candidate counts votes before it has applied a committed membership change. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-unapplied-change.ts";
const properties = ["LeaderCompleteness", "ElectionSafety", "Availability", "ElectedAfterChange"];
const reported = { nodes: 4, addition: true, removals: 0, requests: 0 };

export default {
  id: "et-7280",
  system: "etcd",
  kind: "protocol",
  symptom: "A candidate wins with a quorum of the old members after a membership change is committed",
  cause:
    "A membership change takes effect when a server applies it in the background, and the server may campaign before it has done so.",
  repair: "A server must apply every membership change that it knows to be committed before it campaigns.",
  happened:
    "The report describes a risk, not an observed failure. Three servers commit the addition of a fourth, and one of them campaigns before it has applied the change, so it needs two votes instead of three. The Raft library refused to campaign with an unapplied change, but etcd told the library too early that it had applied the entries. The first repair made a candidate wait for them. Two later repairs replaced it: a follower now waits as soon as a change is committed.",
  inference:
    "The lost entry is our scenario. It takes two changes, because the quorums before and after one change overlap. The model has the effect of the later repairs, not of the first. It also makes a former leader wait, which these repairs do not. A leader does not remove itself.",
  sources: [
    "https://github.com/etcd-io/etcd/issues/7280",
    "https://github.com/etcd-io/etcd/pull/7497",
    "https://github.com/etcd-io/etcd/pull/7706",
    "https://github.com/etcd-io/etcd/pull/7810",
  ],
  runs: [
    {
      shows: "a leader removes both other servers and commits alone; they elect a leader without that entry",
      spec,
      parameters: {},
      properties,
      expect: "violated:LeaderCompleteness",
      steps: 15,
      seconds: 6,
    },
    {
      shows: "the report's scenario: a server knows that a fourth is added, but wins with two votes",
      spec,
      parameters: reported,
      properties: ["ElectedByCommittedVoters"],
      expect: "violated:ElectedByCommittedVoters",
      steps: 10,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: a server applies the committed changes before it campaigns",
      spec,
      parameters: { fixed: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 15,
      isMainRepair: true,
    },
    {
      shows: "repaired: every property holds in the report's scenario",
      spec,
      parameters: { ...reported, fixed: true },
      expect: "holds",
      steps: null,
      seconds: 6,
    },
  ],
} satisfies PublishedBug;

/** CCF: a rejection raises the match index. */
import type { PublishedBug } from "dscheck";

export default {
  id: "ccf-5325",
  system: "CCF",
  kind: "protocol",
  symptom: "A leader can commit an entry that is not on a majority",
  cause:
    "A leader stores the position that a rejection suggests as the follower's match index, and later counts that follower towards a commit.",
  repair: "A rejection must change only the next index to send.",
  happened:
    "The report says that match_idx also held the position at which the leader probes a divergent log. It gives a scenario in which a rejection raises match_idx, and another server's acknowledgement then advances the commit. The fix stores that position in sent_idx.",
  inference:
    "The model stores the follower's hint unchanged, and the leader commits in the same step. CCF's own computation of the position and its signature entries are not modelled. The unsafe commit needs pipelining, but the repair is checked without it, because that model has millions of states. No trace continues to the loss of an entry.",
  sources: ["https://github.com/microsoft/CCF/issues/5325", "https://github.com/microsoft/CCF/pull/5326"],
  runs: [
    {
      shows: "a leader counts a follower's conflicting entry as a match",
      spec: "raft/reports/ccf-5325.ts",
      parameters: {},
      properties: ["MatchSound"],
      expect: "violated:MatchSound",
      steps: 14,
      seconds: 6,
    },
    {
      shows: "repaired: a rejection moves only the next index to send",
      spec: "raft/reports/ccf-5325.ts",
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 7,
      isMainRepair: true,
    },
    {
      shows: "with pipelining, a leader commits an entry that no other server has",
      spec: "raft/reports/ccf-5325.ts",
      parameters: { pipelining: true, maxElections: 2, requests: 3 },
      properties: ["CommittedOnMajority"],
      expect: "violated:CommittedOnMajority",
      steps: 13,
      seconds: 3,
      isSymptom: true,
    },
  ],
} satisfies PublishedBug;

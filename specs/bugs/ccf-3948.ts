/** CCF: an election during a membership change counts one majority of all servers. */
import type { PublishedBug } from "dscheck";

export default {
  id: "ccf-3948",
  system: "CCF",
  kind: "protocol",
  symptom: "During a membership change, a second leader can be elected and remove valid entries",
  cause:
    "A candidate counts one majority of all servers in its active configurations, which need not include a majority of each configuration.",
  repair: "A candidate must get a majority in each active configuration.",
  happened:
    "The report says that elections used one quorum of all active nodes. Several primaries could be elected, and one that cannot make progress could still make other nodes truncate valid logs. The fix counts the votes of each configuration separately.",
  inference:
    "The model uses joint consensus, which has two configuration entries, whereas CCF changes its members with one transaction. The scenario with three servers is ours.",
  whyNoSymptom:
    "The trace ends before the second leader removes an entry, because the search stops when that leader is elected without it.",
  sources: ["https://github.com/microsoft/CCF/issues/3948", "https://github.com/microsoft/CCF/pull/4018"],
  runs: [
    {
      shows: "the old voters elect a leader that lacks a committed entry",
      spec: "raft/reports/ccf-3948.ts",
      parameters: {},
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 21,
      seconds: 8,
    },
    {
      shows: "repaired: a candidate needs a majority in each configuration",
      spec: "raft/reports/ccf-3948.ts",
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 15,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;

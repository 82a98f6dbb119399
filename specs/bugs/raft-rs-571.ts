/** raft-rs: a late acknowledgement keeps a server that was added again from catching up. */
import type { PublishedBug } from "dscheck";

const spec = "raft-rejoin.ts";

export default {
  id: "raft-rs-571",
  system: "raft-rs",
  kind: "protocol",
  symptom: "A server that is removed and added again rejects the leader's entries forever",
  cause:
    "A late acknowledgement from the server's earlier membership raises its new matchIndex, and the leader never sends the entries up to that index again.",
  repair: "A leader must drop a response to a request that it sent before it added the server again.",
  happened:
    "The report comes from a review of the code. Within one term, a server is removed, and is added again with an empty log. An acknowledgement from before the removal then arrives, and the leader repeats a request that the server rejects. The reporter proposes two repairs: messages carry a counter of the server's additions, or the log id of the membership, which the reporter prefers. We found no repair in raft-rs up to March 2026.",
  inference:
    "In the model, a change takes effect when it is appended; in raft-rs, when it is applied. The removed server loses its log, and we assume that it does not vote until it has caught up. The runs have only one election, so none checks a repair across a change of the leader. We read the reporter's article, but only the start of the issue, and none of its replies.",
  sources: [
    "https://github.com/tikv/raft-rs/issues/571",
    "https://github.com/drmingdrmer/raft-rejoin-bug/blob/HEAD/raft-rs-replication-bug.md",
  ],
  runs: [
    {
      shows:
        "a server acknowledges an entry, loses its log, and is added again before the acknowledgement arrives",
      spec,
      parameters: {},
      expect: "violated:MemberHasMatched",
      steps: 13,
      seconds: 2,
    },
    {
      shows: "the leader then repeats a request that the server rejects",
      spec,
      parameters: {},
      properties: ["FollowerCatchesUp"],
      expect: "violated:FollowerCatchesUp",
      steps: 21,
      seconds: 5,
      isSymptom: true,
    },
    {
      shows: "repaired: messages carry a counter of the server's additions",
      spec,
      parameters: { repair: "generation" },
      expect: "holds",
      steps: null,
      seconds: 5,
      isMainRepair: true,
    },
    {
      shows: "repaired: messages carry the index of the leader's configuration",
      spec,
      parameters: { repair: "membership" },
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;

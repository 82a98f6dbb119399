/** A server refuses pre-votes once it has won its own. That blocks no election. */
import { defineRaft } from "dscheck/specs/raft/define.ts";
import type { PreVote } from "dscheck/specs/raft/modules/pre-vote.ts";

export default defineRaft<PreVote>({
  name: "won-pre-vote",
  defaults: { nodes: 2, requests: 0, preVote: true, unreduced: "all" },
  change: {
    rules: ({ grantsPreVote }) => ({
      grantsPreVote: (me, request) => me.preVotes.size < 2 && grantsPreVote(me, request),
    }),
  },
});

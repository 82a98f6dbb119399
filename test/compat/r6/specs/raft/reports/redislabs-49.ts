/** RedisLabs/raft: a follower with a longer, conflicting log refuses the leader's snapshot forever. */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Chunks } from "../modules/chunks.ts";
import { ELECTION } from "../starts.ts";

export default defineRaft<Chunks>({
  name: "redislabs-49",
  defaults: { snapshots: true, chunks: 1, catchUp: true, noOp: true },
  // n1 has two entries of term 1 that no other server has, and n2 campaigns for term 2.
  startAfter: [
    ...ELECTION,
    "HandleRequestVote(n1->n3)",
    "ClientRequest(n1)",
    "Timeout(n2)",
    "HandleRequestVote(n2->n1)",
  ],
  change: {
    rules: () => ({ acceptsChunk: (me, { snapshot }) => snapshot.size >= me.log.size }),
    // All reductions stay sound, because a refusal changes no vote and no log.
    keeps: allReductions(),
  },
});

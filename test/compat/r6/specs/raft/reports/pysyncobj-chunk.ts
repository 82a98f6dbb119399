/** PySyncObj: a chunk of a snapshot raises the follower's commit index, although no log comparison has taken place. */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Chunks } from "../modules/chunks.ts";

export default defineRaft<Chunks>({
  name: "pysyncobj-chunk",
  defaults: { snapshots: true, compaction: true, chunks: 2, requests: 2 },
  change: {
    rules: ({ afterChunk }) => ({
      afterChunk: (me, chunk) => {
        const received = chunk.isLast ? 0 : Math.min(chunk.leaderCommit, me.log.size);
        return afterChunk(me, chunk).set("commitIndex", Math.max(me.commitIndex, received));
      },
    }),
    // All reductions stay sound, because the bug changes no term, vote or log.
    keeps: allReductions(),
  },
});

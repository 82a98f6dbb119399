/** NebulaGraph: a follower whose log conflicts with the leader's rolls it back to its own commit index. */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { termAt } from "../server.ts";

export default defineRaft({
  name: "nebula-2483",
  defaults: { maxElections: 3, requests: 3 },
  change: {
    settles: (me, { cause }) => {
      if (cause?.type !== "AppendEntries" || cause.term !== me.currentTerm) return me;
      const conflicts = cause.prevIndex <= me.log.size && termAt(me.log, cause.prevIndex) !== cause.prevTerm;
      return conflicts ? me.set("log", me.log.take(me.commitIndex)) : me;
    },
    // The bug changes no term and no vote, and creates no entry.
    keeps: allReductions(),
  },
});

/**
 * TiKV: a leader checks its latest commit index, but sends a follower the commit index from its storage, which lags.
 */

import { changed } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { ReadIndex } from "../modules/read-index.ts";
import { ELECTION, ROUND } from "../starts.ts";

export default defineRaft<ReadIndex & { fields: { storedCommit: number } }>({
  name: "tikv-9239",
  defaults: { nodes: 2, followerReads: true, noOp: true },
  startAfter: [...ELECTION, ...ROUND, "ClientRequest(n1)", ...ROUND],
  change: {
    fields: { storedCommit: 0 },
    settles: (me, { before }) => {
      const pendingReads = me.pendingReads.map((one, read) =>
        before.pendingReads.has(read) || one.origin === me.id
          ? one
          : changed(one, { index: me.storedCommit }),
      );
      // A write is acknowledged only after its commit is stored, so clients can observe the lag only for the empty
      // entry.
      const last = me.log.get(me.commitIndex - 1);
      const lags = me.role === "leader" && typeof last === "object" && "isNoOp" in last;
      return me.merge({ pendingReads, storedCommit: lags ? me.storedCommit : me.commitIndex });
    },
    keeps: allReductions(),
  },
});

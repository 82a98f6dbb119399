/**
 * TiKV: a leader has two commit indexes: the latest one, and an older one that it has stored. It uses the latest
 * to decide that it may serve a follower read, but sends the stored one as the read index.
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
      // The leader acknowledges a client's write only after it has stored the commit. Until then a read may miss that
      // write without being stale. The commit of the no-op is different: it also covers writes that earlier leaders
      // have acknowledged. So the model lets `storedCommit` lag only while the last committed entry is the no-op.
      const last = me.log.get(me.commitIndex - 1);
      const lags = me.role === "leader" && typeof last === "object" && "isNoOp" in last;
      return me.merge({ pendingReads, storedCommit: lags ? me.storedCommit : me.commitIndex });
    },
    keeps: allReductions(),
  },
});

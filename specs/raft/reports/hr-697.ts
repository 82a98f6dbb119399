/** hashicorp/raft: a follower installs a snapshot, but keeps a conflicting entry at the snapshot's last index. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Snapshots } from "../modules/snapshots.ts";
import { CONFLICT } from "../starts.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "discard a log that conflicts with the snapshot" }),
};

export default defineRaft<Snapshots, typeof parameters>({
  name: "hr-697",
  parameters,
  defaults: { snapshots: true, catchUp: true, requests: 3 },
  // The new leader commits a further entry, which the follower must accept after the snapshot.
  startAfter: [
    ...CONFLICT,
    "ClientRequest(n2)",
    "SendAppendEntries(n2, n3)",
    "HandleAppendEntries(n2->n3)",
    "HandleAppendEntriesResponse(n3->n2)",
  ],
  change: ({ fixed }) => ({
    rules: ({ installed }) => ({
      installed: (me, snapshot) => {
        const next = installed(me, snapshot);
        return fixed || me.log.size < snapshot.size ? next : next.set("log", me.log);
      },
    }),
    keeps: allReductions(),
  }),
});

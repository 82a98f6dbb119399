/** openraft: a follower that installs a snapshot keeps its own entries at the indexes that the snapshot covers. */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Snapshots } from "../modules/snapshots.ts";

export default defineRaft<Snapshots>({
  name: "or-753",
  defaults: { snapshots: true, requests: 2 },
  change: {
    rules: ({ installed }) => ({
      installed: (me, snapshot) =>
        installed(me, snapshot).set("log", me.log.concat(snapshot.skip(me.log.size))),
    }),
    // All reductions stay sound, because the bug changes no term and no vote, and creates no new entry.
    keeps: allReductions(),
  },
});

/** openraft: a leader that transfers its leadership continues to serve reads under its lease. */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Leases } from "../modules/leases.ts";
import { FIRST_COMMIT } from "../starts.ts";

export default defineRaft<Leases>({
  name: "or-1749",
  defaults: { leases: true, transfer: true, requests: 2 },
  startAfter: FIRST_COMMIT,
  change: {
    rules: ({ hasLease }) => ({ hasLease: (me, now) => hasLease(me.set("isLeaseRevoked", false), now) }),
    // All reductions stay sound, because the bug only makes the leader answer reads for longer.
    keeps: allReductions(),
  },
});

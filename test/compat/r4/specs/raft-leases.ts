/**
 * Raft with reads under a lease, from its first commit on: for `--faults clockJump=1` and `--faults pause=1`.
 *
 * A stale read takes two leaders and two commits. From the initial state that is millions of states away, so this search begins
 * later. `raft-modules.ts --set leases=true` is the same model from its beginning; the module is raft/modules/leases.ts.
 */
import { defineRaft } from "./raft/define.ts";
import { FIRST_COMMIT } from "./raft/starts.ts";

export default defineRaft({
  name: "raft-leases",
  summary: "Raft with reads under a lease, for clocks that jump and processes that pause",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, section 6.4.1",
  defaults: { leases: true, requests: 2 },
  startAfter: FIRST_COMMIT,
});

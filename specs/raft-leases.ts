/**
 * Raft with lease reads, starting after the first commit. Meant for `--faults clockJump=1` and `--faults pause=1`.
 *
 * A stale read needs two leaders and two commits. That is millions of states away from the initial state, so this
 * search starts later. `raft-modules.ts --set leases=true` is the same model from its initial state; the module is
 * raft/modules/leases.ts.
 */
import { defineRaft } from "./raft/define.ts";
import { FIRST_COMMIT } from "./raft/starts.ts";

export default defineRaft({
  name: "raft-leases",
  summary: "Raft with lease reads, for checks with clock jumps and process pauses",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, section 6.4.1",
  defaults: { leases: true, requests: 2 },
  startAfter: FIRST_COMMIT,
});

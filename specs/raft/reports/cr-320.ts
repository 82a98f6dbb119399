/** canonical/raft: a leader whose write fails removes an entry that it has already sent, and remains the leader. */
import { defineRaft } from "../define.ts";
import type { LeaderWrites } from "../modules/leader-writes.ts";

export default defineRaft<LeaderWrites>({
  name: "cr-320",
  defaults: { nodes: 2, leaderWrites: true, writeError: 1, maxElections: 1, requests: 2 },
  change: { rules: () => ({ afterFailedWrite: (me) => me }) },
});

/** canonical/raft: a leader whose write fails removes the entry, which it has sent already, and goes on leading. */
import { defineRaft } from "../define.ts";
import type { LeaderWrites } from "../modules/leader-writes.ts";

export default defineRaft<LeaderWrites>({
  name: "cr-320",
  defaults: { nodes: 2, leaderWrites: true, writeError: 1, maxElections: 1, requests: 2 },
  change: { rules: () => ({ afterFailedWrite: (me) => me }) },
});

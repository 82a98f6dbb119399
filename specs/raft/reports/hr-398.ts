/** hashicorp/raft: a leadership transfer makes a non-voter start an election. */
import { defineRaft } from "../define.ts";
import type { Transfer } from "../modules/transfer.ts";

export default defineRaft<Transfer>({
  name: "hr-398",
  defaults: { nodes: 2, transfer: true, learners: true, outsiders: 1, changes: 0 },
  change: { rules: () => ({ obeysTimeoutNow: () => true }) },
});

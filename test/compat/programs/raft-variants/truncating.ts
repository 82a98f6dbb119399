// A follower truncates its log at every AppendEntries, also without a conflict.
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({
  name: "truncating",
  defaults: { nodes: 2 },
  change: { rules: () => ({ appended: (log, prevIndex, entries) => log.take(prevIndex).concat(entries) }) },
});

/** A follower stores only the first entry of an AppendEntries, but acknowledges all of them. */
import { defineRaft } from "../../../specs/raft/define.ts";

export default defineRaft({
  name: "first-only",
  change: () => ({
    rules: (old) => ({
      appended: (log, prevIndex, entries) => old.appended(log, prevIndex, entries.take(1)),
    }),
  }),
});

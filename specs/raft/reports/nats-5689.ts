/** NATS: a leader empties its log when an AppendEntries response has a later term. */
import { defineRaft } from "../define.ts";

export default defineRaft({
  name: "nats-5689",
  change: {
    settles: (me, { before, cause }) =>
      before.role === "leader" && cause?.type === "AppendEntriesResponse" && cause.term > before.currentTerm
        ? me.delete("log").delete("commitIndex")
        : me,
  },
});

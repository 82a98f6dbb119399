/** NATS: a leader that steps down forgets its vote. */
import { defineRaft } from "../define.ts";

export default defineRaft({
  name: "nats-7698",
  defaults: { requests: 0, stepDown: 1 },
  change: {
    settles: (me, { before }) =>
      before.role === "leader" && me.role !== "leader" && me.currentTerm === before.currentTerm
        ? me.set("votedFor", null)
        : me,
  },
});

/** Zeebe: a leader learns of a later term, and appends an entry in that term before it has stepped down. */

import { value } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { withEntry } from "../protocol.ts";

export default defineRaft({
  name: "camunda-5360",
  change: {
    settles: (me, { before, cause }) => {
      const isDeposed =
        before.role === "leader" && me.currentTerm > before.currentTerm && cause?.type !== "AppendEntries";
      return isDeposed ? withEntry(me, value({ term: me.currentTerm, by: me.id })) : me;
    },
    keeps: { ...allReductions(), entries: false, steps: false },
  },
});

/** CCF: a leader stores the hint of a rejection in matchIndex, although the two logs need not match up to that index. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { ConflictHints } from "../modules/conflict-hints.ts";

const parameters = { fixed: flag({ default: false, meaning: "a rejection moves only nextIndex" }) };

export default defineRaft<ConflictHints, typeof parameters>({
  name: "ccf-5325",
  parameters,
  defaults: { conflictHints: true, maxElections: 3, requests: 2 },
  change: ({ fixed }) => ({
    settles: (me, { cause }) =>
      !fixed && me.role === "leader" && cause?.hint
        ? me.setIn(["matchIndex", cause.from], cause.hint.index)
        : me,
    keeps: allReductions(),
  }),
});

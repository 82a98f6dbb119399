/** openraft: a follower stores a snapshot, and crashes before it has deleted the entries that conflict with it. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Compaction } from "../modules/compaction.ts";
import type { TornWrites } from "../modules/torn-writes.ts";
import { lastTerm, termAt } from "../server.ts";
import { CONFLICT } from "../starts.ts";

const parameters = { fixed: flag({ default: false, meaning: "delete conflicting entries first" }) };

export default defineRaft<Compaction & TornWrites, typeof parameters>({
  name: "or-559",
  parameters,
  defaults: { snapshots: true, compaction: true, tornWrites: true, requests: 2 },
  startAfter: CONFLICT,
  change: ({ fixed }) => ({
    rules: ({ recovered, tornSnapshot }) => ({
      recovered: (me) => (me.log.size < me.snapshotIndex ? recovered(me) : me),
      tornVote: () => [],
      tornSnapshot: (before, after) => {
        const matches = termAt(before.log, after.snapshotIndex) === lastTerm(after.snapshot);
        const cut = before.set("log", before.log.take(before.commitIndex));
        return fixed && !matches ? [cut, ...tornSnapshot(cut, after)] : tornSnapshot(before, after);
      },
    }),
    keeps: allReductions(),
  }),
});

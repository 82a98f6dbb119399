/** NuRaft: a voter that has compacted its whole log takes the term of its last entry for 0. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Compaction } from "../modules/compaction.ts";
import { lastTerm } from "../server.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a voter takes its last term from its snapshot" }),
};

export default defineRaft<Compaction, typeof parameters>({
  name: "nuraft-668",
  parameters,
  defaults: { snapshots: true, compaction: true, requests: 2 },
  change: ({ fixed }) => ({
    rules: (old) => ({
      isUpToDateWithServer: (me, term, index, mine) => {
        if (me.discarded < mine.size) return old.isUpToDate(term, index, mine);
        const ownTerm = fixed ? lastTerm(me.snapshot) : 0;
        return term > ownTerm || (term === ownTerm && index >= mine.size);
      },
    }),
    keeps: allReductions(),
  }),
});

/** A new leader appends an empty entry, to learn which entries are committed (Ongaro's dissertation, section 6.4). */
import { value } from "dscheck";
import { allReductions, feature } from "../feature.ts";
import { withEntry } from "../protocol.ts";

export const noOp = feature({
  name: "no-op",
  rules: ({ elected }) => ({
    elected: (me) => withEntry(elected(me), value({ term: me.currentTerm, isNoOp: true })),
  }),
  // All reductions stay sound, because the empty entry acts like a client request right after the election.
  keeps: allReductions(),
});

/** The empty entry with which a leader begins its term, to learn what is committed (Ongaro's dissertation, section 6.4). */
import { value } from "dscheck";
import { allReductions, feature } from "../feature.ts";
import { withEntry } from "../protocol.ts";

export const noOp = feature({
  name: "no-op",
  rules: ({ elected }) => ({
    elected: (me) => withEntry(elected(me), value({ term: me.currentTerm, isNoOp: true })),
  }),
  // It is a client request that comes right after the election.
  keeps: allReductions(),
});

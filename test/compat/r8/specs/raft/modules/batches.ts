/**
 * Several entries in one AppendEntries. The cluster option `entriesMax` implements the batching. This feature only
 * switches off the reduction `sending` and the lemma PermittedLogChange, which do not hold with batches.
 */
import { allReductions, feature } from "../feature.ts";

export const batches = feature({
  name: "batches",
  // `sending` is off, because a leader that delays sending can put more entries into one message.
  keeps: { ...allReductions(), sending: false },
  waives: ["PermittedLogChange"],
});

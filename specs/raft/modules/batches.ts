/**
 * Several entries in one AppendEntries. The cluster implements that (`entriesMax`); this feature only switches off the
 * reduction and the lemma that no longer hold.
 */
import { allReductions, feature } from "../feature.ts";

export const batches = feature({
  name: "batches",
  // A leader that delays sending can put more entries into one message.
  keeps: { ...allReductions(), sending: false },
  waives: ["PermittedLogChange"],
});

/** Several entries in one AppendEntries. The cluster does that by itself (`entriesMax`); this says what it costs. */
import { allReductions, feature } from "../feature.ts";

export const batches = feature({
  name: "batches",
  // A leader that sends later sends more entries together.
  keeps: { ...allReductions(), sending: false },
  waives: ["PermittedLogChange"],
});

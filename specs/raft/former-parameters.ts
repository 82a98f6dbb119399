/**
 * Two parameters that `unreduced` of raft.ts has replaced. Stored searches and scenarios name them.
 * Checkpoints of 0.6.0 and later list this file, and continue only while raft.ts imports it.
 */
export const FORMER_VALUES = {
  removed: { sending: "at-once", refusals: false },
  replaced: { "sending=later": { unreduced: "sending" }, "refusals=true": { unreduced: "refusals" } },
};

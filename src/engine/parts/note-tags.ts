/**
 * The first words of notes (see `saveNote`). All notes share one table, so the tags must differ. Checkpoints store
 * them, so they must not change. A first word of 0 or more is a slot whose change the audit of `m.ignore` saw.
 */
export const NOTE_TAGS = {
  ignoreAudit: { state: -1, look: -2, network: -3, sentOnce: -4 },
  ignoreWatch: { changesLinks: -5 },
  learner: { change: -6, drop: -7 },
  clientCalls: { open: -20, returned: -21, openAtEnd: -24, uncountedFault: -25, openAtBound: -26 },
  idleSteps: { changesLinks: -22, sendsOnce: -23 },
} as const;

/** What all workers do until they meet again: values of CONTROL.phase. */
export const PHASE = {
  /** Breadth-first search, level by level. */
  explore: 0,
  /** All ways to a finding are marked, backwards. */
  mark: 1,
  end: 2,
  /** The audit makes some runs once more, after all levels. */
  repeat: 3,
  // Temporal properties; see temporal/temporal-search.ts.
  count: 4,
  trim: 5,
  follow: 6,
  fairScc: 7,
  target: 8,
  distances: 9,
  begin: 10,
  lasso: 11,
  // States on disk; see disk/disk-search.ts.
  write: 12,
  merge: 13,
  take: 14,
  join: 15,
  /** One worker removes the new states whose view is known; see view-filter.ts. */
  view: 16,
} as const;

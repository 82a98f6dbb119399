/** The values of CONTROL.phase. Each folder defines its phases in its phases.ts; worker.ts has the table of all. */
export const PHASE = {
  // bfs/
  explore: 0,
  view: 1,
  // audit/
  audit: 2,
  // trace/
  mark: 3,
  // liveness/
  count: 4,
  trim: 5,
  follow: 6,
  fairScc: 7,
  target: 8,
  distances: 9,
  begin: 10,
  lasso: 11,
  // disk/
  write: 12,
  merge: 13,
  take: 14,
  join: 15,
  // stuck/
  reach: 17,
  settle: 18,
  /** The workers leave their loop. */
  end: 16,
} as const;

export type PhaseId = (typeof PHASE)[keyof typeof PHASE];

/** The work between two barriers, and the choice of the next phase. */
export interface Phase {
  /** Updates the worker's own data after a serial section has changed shared memory. */
  readonly refresh?: () => void;
  /** Runs in all workers in parallel. It may return early for a barrier, and is then called again. */
  readonly work: () => void;
  /**
   * Runs in the serial section and returns the next phase, which may be the same.
   * `isRangeDone`: every state from `levelStart` to `levelEnd` has been expanded.
   */
  readonly next: (isRangeDone: boolean) => PhaseId;
  /** Set if the worker must keep outdated cached transitions after `next`; see Engine.forgetOutdated. */
  readonly keepsCache?: true;
}

export type Phases = Partial<Record<PhaseId, Phase>>;

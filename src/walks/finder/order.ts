/** The plain data that the main thread and the workers exchange for a batch of the bug finder. */
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { FinderMethod, UndelayedCoverage } from "../../search/methods/simulation-result.ts";

/** A batch has at most this many tracks. */
export const TRACKS_MAX = 256;

export interface FinderOrder {
  /**
   * The work of all tracks together, in steps of the search with few delays. Unless a time limit ends the batch, the
   * result is then the same for any number of workers. If this is null, the batch ends at its time limit.
   */
  readonly workMax: number | null;
  /** The number of the finder's earlier batches. Each batch takes other walks. */
  readonly round: number;
  /** An Int32 for each track; see ledger.ts. */
  readonly progress: SharedArrayBuffer;
  /** An Int32 for each track: 1 once a worker has claimed it. */
  readonly claims: SharedArrayBuffer;
}

/** The coverage of one track since the batch began. It replaces the track's earlier report. */
export interface TrackReport {
  readonly track: number;
  /** The parameters of the track's model. */
  readonly parameters: ParameterAssignment;
  readonly method: FinderMethod;
  readonly walks: number;
  /** The steps of walks, and the states that a search has stored. */
  readonly steps: number;
  readonly states: number;
  /** Set by the exact search. */
  readonly undelayed?: UndelayedCoverage;
  readonly taken: readonly string[];
  readonly reached: readonly string[];
}

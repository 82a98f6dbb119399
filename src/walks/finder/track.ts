/** A track is one way to look for a failure, on one model of the model. Its course depends on no other track. */
import type { Reproduced } from "../lowering/along-path.ts";
import type { TrackReport } from "./order.ts";

export interface Track {
  /** The work so far, in steps of the search with few delays. */
  readonly work: number;
  readonly hasEnded: boolean;
  /** Does a little more work. Returns the path to a failure, or null. */
  advance(): Reproduced | null;
  report(): Omit<TrackReport, "track">;
}

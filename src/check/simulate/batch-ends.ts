/** Collects the walks that have ended a batch. Several workers may each have one, and the lowest number counts. */
import type { WalkFailure, WalkReport } from "../../walks/batch.ts";

export class BatchEnds {
  /** The number of the first walk that has ended the batch; null if none has. */
  walk: number | null = null;
  /** The first candidate that would fail the simulation. It may come after `walk`. */
  failing: WalkFailure | null = null;
  #earliest: WalkFailure | null = null;

  /** The candidate of `walk`; null if that walk has only asked for more patience. */
  get first(): WalkFailure | null {
    return this.#earliest?.walk === this.walk ? this.#earliest : null;
  }

  /** `isTolerated`: whether the report's candidate is a stall that does not fail the simulation. */
  add({ candidate, impatientWalk }: WalkReport, isTolerated: boolean): void {
    const walk = candidate?.walk ?? impatientWalk;
    if (walk === undefined) return;
    this.walk = Math.min(walk, this.walk ?? walk);
    if (candidate === undefined) return;
    if (walk <= (this.#earliest?.walk ?? walk)) this.#earliest = candidate;
    if (!isTolerated && walk <= (this.failing?.walk ?? walk)) this.failing = candidate;
  }
}

/**
 * Decides how many slices the tracks get under a limit on work. A round has one slice of each track that has
 * not ended, and it runs if the earlier rounds have left some work. So the work of a track that ends goes to
 * the others.
 *
 * The answer depends only on the rounds in which tracks end, and so not on the workers. Near the limit, a
 * worker that is ahead must wait until the other tracks have reported those rounds.
 */

const WAIT_MS = 2;

export class Ledger {
  /** By track: twice the number of its slices, plus 1 if it has ended. */
  readonly #progress: Int32Array;
  readonly #works: readonly number[];
  readonly #workMax: number;

  /**
   * `works` has the work of one slice of each track. `progress` is shared by all workers, and begins with
   * zeros.
   */
  constructor(progress: SharedArrayBuffer, works: readonly number[], workMax: number) {
    this.#progress = new Int32Array(progress);
    this.#works = works;
    this.#workMax = workMax;
  }

  note(track: number, sliceCount: number, hasEnded: boolean): void {
    // Pairs with the loads in `allows`.
    Atomics.store(this.#progress, track, 2 * sliceCount + Number(hasEnded));
  }

  /** Returns whether the round with this number runs. Rounds count from 0. */
  allows(round: number): "yes" | "no" | "unknown" {
    let least = 0;
    let most = 0;
    for (const [track, work] of this.#works.entries()) {
      // Pairs with the store in `note`. An older value only widens the range.
      const progress = Atomics.load(this.#progress, track);
      const known = Math.min(round, progress >> 1);
      least += work * known;
      most += work * (progress & 1 ? known : round);
    }
    if (most < this.#workMax) return "yes";
    return least >= this.#workMax ? "no" : "unknown";
  }

  /** Sleeps for a moment. No thread notifies this word. */
  wait(): void {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAIT_MS);
  }
}

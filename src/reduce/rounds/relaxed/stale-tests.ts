/** Runs the tests of stale messages during a relaxed search, because a new answer starts the search again. */

import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import { objectionIn } from "../../../engine/objections/objection-error.ts";
import { OF_ROUNDS } from "../../reduce-off.ts";
import type { Rounds } from "../rounds.ts";

/** The tests run at this many boxes, and then whenever the store has grown by the factor. */
const FIRST_BOXES = 40;
const FACTOR = 8;

export class StaleTests {
  readonly #rounds: Rounds;
  readonly #mustEnd: () => boolean;
  #dueAt = FIRST_BOXES;

  constructor(rounds: Rounds, mustEnd: () => boolean) {
    this.#rounds = rounds;
    this.#mustEnd = mustEnd;
  }

  runIfDue(boxCount: number): void {
    if (boxCount < this.#dueAt) return;
    this.#dueAt = FACTOR * boxCount;
    this.#rounds.testUntakenSteps(this.#mustEnd);
  }

  /** A refusal must not lose a failure. `Rounds.finish` meets it again, and leaves the other properties undecided. */
  runLast(hasFailure: boolean): void {
    try {
      this.#rounds.testUntakenSteps(this.#mustEnd);
    } catch (error) {
      if (!hasFailure || !objectionIn(error, OF_ROUNDS)) throw error;
      dismissSpecError();
    }
  }
}

/** Counts what one worker's walks cover, and reports it to the main thread a few times a second. */

import { emptyReport, type SeenHashes, type WalkReport } from "./batch.ts";
import { addAnswers, hasResult } from "./progress/answers.ts";
import type { SampledTest } from "./progress/sampling.ts";
import type { WalkedSystem, WalkTrace } from "./system.ts";

const REPORT_MS = 200;

/** Walks are stale if a window of this many steps has fewer than NEW_VALUES_MIN new values. */
const WINDOW_STEPS = 10_000;
const NEW_VALUES_MIN = 100;

/** A walk that has ended. It is not counted yet, because an earlier walk of another worker may still fail. */
interface EndedWalk {
  readonly number: number;
  /** The action of each step. */
  readonly actions: readonly string[];
  /** The hashes of the values that the steps gave to variables. */
  readonly values: readonly number[];
  /** The hashes of the states after the steps, if the system has such hashes. */
  readonly states: readonly number[];
  readonly reached: readonly string[];
  readonly isCut: boolean;
  readonly isSkipped: boolean;
  readonly tested: Pick<SampledTest, "answers" | "cut" | "fairSteps"> | null;
}

export class Coverage {
  report = emptyReport();
  isStale = false;
  stepCount = 0;
  /** The number of this worker's last walk. */
  lastNumber = -1;
  readonly #uncounted: EndedWalk[] = [];
  readonly #depthMax: number;
  readonly #seenValues: Int32Array;
  readonly #seenStates: Int32Array;
  readonly #post: (report: WalkReport) => void;
  #postedAt = 0;
  #window = { steps: 0, newValues: 0 };

  constructor(seen: SeenHashes, depthMax: number, post: (report: WalkReport) => void) {
    this.#seenValues = new Int32Array(seen.values);
    this.#seenStates = new Int32Array(seen.states);
    this.#depthMax = depthMax;
    this.#post = post;
  }

  note<State>(
    number: number,
    system: WalkedSystem<State>,
    { start, steps, failure }: WalkTrace<State>,
    { tested = null, isSkipped = false }: Partial<Pick<EndedWalk, "tested" | "isSkipped">> = {},
  ): void {
    const values: number[] = [];
    const states: number[] = [];
    let from = system.starts[start];
    for (const { to } of steps) {
      for (const hash of system.changedValues(from, to)) values.push(hash);
      if (system.hashOfState !== undefined) states.push(system.hashOfState(to));
      from = to;
    }
    this.lastNumber = number;
    this.#uncounted.push({
      number,
      actions: steps.map(({ choice }) => choice.instance.words[0]),
      values,
      states,
      reached: [...system.reached],
      isCut: failure === null && steps.length === this.#depthMax,
      tested,
      isSkipped,
    });
  }

  /** Counts the noted walks whose number is below `end`. */
  countBefore(end: number): void {
    while (this.#uncounted.length > 0 && this.#uncounted[0].number < end)
      this.#count(this.#uncounted.shift()!);
    if (performance.now() - this.#postedAt > REPORT_MS) this.post();
  }

  post(): void {
    this.#post(this.report);
    this.report = emptyReport();
    this.#postedAt = performance.now();
  }

  #count({ actions, values, states, reached, isCut, tested, isSkipped }: EndedWalk): void {
    const { report } = this;
    const newValues = countNew(values, this.#seenValues);
    for (const name of actions) report.taken.set(name, (report.taken.get(name) ?? 0) + 1);
    for (const goal of reached) report.reached.add(goal);
    this.stepCount += actions.length;
    report.walks++;
    report.steps += actions.length;
    if (isCut) report.cutWalks++;
    if (isSkipped) report.skippedWalks++;
    report.newValues += newValues;
    report.newStates += countNew(states, this.#seenStates);
    if (tested !== null) this.#countTest(tested);
    this.#advanceWindow(actions.length + 1, newValues);
  }

  #countTest({ answers, cut, fairSteps }: NonNullable<EndedWalk["tested"]>): void {
    const { report } = this;
    if (cut !== null) report.cutTests.push(cut);
    else if (hasResult(answers)) report.progressTests++;
    addAnswers(report.answers, answers);
    report.fairSteps += fairSteps;
  }

  #advanceWindow(steps: number, newValues: number): void {
    this.#window.steps += steps;
    this.#window.newValues += newValues;
    if (this.#window.steps < WINDOW_STEPS) return;
    this.isStale = this.#window.newValues < NEW_VALUES_MIN;
    this.#window = { steps: 0, newValues: 0 };
  }
}

function countNew(hashes: readonly number[], seen: Int32Array): number {
  let count = 0;
  for (const hash of hashes) {
    const bit = 1 << (hash & 31);
    // Pairs with the same call in other workers, so that only one of them counts the hash.
    if ((Atomics.or(seen, (hash >>> 5) % seen.length, bit) & bit) === 0) count++;
  }
  return count;
}

/** Counts what one worker's walks cover, and reports it to the main thread a few times a second. */
import { emptyReport, type WalkReport } from "./round.ts";
import type { Path, WalkedSystem } from "./system.ts";

const REPORT_MS = 200;

/** Walks are stale if a window of this many steps has fewer than NEW_VALUES_MIN new values. */
const WINDOW_STEPS = 10_000;
const NEW_VALUES_MIN = 100;

export class Coverage {
  report = emptyReport();
  isStale = false;
  stepCount = 0;
  readonly #seen: Int32Array;
  readonly #post: (report: WalkReport) => void;
  #postedAt = 0;
  #window = { steps: 0, newValues: 0 };

  constructor(seen: SharedArrayBuffer, post: (report: WalkReport) => void) {
    this.#seen = new Int32Array(seen);
    this.#post = post;
  }

  note<State>(system: WalkedSystem<State>, { start, steps }: Path<State>): void {
    const { report } = this;
    let from = system.starts[start];
    let newValues = 0;
    for (const { offer, to } of steps) {
      const [name] = offer.move.words;
      report.taken.set(name, (report.taken.get(name) ?? 0) + 1);
      newValues += this.#countNew(system.changedValues(from, to));
      from = to;
    }
    for (const goal of system.reached) report.reached.add(goal);
    this.stepCount += steps.length;
    report.walks++;
    report.steps += steps.length;
    report.newValues += newValues;
    this.#advanceWindow(steps.length + 1, newValues);
    if (performance.now() - this.#postedAt > REPORT_MS) this.post();
  }

  post(): void {
    this.#post(this.report);
    this.report = emptyReport();
    this.#postedAt = performance.now();
  }

  #advanceWindow(steps: number, newValues: number): void {
    this.#window.steps += steps;
    this.#window.newValues += newValues;
    if (this.#window.steps < WINDOW_STEPS) return;
    this.isStale = this.#window.newValues < NEW_VALUES_MIN;
    this.#window = { steps: 0, newValues: 0 };
  }

  #countNew(hashes: readonly number[]): number {
    let count = 0;
    for (const hash of hashes) {
      const bit = 1 << (hash & 31);
      // Pairs with the same call in other workers, so that only one of them counts the value.
      if ((Atomics.or(this.#seen, (hash >>> 5) % this.#seen.length, bit) & bit) === 0) count++;
    }
    return count;
  }
}

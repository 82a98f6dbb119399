/** Counts what one worker's walks cover, and reports it to the main thread a few times a second. */
import { avalanche } from "../../engine/parts/words.ts";
import type { Ids } from "./model-steps.ts";
import type { ModelSystem } from "./model-system.ts";
import { emptyReport, type WalkReport } from "./round.ts";
import type { Path } from "./system.ts";

const REPORT_MS = 200;

/** Walks are stale if a window of this many steps has fewer than NEW_VALUES_MIN new values. */
const WINDOW_STEPS = 10_000;
const NEW_VALUES_MIN = 100;

export class Coverage {
  report = emptyReport();
  isStale = false;
  readonly #seen: Int32Array;
  readonly #post: (report: WalkReport) => void;
  #postedAt = 0;
  #window = { steps: 0, newValues: 0 };

  constructor(seen: SharedArrayBuffer, post: (report: WalkReport) => void) {
    this.#seen = new Int32Array(seen);
    this.#post = post;
  }

  note(system: ModelSystem, { start, steps }: Path<Ids>): void {
    const { report } = this;
    let from = system.starts[start];
    let newValues = 0;
    for (const { offer, to } of steps) {
      const { name } = system.engine.model.actions[offer.move.kind];
      report.taken.set(name, (report.taken.get(name) ?? 0) + 1);
      newValues += this.#countNew(system, from, to);
      from = to;
    }
    for (const goal of system.reached) report.reached.add(goal);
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

  #countNew({ engine: { model, parts } }: ModelSystem, from: Ids, to: Ids): number {
    let count = 0;
    for (let slot = 0; slot < to.length; slot++) {
      const kind = parts.kindAt[slot];
      if (from[slot] === to[slot] || model.variables[kind].network !== null) continue;
      const hash = avalanche(parts.hashOfPart(slot, to[slot]) + kind);
      const bit = 1 << (hash & 31);
      // Pairs with the same call in other workers, so that only one of them counts the value.
      if ((Atomics.or(this.#seen, (hash >>> 5) % this.#seen.length, bit) & bit) === 0) count++;
    }
    return count;
  }
}

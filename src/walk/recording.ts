/** Finds the steps that are closest to the steps of a recorded trace, and collects the values that differ. */
import type { Stepper } from "./stepper.ts";
import type { StepDifference, ValueDifference } from "./trace.ts";

export class Recording {
  /** Whether values may differ from the recorded values. */
  readonly stepsOnly: boolean;
  readonly networks: readonly string[];
  readonly differences: StepDifference[] = [];
  /** The differences reported so far, so that one that persists is not reported again for every later state. */
  readonly #noted = new Set<string>();

  constructor({ model }: Stepper, stepsOnly: boolean) {
    this.stepsOnly = stepsOnly;
    this.networks = model.variables.filter(({ network }) => network !== null).map(({ name }) => name);
  }

  /**
   * Finds the first candidate with the fewest differences from the recording, and adds its differences to
   * `this.differences`. Returns all candidates with exactly those differences. `compare` returns null to exclude one.
   */
  nearest<T>(step: number, candidates: readonly T[], compare: (one: T) => ValueDifference[] | null): T[] {
    const all = candidates.map(compare);
    const [fewest] = all.filter((one) => one !== null).sort((a, b) => a.length - b.length);
    if (fewest === undefined) return [];
    for (const difference of fewest) {
      const key = JSON.stringify([difference.path, difference.recorded]);
      if (!this.#noted.has(key)) this.differences.push({ step, ...difference });
      this.#noted.add(key);
    }
    const text = JSON.stringify(fewest);
    return candidates.filter((_, at) => JSON.stringify(all[at]) === text);
  }
}

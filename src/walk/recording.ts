/** Finds the steps that are nearest to those of a recorded trace, and collects the values in which they differ. */
import type { Stepper } from "./stepper.ts";
import type { StepDifference, ValueDifference } from "./trace.ts";

export class Recording {
  /** See Scenario. */
  readonly stepsOnly: boolean;
  /** The variables that are networks. */
  readonly networks: readonly string[];
  readonly differences: StepDifference[] = [];
  /** A trace of whole states repeats a difference in each of them. */
  readonly #noted = new Set<string>();

  constructor({ model }: Stepper, stepsOnly: boolean) {
    this.stepsOnly = stepsOnly;
    this.networks = model.variables.filter(({ network }) => network !== null).map(({ name }) => name);
  }

  /**
   * Returns the first candidate with the fewest differences, and all that have the same ones; notes these. `compare` returns null
   * for a candidate that is out of the question.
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

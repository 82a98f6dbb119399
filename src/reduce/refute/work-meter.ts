/** Limits the work of a search for a counterexample. It counts steps, evaluations and values, so every run agrees. */
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import { WalkWorkLimit } from "../rounds/infer/work-limit.ts";

/** For each unit of work, the new values of the variables may have so many members. */
const VALUES_PER_UNIT = 4;

export class RefutationMeter {
  readonly #unitsMax: number;
  #unitCount = 0;
  #values: WalkWorkLimit | null = null;

  /** A unit is a step, or an evaluation that was not memoized. */
  constructor(unitsMax: number) {
    this.#unitsMax = unitsMax;
  }

  get isSpent(): boolean {
    return this.#unitCount >= this.#unitsMax || this.#values?.isReached === true;
  }

  /** Counts the work on a system from now on. */
  watch(system: ModelSystem): void {
    const { model, parts, transitions, checks } = system.engine;
    const valueAt = (part: number, slot: number): unknown => parts.value(parts.kindAt[slot], part);
    const slots = model.variables.flatMap(({ network, slots }) => (network === null ? slots : []));
    const seen = model.variables.map(() => new Set<number>());
    const noteEvaluation = (): [] => {
      this.#unitCount++;
      return [];
    };
    const values =
      this.#values ??
      new WalkWorkLimit(Array.from(system.starts[0], valueAt), VALUES_PER_UNIT * this.#unitsMax);
    this.#values = values;
    transitions.onEvaluation = noteEvaluation;
    checks.onEvaluation = noteEvaluation;
    system.onStep = (to: Ids): void => {
      this.#unitCount++;
      for (const slot of slots) {
        const known = seen[parts.kindAt[slot]];
        if (!known.has(to[slot])) values.noteWrite(slot, valueAt(to[slot], slot));
        known.add(to[slot]);
      }
    };
  }
}

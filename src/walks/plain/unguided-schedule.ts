/** The walks on a TLA+ spec that ignore the guesses, because a wrong guess can make the steps of a bug rare. */
import { groups } from "../../base/maps.ts";
import type { Random } from "../random.ts";
import type { System, WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";

/** The first walks ignore the guesses, so that a short run has such walks too. */
const FIRST_COUNT = 2;

/** One in this many of the later walks ignores them. */
const PERIOD = 8;

export function ignoresGuesses(walk: number): boolean {
  return walk < FIRST_COUNT || walk % PERIOD === 0;
}

/** Gives each enabled kind the same chance, however many arguments or messages it has. */
export class UnguidedSchedule implements Schedule {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    for (const choices of this.#drawn(groups(system.choices(state), ({ instance }) => instance.kind)))
      for (const choice of this.#drawn(choices)) {
        const steps = system.steps(state, choice);
        if (steps.length > 0) return this.#random.pick(steps);
      }
    return null;
  }

  *#drawn<Item>(items: readonly Item[]): Generator<Item> {
    const left = [...items];
    while (left.length > 0) yield left.splice(this.#random.below(left.length), 1)[0];
  }
}

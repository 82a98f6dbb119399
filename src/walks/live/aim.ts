/**
 * Aims faults at the rare steps of a walk, such as the installation of a snapshot or a change of the members. Those steps
 * are too few to meet a random fault. A step is rare if it is the first of its kind in the walk, so a walk still depends
 * only on its number.
 */
import type { Random } from "../random.ts";
import { type Choice, NO_NODE, type System, type WalkStep } from "../system.ts";
import { firstStep } from "./events.ts";

/** Every step at the start of a walk is the first of its kind. */
const STEPS_BEFORE_AIMING = 12;

export class Aim {
  readonly #random: Random;
  /** The probability of a fault after a rare step. */
  readonly #share: number;
  readonly #seen = new Set<string>();
  #stepCount = 0;
  #target = NO_NODE;

  constructor(random: Random) {
    this.#random = random;
    this.#share = random.pick([0, 0, 0.1, 0.3]);
  }

  note<State>(system: System<State>, from: State, step: WalkStep<State>): void {
    if (this.#share === 0 || step.isFault) return;
    this.#stepCount++;
    for (const { kind, node } of system.traitsOf?.(from, step) ?? []) {
      if (this.#seen.has(kind)) continue;
      this.#seen.add(kind);
      if (this.#stepCount > STEPS_BEFORE_AIMING && this.#random.chance(this.#share)) this.#target = node;
    }
  }

  /** Returns a fault of the node that has just met a rare step; null if there is none. */
  fault<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const target = this.#target;
    if (target === NO_NODE) return null;
    this.#target = NO_NODE;
    const faults = choices.filter(
      ({ instance }) => instance.role === "fault" && [instance.from, instance.to].includes(target),
    );
    return firstStep(system, state, this.#random.shuffled(faults), this.#random);
  }
}

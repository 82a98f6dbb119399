/**
 * One behaviour of a model, in which each round runs to its end before the next begins. It has real round numbers, and
 * shares no table with the search. Its choices are seeded, so every run takes the same walk.
 */
import { type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import { type Parts, readerOf, Stepper, type Successor } from "../../engine/step/stepper.ts";
import type { RoundsDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { Random } from "../../walks/random.ts";
import { WalkWorkLimit } from "../rounds/infer/work-limit.ts";

/** The walk ends after this many evaluations, which take a second or two. */
const EVALUATIONS_MAX = 20_000;

/**
 * It also ends at this limit of work, because the messages of other rounds pile up and make each evaluation slower. The growing
 * log of the paper's Raft with five servers shows within a quarter of it.
 */
const VALUES_MAX = 4_000_000;

/** A round with heartbeats never runs out of steps, so it ends after this many. */
const ROUND_STEPS_MAX = 100;

const SEED = 1;

interface Offer {
  readonly instance: Instance;
  readonly message: unknown;
}

export class RoundWalk {
  readonly #stepper: Stepper;
  readonly #definition: RoundsDefinition;
  readonly #random = new Random(SEED, 0);
  #evaluationCount = 0;

  constructor(model: Model, definition: RoundsDefinition) {
    this.#stepper = new Stepper(model);
    this.#definition = definition;
  }

  /** Yields the steps. The caller may stop at any time. */
  *steps(): Generator<Successor> {
    let [state] = this.#stepper.initialStates();
    const work = new WalkWorkLimit(state, VALUES_MAX);
    let stepsInRound = 0;
    while (this.#evaluationCount < EVALUATIONS_MAX && !work.isReached) {
      const step = this.#choose(state, stepsInRound < ROUND_STEPS_MAX, work);
      if (step === null) return;
      yield step;
      stepsInRound = this.roundOf(step.parts) > this.roundOf(state) ? 0 : stepsInRound + 1;
      state = step.parts;
    }
  }

  /** Returns the highest round of a node. */
  roundOf(state: Parts): number {
    const { variable, of } = this.#definition;
    return Math.max(...variable.kind.slots.map((slot) => Number(of(state[slot]))));
  }

  /** With `prefersRound`, returns a fault or a new round only if the current round has no other step. */
  #choose(state: Parts, prefersRound: boolean, work: WalkWorkLimit): Successor | null {
    const round = this.roundOf(state);
    let other: Successor | null = null;
    for (const { instance, message } of this.#random.shuffled(this.#offers(state, round))) {
      this.#evaluationCount++;
      const { successors } = this.#stepper.expandBy(instance, message, state);
      work.noteSteps(successors);
      for (const step of this.#random.shuffled(successors)) {
        if (step.parts.every((part, slot) => this.#stepper.isEqual(part, state[slot]))) continue;
        if (!prefersRound || (step.fault === null && this.roundOf(step.parts) === round)) return step;
        other ??= step;
      }
    }
    return other;
  }

  /** Omits the messages of earlier rounds. */
  #offers(state: Parts, round: number): Offer[] {
    return this.#stepper.instances.flatMap((instance) =>
      messagesFor(instance, readerOf(state))
        .filter((message) => message === null || this.#definition.ofMessage(message) === round)
        .map((message) => ({ instance, message })),
    );
  }
}

/**
 * Seeded random steps of a model, for guesses and advice. No verdict rests on them. The walk keeps the messages in a list of
 * its own, so a step stays cheap however many are in flight. It ignores the order of a FIFO network.
 */

import { attempted } from "../../../engine/evaluation/attempted.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { type Parts, Stepper, type Successor } from "../../../engine/step/stepper.ts";
import { holdingObservations } from "../../../spec/doubts.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Operation } from "../../../spec/state/made.ts";
import { SENDING } from "../../../spec/state/state-variable.ts";
import { Random } from "../../../walks/random.ts";
import { fieldOf } from "../fields.ts";
import { WalkWorkLimit } from "./work-limit.ts";

/** The walk draws a new chance for each action after this many tries. So timeouts come in bursts, between calm phases. */
const PHASE_TRIES = 80;
const CHANCES = [1, 1, 0.2, 0.05];

/** The limit of work, as an average over all tries. The guess of Raft's clock needs less than 1 % of its limit. */
const VALUES_PER_TRY = 300;

const DELIVERY_CHANCE = 0.6;

/** Most deliveries take one of the latest messages. */
const RECENT = { count: 6, chance: 0.8 };

/** Calls `run` so that it leaves no doubt and no remark on outages. */
export function quietly<Result>({ outages }: Model, run: () => Result): Result {
  const held = (): Result => holdingObservations({ known: new Set(), hold: () => {} }, run);
  return outages === null
    ? held()
    : outages.erasure.during({ objection: null, idleActions: new Set() }, held);
}

/** Like `quietly`, but returns null if `run` throws. */
export function unnoticed<Result>(model: Model, run: () => Result): Result | null {
  return quietly(model, () => attempted(run));
}

export function sendsOf({ operations }: Pick<Successor, "operations">): Operation[] {
  return operations.filter(({ code }) => SENDING.has(code));
}

export class SampleWalk {
  readonly stepper: Stepper;
  readonly start: Parts;
  readonly #random: Random;
  readonly #chances = new Map<number, number>();
  readonly #inFlight: Operation[] = [];

  constructor(model: Model, seed: number) {
    this.stepper = new Stepper(model, { keepsIgnored: true });
    this.#random = new Random(seed, 0);
    this.start = this.#random.pick(this.stepper.initialStates());
  }

  /** Yields the steps. The caller may stop at any time. */
  *steps(tries: number, takesFaults: boolean): Generator<Successor> {
    const { stepper } = this;
    const instances = stepper.instances.filter(({ action }) => takesFaults || action.fault === null);
    const actions = instances.filter(({ slot }) => slot < 0);
    const work = new WalkWorkLimit(this.start, VALUES_PER_TRY * tries);
    let state = this.start;
    for (let count = 0; count < tries && actions.length > 0 && !work.isReached; count++) {
      if (count % PHASE_TRIES === 0) this.#chances.clear();
      const delivers = this.#inFlight.length > 0 && this.#random.chance(DELIVERY_CHANCE);
      const step = delivers
        ? this.#deliver(state, instances, work)
        : this.#act(state, this.#random.pick(actions), work);
      if (step === undefined) continue;
      yield step;
      this.#inFlight.push(...sendsOf(step));
      state = step.parts.map((part, slot) =>
        stepper.variableAt(slot).network === null ? part : this.start[slot],
      );
    }
  }

  #act(state: Parts, instance: Instance, work: WalkWorkLimit): Successor | undefined {
    const chance = this.#chances.getOrInsertComputed(instance.action.ordinal, () =>
      this.#random.pick(CHANCES),
    );
    if (!this.#random.chance(chance)) return undefined;
    const { successors } = this.stepper.expandBy(instance, null, state);
    work.noteSteps(successors);
    return this.#random.pick(successors);
  }

  #deliver(state: Parts, instances: readonly Instance[], work: WalkWorkLimit): Successor | undefined {
    const random = this.#random;
    const { length } = this.#inFlight;
    const age = random.below(random.chance(RECENT.chance) ? Math.min(RECENT.count, length) : length);
    const [send] = this.#inFlight.splice(length - 1 - age, 1);
    const type = fieldOf(send.operand, "type");
    const holding = state.with(send.slot, this.stepper.applied(state[send.slot], { ...send, code: "send" }));
    const steps = instances
      .filter(({ slot, action }) => slot === send.slot && (action.receive!.type ?? type) === type)
      .flatMap((instance) => this.stepper.expandBy(instance, send.operand, holding).successors);
    work.noteSteps(steps);
    const step: Successor | undefined = random.pick(steps);
    if (step === undefined) this.#inFlight.unshift(send);
    else if (step.operations.every(({ code }) => code !== "remove")) this.#inFlight.push(send);
    return step;
  }
}

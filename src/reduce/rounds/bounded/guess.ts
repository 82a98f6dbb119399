/**
 * Guesses the rounds of a bounded model from short walks. Its round may have only two values, so growth does not reveal it.
 * The guess is the number that never falls, and that every message carries. No verdict rests on it.
 */
import { attempted } from "../../../engine/evaluation/attempted.ts";
import type { RoundsDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Parts, Stepper, Successor } from "../../../step/stepper.ts";
import { groups } from "../../../util/maps.ts";
import { fieldOf, fieldsOf, withFields } from "../fields.ts";
import { actorOf } from "../infer/clock-guess.ts";
import { InferredRounds } from "../infer/inferred-rounds.ts";
import { SampleWalk, sendsOf, unnoticed } from "../infer/sample-walk.ts";
import { sharingIn } from "../infer/step-obstacles.ts";

/** A walk soon reaches the bounds, so many short ones show more than a long one. */
const WALKS = { count: 20, tries: 120 };

/** The costlier tests take so many steps of each action. */
const STEPS_PER_ACTION = 10;

/** A handler counts its messages if so many deliveries of one message each change a record or a history. */
const COUNTING_DELIVERIES = 8;

export interface BoundedGuess {
  readonly inferred: InferredRounds;
  /** The fields that a node seems to need in later rounds. */
  readonly keptFields: readonly string[];
}

/** Returns null if the walks show no rounds, or show that the search could not use them. */
export function guessBoundedRounds(model: Model): BoundedGuess | null {
  return unnoticed(model, () => {
    const walks = Array.from({ length: WALKS.count }, (_, at) => new SampleWalk(model, at + 1));
    const steps = walks.flatMap((walk) => [...walk.steps(WALKS.tries, false)]);
    for (const inferred of candidatesIn(model, steps)) {
      const sample = new Sample(walks[0].stepper, steps, inferred.definition);
      if (sample.fits()) return { inferred, keptFields: [...inferred.fields, ...sample.keptFields()] };
    }
    return null;
  });
}

function* candidatesIn({ variables }: Model, steps: readonly Successor[]): Generator<InferredRounds> {
  for (const variable of variables.filter(({ role, owners }) => role === "perNode" && owners.length === 1))
    for (const [name, initial] of fieldsOf(steps.at(0)?.from[variable.firstSlot])) {
      if (typeof initial !== "number") continue;
      const inferred = attempted(
        () => new InferredRounds({ variable, path: [name], steps, isBounded: true }),
      );
      if (inferred !== null) yield inferred;
    }
}

/** The steps of the walks, as one candidate sees them. */
class Sample {
  readonly #stepper: Stepper;
  readonly #definition: RoundsDefinition;
  readonly #steps: readonly Successor[];
  /** The steps into a later round. */
  readonly #entering: readonly Successor[];

  constructor(stepper: Stepper, steps: readonly Successor[], definition: RoundsDefinition) {
    this.#stepper = stepper;
    this.#definition = definition;
    this.#steps = steps.filter((step) => this.#slotOf(step) >= 0 && step.instance.action.transport === null);
    this.#entering = this.#steps.filter(
      (step) => this.#roundIn(step.parts, step) > this.#roundIn(step.from, step),
    );
  }

  fits(): boolean {
    if (this.#entering.length === 0 || !this.#steps.every((step) => this.#isInOrder(step))) return false;
    const { kind } = this.#definition.variable;
    return fewOf(this.#steps).every(
      (step) =>
        !this.#counts(step) && sharingIn(step, this.#stepper, kind).every((one) => one.kind === "apply"),
    );
  }

  /** A field is forgotten if its initial value changes no step into a later round. */
  keptFields(): string[] {
    const start = this.#steps[0].from;
    const names = fieldsOf(start[this.#definition.variable.kind.firstSlot]).map(([name]) => name);
    return names.filter((name) => this.#entering.some((step) => this.#dependsOn(step, name, start)));
  }

  #dependsOn(step: Successor, name: string, start: Parts): boolean {
    const slot = this.#slotOf(step);
    const stepper = this.#stepper;
    const reset = withFields(step.from[slot], [[name, fieldOf(start[slot], name)]]);
    if (stepper.isEqual(reset, step.from[slot])) return false;
    return !this.#repeated(step, step.from.with(slot, reset)).some(({ parts }) =>
      this.#isSame(parts, step.parts),
    );
  }

  #isInOrder(step: Successor): boolean {
    const { ofMessage } = this.#definition;
    const slot = this.#slotOf(step);
    const round = this.#roundIn(step.parts, step);
    const sends = sendsOf(step);
    if (step.instance.slot >= 0 && ofMessage(step.argument) !== round)
      return sends.length === 0 && this.#stepper.isEqual(step.from[slot], step.parts[slot]);
    return (
      round >= this.#roundIn(step.from, step) && sends.every(({ operand }) => ofMessage(operand) === round)
    );
  }

  /** With lasting messages, such a handler would make the model infinite. */
  #counts(step: Successor): boolean {
    if (step.instance.slot < 0 || step.operations.some(({ code }) => code === "spend")) return false;
    const withMessage = (state: Parts): Parts =>
      state.map((part, slot) => (this.#stepper.variableAt(slot).network === null ? part : step.from[slot]));
    const states = [withMessage(step.parts)];
    while (states.length < COUNTING_DELIVERIES) {
      const again = this.#repeated(step, states.at(-1)!).at(0);
      const next = again && withMessage(again.parts);
      if (next === undefined || states.some((state) => this.#isSame(state, next))) return false;
      states.push(next);
    }
    return true;
  }

  #isSame(one: Parts, other: Parts): boolean {
    return one.every((part, slot) => this.#stepper.isEqual(part, other[slot]));
  }

  /** Returns the steps that the same call has in another state. */
  #repeated({ instance, argument }: Successor, state: Parts): readonly Successor[] {
    return (
      attempted(
        () => this.#stepper.expandBy(instance, instance.slot < 0 ? null : argument, state).successors,
      ) ?? []
    );
  }

  #slotOf(step: Successor): number {
    return actorOf(step, this.#definition.variable.kind);
  }

  #roundIn(state: Parts, step: Successor): number {
    return Number(this.#definition.of(state[this.#slotOf(step)]));
  }
}

function fewOf(steps: readonly Successor[]): Successor[] {
  return groups(steps, ({ instance }) => instance.action).flatMap((all) => all.slice(0, STEPS_PER_ACTION));
}

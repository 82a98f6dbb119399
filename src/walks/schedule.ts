/**
 * Chooses the steps of one walk, with the settings of mix.ts.
 *
 * A uniform walk spends its elections and faults at once, and then commits little. So steps that spend no budget are
 * preferred, and the others are mostly taken when the system has become quiet.
 */

import { drawHold, drawIsolation, type Hold } from "./holds.ts";
import { drawKindMix, drawMix, type KindMix, type Mix } from "./mix.ts";
import { drawnFor, type Random, Urn } from "./random.ts";
import { type ActionInstance, type Choice, NO_NODE, type System, type WalkStep } from "./system.ts";
import type { Schedule } from "./walk.ts";

/** A held choice has this weight, so it is taken only if nothing else is enabled. */
const HELD = 1e-9;

/** The factor for the weight of a rare kind, and of a node that a kind does not prefer. */
const RARE = 0.02;

/** The share of uniform walks, for the bugs that eager delivery makes unlikely. */
const UNIFORM_SHARE = 0.03;

export function drawSchedule(random: Random): Schedule {
  return random.chance(UNIFORM_SHARE) ? new UniformSchedule(random) : new MixedSchedule(random);
}

/** Choices that share one weight in the draw, and their own weights within that share. */
interface Lot {
  readonly choices: Choice[];
  readonly weights: number[];
}

export class MixedSchedule implements Schedule {
  readonly #random: Random;
  readonly #mix: Mix;
  readonly #salt: number;
  readonly #kinds: KindMix[] = [];
  #hold: Hold = () => false;
  #eventCount = 0;
  #lastActor = NO_NODE;

  constructor(random: Random) {
    this.#random = random;
    this.#mix = drawMix(random);
    this.#salt = random.salt();
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    const { lots, weights } = this.#lotsOf(system.choices(state));
    const urn = new Urn(this.#random, weights);
    for (let at = urn.draw(); at >= 0; at = urn.draw()) {
      const step = this.#drawStep(system, state, lots[at]);
      if (step === null) continue;
      const kind = this.#kindOf(step.choice.instance);
      if (reclassify(kind, step)) return this.next(system, state);
      this.#noteStep(step, kind);
      return step;
    }
    return null;
  }

  /**
   * An eager choice is a lot of its own. The other choices form one lot for each kind, so that an action which only the
   * leader can take is as likely as one which every node can take.
   */
  #lotsOf(choices: readonly Choice[]): { lots: Lot[]; weights: number[] } {
    const lots: Lot[] = [];
    const weights: number[] = [];
    const byKind: Lot[] = [];
    for (const choice of choices) {
      const { instance } = choice;
      const kind = this.#kindOf(instance);
      if (kind.isEager || byKind[instance.kind] === undefined) {
        byKind[instance.kind] = { choices: [], weights: [] };
        lots.push(byKind[instance.kind]);
        weights.push(this.#weightOf(kind, choice));
      }
      byKind[instance.kind].choices.push(choice);
      byKind[instance.kind].weights.push(this.#isPreferred(kind, instance) ? 1 : RARE);
    }
    return { lots, weights };
  }

  /** Evaluates only the choices that it draws, because evaluations take most of a walk's time. */
  #drawStep<State>(system: System<State>, state: State, { choices, weights }: Lot): WalkStep<State> | null {
    const urn = new Urn(this.#random, weights);
    for (let at = urn.draw(); at >= 0; at = urn.draw()) {
      const steps = system.steps(state, choices[at]);
      if (steps.length > 0) return this.#random.pick(steps);
    }
    return null;
  }

  #isHeld(choice: Choice): boolean {
    const { instance, content } = choice;
    if (content !== 0 && drawnFor(this.#salt, content) < this.#mix.late) return true;
    return instance.from !== instance.to && this.#hold(choice);
  }

  #weightOf({ weight, isEager, firstEvent }: KindMix, choice: Choice): number {
    if (isEager) return weight * (this.#isHeld(choice) ? HELD : this.#mix.eagerness);
    return this.#eventCount < firstEvent ? weight * RARE : weight;
  }

  #isPreferred({ prefers }: KindMix, { from, to }: ActionInstance): boolean {
    if (prefers === "last actor") return from === this.#lastActor || to === this.#lastActor;
    return prefers === "any node" || from < 2;
  }

  #noteStep({ node, spendsBudget }: WalkStep<unknown>, kind: KindMix): void {
    const random = this.#random;
    const { fatigue, calmEvents, isolation, change, changeAtEvent } = this.#mix;
    const isEvent = !kind.isEager;
    this.#lastActor = node;
    if (isEvent) this.#eventCount++;
    if (isEvent && spendsBudget) kind.weight *= fatigue;
    if (this.#eventCount < calmEvents) return;
    if (isEvent && kind.isolates && node !== NO_NODE && random.chance(isolation))
      this.#hold = drawIsolation(random, node);
    else if (random.chance(isEvent ? changeAtEvent : change)) this.#hold = drawHold(random);
  }

  #kindOf({ kind, role }: ActionInstance): KindMix {
    this.#kinds[kind] ??= drawKindMix(this.#random, this.#mix, role);
    return this.#kinds[kind];
  }
}

/** Only an evaluated step shows whether its kind spends a budget. Returns whether that has changed the kind's weight. */
function reclassify(kind: KindMix, { spendsBudget, choice }: WalkStep<unknown>): boolean {
  if (spendsBudget && kind.isEager && choice.instance.role === "local") {
    kind.isEager = false;
    return true;
  }
  if (spendsBudget || !kind.mayBeSlow) return false;
  kind.mayBeSlow = false;
  kind.weight *= RARE;
  return true;
}

/** Takes each enabled choice with the same probability. */
export class UniformSchedule implements Schedule {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    const choices = system.choices(state);
    while (choices.length > 0) {
      const [choice] = choices.splice(this.#random.below(choices.length), 1);
      const steps = system.steps(state, choice);
      if (steps.length > 0) return this.#random.pick(steps);
    }
    return null;
  }
}

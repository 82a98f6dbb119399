/**
 * Chooses the steps of one walk on live nodes. A real library takes few steps a second, so each walk aims at the pattern
 * of most consensus bugs: a node is cut off in the middle of its work, the others make progress without it, and then its
 * old messages arrive. Like every hold, an outage only orders steps.
 */
import { drawHold } from "../holds.ts";
import { drawnFor, type Random } from "../random.ts";
import { type Choice, NO_NODE, type System, type WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";
import { Aim } from "./aim.ts";
import { firstStep, LiveEventChooser } from "./events.ts";
import { drawCalm, drawCrash, drawOutage, drawRoutine, type Stretch } from "./stretches.ts";

export class OutageSchedule implements Schedule {
  readonly #random: Random;
  readonly #events: LiveEventChooser;
  readonly #aim: Aim;
  /** The probability of an event while a message could be delivered. */
  readonly #haste: number;
  /** The share of messages that wait until their stretch ends. */
  readonly #late: number;
  /** The probability that a delivery takes the oldest message. Newer ones would often make the receiver ignore it. */
  readonly #seniority: number;
  /** By link and content: the order in which the waiting messages were first offered. */
  readonly #arrivals = new Map<number, number>();
  #arrivalCount = 0;
  /** The current stretch, and those that are drawn to follow it. */
  #stretches: Stretch[];
  /** The number of aimed crashes that still come before the outages. */
  #crashes: number;
  #salt: number;
  /** By node: how many messages it has received, with most weight on the last ones. A leader receives most. */
  #activity: number[] = [];
  #lastActor = NO_NODE;

  constructor(random: Random, crashes = 0) {
    this.#crashes = crashes;
    this.#random = random;
    this.#events = new LiveEventChooser(random);
    this.#haste = random.pick([0.01, 0.01, 0.05, 0.2]);
    this.#late = random.pick([0, 0, 0, 0.05]);
    this.#seniority = random.pick([0, 0.9, 0.9]);
    this.#stretches = [crashes > 0 ? drawRoutine(random) : drawCalm(random, 2)];
    this.#salt = random.salt();
    this.#aim = new Aim(random);
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    const choices = system.choices(state);
    const messages = choices.filter(isDelivery);
    for (const key of messages.map(keyOf))
      if (!this.#arrivals.has(key)) this.#arrivals.set(key, this.#arrivalCount++);
    while (this.#stretches[0].script !== undefined) {
      const step = this.#scripted(system, state, choices);
      if (step !== null) return step;
      this.#advance(system.nodes.length);
    }
    if (this.#isOver(messages)) this.#advance(system.nodes.length);
    const free = messages.filter((choice) => !this.#isHeld(choice));
    const step =
      this.#aim.fault(system, state, choices) ??
      (this.#random.chance(this.#haste) ? null : this.#delivery(system, state, free)) ??
      this.#event(system, state, choices) ??
      this.#delivery(system, state, messages);
    if (step !== null) this.#aim.note(system, state, step);
    return step;
  }

  /** Returns null at the end of the stretch. */
  #scripted<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const [stretch] = this.#stretches;
    const free = choices.filter((one) => isDelivery(one) && !stretch.hold(one));
    const delivery = stretch.deliveries-- > 0 ? this.#delivery(system, state, free) : null;
    if (delivery !== null || stretch.events-- <= 0) return delivery;
    const events = choices.filter(
      (one) => !isDelivery(one) && stretch.script!(one.instance, () => system.budgetOf?.(state, one) ?? 0),
    );
    return firstStep(system, state, this.#random.shuffled(events), this.#random);
  }

  #isHeld(choice: Choice): boolean {
    return this.#stretches[0].hold(choice) || drawnFor(this.#salt, choice.content) < this.#late;
  }

  #isOver(messages: readonly Choice[]): boolean {
    const [stretch] = this.#stretches;
    return (
      stretch.events <= 0 && (stretch.deliveries-- <= 0 || messages.every((choice) => this.#isHeld(choice)))
    );
  }

  #advance(nodeCount: number): void {
    const random = this.#random;
    this.#salt = random.salt();
    this.#stretches.shift();
    if (this.#stretches.length > 0) return;
    const busiest = this.#activity.indexOf(Math.max(...this.#activity));
    if (this.#crashes-- > 0) {
      const others = this.#activity.map((activity, node) => Number(activity > 0 && node !== busiest));
      this.#stretches = [...drawCrash(random, Math.max(0, random.index(others))), drawRoutine(random)];
      return;
    }
    const node = random.chance(0.6) ? busiest : this.#lastActor;
    this.#stretches =
      node === NO_NODE || random.chance(0.1)
        ? [{ ...drawCalm(random, 2), hold: drawHold(random) }]
        : drawOutage(random, node, nodeCount);
    if (random.chance(0.8)) this.#stretches.push(drawCalm(random, 1));
  }

  #delivery<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const ordered = this.#random.shuffled(choices);
    const arrival = (choice: Choice): number => this.#arrivals.get(keyOf(choice))!;
    if (this.#stretches[0].isNewestFirst === true) ordered.sort((a, b) => arrival(b) - arrival(a));
    else if (this.#random.chance(this.#seniority)) ordered.sort((a, b) => arrival(a) - arrival(b));
    const step = firstStep(system, state, ordered, this.#random);
    if (step === null) return null;
    this.#arrivals.delete(keyOf(step.choice));
    this.#activity = system.nodes.map(
      (_, node) => 0.85 * (this.#activity[node] ?? 0) + Number(node === step.node),
    );
    return step;
  }

  #event<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const step = this.#events.next(
      system,
      state,
      choices.filter((one) => !isDelivery(one)),
    );
    if (step === null) return null;
    this.#stretches[0].events--;
    this.#lastActor = step.node;
    return step;
  }
}

const isDelivery = ({ instance }: Choice): boolean => instance.role === "delivery";

function keyOf({ instance, content }: Choice): number {
  return content + instance.ordinal;
}

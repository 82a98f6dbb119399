/**
 * Chooses the steps of one walk on live nodes. A real library takes a few thousand steps a second, so each walk aims at
 * the pattern of most consensus bugs: a node is cut off in the middle of its work, the others make progress without it,
 * and then its old messages arrive. Like every hold, an outage only orders steps.
 *
 * An event is a step that is no delivery. This schedule takes the first enabled offer that it evaluates.
 */
import { groups } from "../../../util/maps.ts";
import { drawHold, type Hold } from "../holds.ts";
import { drawnFor, type Random } from "../random.ts";
import { type Move, NO_NODE, type Offer, type Step, type System } from "../system.ts";
import type { Schedule } from "../walk.ts";

const NO_HOLD: Hold = () => false;

/** The weight of a kind that a walk leaves out. It is taken if little else is enabled. */
const LEFT_OUT = 0.01;

/** Draws a hold that cuts off `node`, alone or with fewer than half of the other nodes. */
export function drawOutage(random: Random, node: number, nodeCount: number): Hold {
  const cutOff = new Set([node]);
  const size = 1 + random.below(Math.floor(nodeCount / 2));
  while (cutOff.size < size) cutOff.add(random.below(nodeCount));
  return ({ move }) => cutOff.has(move.from) !== cutOff.has(move.to);
}

export class OutageSchedule implements Schedule {
  readonly #random: Random;
  readonly #salt: number;
  /** The probability of an event while a message could be delivered. */
  readonly #haste: number;
  /** The share of kinds of event that the walk leaves out, and of messages that wait until the next change of hold. */
  readonly #leftOut: number;
  readonly #late: number;
  readonly #weights: number[] = [];
  #hold = NO_HOLD;
  #holdCount = 0;
  /** The hold changes after this many events and then this many deliveries, or when no message is left. */
  #eventsLeft: number;
  #deliveriesLeft: number;
  #lastActor = NO_NODE;

  constructor(random: Random) {
    this.#random = random;
    this.#salt = random.salt();
    this.#haste = random.pick([0.01, 0.05, 0.2]);
    this.#leftOut = random.pick([0, 0.2, 0.4]);
    this.#late = random.pick([0, 0, 0.05]);
    this.#eventsLeft = 1 + random.below(6);
    this.#deliveriesLeft = random.below(5);
  }

  next<State>(system: System<State>, state: State): Step<State> | null {
    const offers = system.offers(state);
    const messages = offers.filter(({ move }) => move.role === "delivery");
    if (this.#eventsLeft <= 0 && (this.#deliveriesLeft-- <= 0 || messages.every((one) => this.#isHeld(one))))
      this.#changeHold(system.nodes.length);
    const free = messages.filter((offer) => !this.#isHeld(offer));
    return (
      (this.#random.chance(this.#haste) ? null : this.#anyStep(system, state, free)) ??
      this.#event(system, state, offers) ??
      this.#anyStep(system, state, messages)
    );
  }

  #isHeld(offer: Offer): boolean {
    return this.#hold(offer) || drawnFor(this.#salt + this.#holdCount, offer.content) < this.#late;
  }

  #changeHold(nodeCount: number): void {
    const random = this.#random;
    const heals = this.#hold !== NO_HOLD && random.chance(0.7);
    if (heals) this.#hold = NO_HOLD;
    else if (this.#lastActor === NO_NODE || random.chance(0.15)) this.#hold = drawHold(random);
    else this.#hold = drawOutage(random, this.#lastActor, nodeCount);
    this.#holdCount++;
    this.#eventsLeft = heals ? 1 + random.below(4) : 2 + random.below(random.pick([6, 20]));
    this.#deliveriesLeft = random.below(5);
  }

  /** Draws the kind first, so that an input for the leader is as likely as an input for any node. */
  #event<State>(system: System<State>, state: State, offers: readonly Offer[]): Step<State> | null {
    const kinds = groups(
      offers.filter(({ move }) => move.role !== "delivery"),
      ({ move }) => move.kind,
    );
    const weights = kinds.map(([{ move }]) => this.#weightOf(move));
    for (let at = this.#random.index(weights); at >= 0; at = this.#random.index(weights)) {
      weights[at] = 0;
      const step = this.#anyStep(system, state, kinds[at]);
      if (step === null) continue;
      this.#eventsLeft--;
      this.#lastActor = step.node;
      return step;
    }
    return null;
  }

  #weightOf({ kind, role }: Move): number {
    const random = this.#random;
    this.#weights[kind] ??= random.chance(role === "fault" ? 0.6 : this.#leftOut)
      ? LEFT_OUT
      : 2 ** (2 * random.fraction() - (role === "fault" ? 2 : 1));
    return this.#weights[kind];
  }

  /** Removes the offers that it evaluates. */
  #anyStep<State>(system: System<State>, state: State, offers: Offer[]): Step<State> | null {
    while (offers.length > 0) {
      const [offer] = offers.splice(this.#random.below(offers.length), 1);
      const steps = system.steps(state, offer);
      if (steps.length > 0) return this.#random.pick(steps);
    }
    return null;
  }
}

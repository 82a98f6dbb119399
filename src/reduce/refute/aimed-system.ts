/**
 * The steps that one walk may take. They are a subset of the model's steps, so every path is real.
 *
 * A message that would have no effect stays in flight, because it may have one in a later round. The walk is aimed at one
 * handler: some of its messages wait until they are stale.
 *
 * These walks have a fixed seed and little work, so any other rule here loses bugs that users' checks expect. That is why they
 * do not share the rules of walks/paced, which follow the needs of the bug finder.
 */
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import { drawnFor, type Random } from "../../walks/random.ts";
import type { Checked, Move, Offer, Step, System } from "../../walks/system.ts";
import type { RealRounds } from "../rounds/confirm/real-rounds.ts";

export interface Aim {
  /** The ordinal of the action that gets stale messages. */
  readonly handler: number;
  /** The number of rounds that the walk may start. */
  readonly newRoundsMax: number;
}

export class AimedSystem implements System<Ids> {
  readonly nodes: readonly string[];
  readonly moves: readonly Move[];
  readonly starts: readonly Ids[];
  readonly #whole: ModelSystem;
  readonly #rounds: RealRounds;
  readonly #aim: Aim;
  readonly #salt: number;
  /** The share of the handler's messages that wait until they are stale. */
  readonly #waitingShare: number;
  /** The share of the other handlers' stale messages that may arrive. */
  readonly #staleShare: number;
  readonly #isLink: readonly boolean[];
  /** The offers that have changed no node, each with its node. They wait until that changes, or heartbeats would fill the walk. */
  readonly #spent = new Map<number, number>();
  #newRoundCount = 0;

  constructor(whole: ModelSystem, rounds: RealRounds, aim: Aim, random: Random) {
    this.nodes = whole.nodes;
    this.moves = whole.moves;
    this.starts = whole.starts;
    this.#whole = whole;
    this.#rounds = rounds;
    this.#aim = aim;
    this.#salt = random.salt();
    this.#waitingShare = random.pick([0, 0.5, 1, 1]);
    this.#staleShare = random.pick([0, 0, 0.3, 1]);
    this.#isLink = whole.engine.model.variables.flatMap(({ network, slots }) =>
      slots.map(() => network !== null),
    );
  }

  offersOf(state: Ids, move: Move): readonly Offer[] {
    return this.offers(state).filter((offer) => offer.move === move);
  }

  offers(state: Ids): Offer[] {
    const latest = this.#rounds.latestIn(state);
    return this.#whole
      .offers(state)
      .filter((offer) => !this.#spent.has(keyOf(offer)) && this.#isDue(offer, state, latest));
  }

  steps(state: Ids, offer: Offer): readonly Step<Ids>[] {
    this.#whole.makeRoom();
    const steps = this.#whole
      .steps(state, offer)
      .filter(
        (step) =>
          !this.#onlyDiscards(state, step) &&
          (this.#newRoundCount < this.#aim.newRoundsMax || !this.#startsRound(state, step)),
      );
    if (offer.move.role === "delivery" && steps.length === 0) this.#spent.set(keyOf(offer), offer.move.to);
    if (offer.move.role !== "local") return steps;
    // A schedule postpones the steps that spend a budget, and so lets a round make progress before the next one starts.
    return steps.map((step) =>
      this.#rounds.raisesRound(state, step.to) ? { ...step, spendsBudget: true } : step,
    );
  }

  check(from: Ids, step: Step<Ids>): Checked {
    const changesNode = step.to.some((part, slot) => part !== from[slot] && !this.#isLink[slot]);
    if (!changesNode) this.#spent.set(keyOf(step.offer), step.node);
    else for (const [key, node] of this.#spent) if (node === step.node) this.#spent.delete(key);
    if (this.#startsRound(from, step)) this.#newRoundCount++;
    return this.#whole.check(from, step);
  }

  /** A check for any number of rounds reports no deadlock. */
  checkEnd(): null {
    return null;
  }

  #startsRound(from: Ids, { to }: Step<Ids>): boolean {
    return this.#rounds.latestIn(to) > this.#rounds.latestIn(from);
  }

  #isDue(offer: Offer, state: Ids, latest: number): boolean {
    if (offer.move.role !== "delivery") return true;
    const drawn = drawnFor(this.#salt, offer.content);
    if (offer.move.kind === this.#aim.handler)
      return drawn >= this.#waitingShare || this.#rounds.isStale(offer, state);
    return drawn < this.#staleShare || !this.#rounds.isOlder(offer, latest);
  }

  /** On an ordered link, such a step makes way for the next message. */
  #onlyDiscards(from: Ids, { offer, to }: Step<Ids>): boolean {
    const { model, parts, transitions } = this.#whole.engine;
    const link = transitions.instances[offer.move.ordinal].slot;
    if (offer.move.role !== "delivery" || model.variables[parts.kindAt[link]].role === "channel")
      return false;
    if (to.some((part, slot) => slot !== link && part !== from[slot])) return false;
    const countIn = (state: Ids): number => parts.messagesIn(parts.kindAt[link], state[link], false).length;
    return countIn(to) < countIn(from);
  }
}

function keyOf({ move, content }: Offer): number {
  return (content + move.ordinal) | 0;
}

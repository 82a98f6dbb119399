/**
 * A paced walk (walks/paced) that is aimed at one handler: some of its messages wait until they are stale. The view only omits
 * steps, so every path is real.
 */
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import { type Pace, PacedSystem } from "../../walks/paced/paced-system.ts";
import { drawnFor, type Random } from "../../walks/random.ts";
import type { Checked, Move, Offer, Step } from "../../walks/system.ts";
import type { RealRounds } from "../rounds/confirm/real-rounds.ts";

export interface Aim {
  /** The ordinal of the action that gets stale messages. */
  readonly handler: number;
  /** The number of rounds that the walk may start. */
  readonly newRoundsMax: number;
}

/**
 * A message without effect stays in flight, because it may have one in a later round. Repetitions would use up the few steps
 * of a walk, and the requests that should become stale.
 */
const PACE: Pace = {
  idleAwaits: "change",
  sendsMax: Number.POSITIVE_INFINITY,
  mayRepeat: false,
  isThrifty: false,
};

export class AimedSystem extends PacedSystem {
  readonly #whole: ModelSystem;
  readonly #rounds: RealRounds;
  readonly #aim: Aim;
  readonly #salt: number;
  /** The share of the handler's messages that wait until they are stale. */
  readonly #waitingShare: number;
  /** The share of the other handlers' stale messages that may arrive. */
  readonly #staleShare: number;
  #newRoundCount = 0;

  constructor(whole: ModelSystem, rounds: RealRounds, aim: Aim, random: Random) {
    super(whole, PACE);
    this.#whole = whole;
    this.#rounds = rounds;
    this.#aim = aim;
    this.#salt = random.salt();
    this.#waitingShare = random.pick([0, 0.5, 1, 1]);
    this.#staleShare = random.pick([0, 0, 0.3, 1]);
  }

  override offersOf(state: Ids, move: Move): readonly Offer[] {
    return this.offers(state).filter((offer) => offer.move === move);
  }

  override offers(state: Ids): Offer[] {
    const latest = this.#rounds.latestIn(state);
    return super.offers(state).filter((offer) => this.#isDue(offer, state, latest));
  }

  override steps(state: Ids, offer: Offer): readonly Step<Ids>[] {
    this.#whole.makeRoom();
    const steps = super
      .steps(state, offer)
      .filter((step) => this.#newRoundCount < this.#aim.newRoundsMax || !this.#startsRound(state, step));
    if (offer.move.role !== "local") return steps;
    // An unlimited budget of rounds is never spent. A step that starts a round must be postponed all the same.
    return steps.map((step) =>
      this.#rounds.raisesRound(state, step.to) ? { ...step, spendsBudget: true } : step,
    );
  }

  override check(from: Ids, step: Step<Ids>): Checked {
    if (this.#startsRound(from, step)) this.#newRoundCount++;
    return super.check(from, step);
  }

  /** A check for any number of rounds reports no deadlock. */
  override checkEnd(): null {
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
}

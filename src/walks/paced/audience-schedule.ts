/**
 * A schedule in which one node acts at a time, and only its audience hears it. After each of its local steps, the audience
 * exchanges messages until it is quiet. An audience is mostly a bare majority, a pair or the node alone, because deep bugs need
 * quorums that hardly overlap, and values that only a minority has. Other messages stay in flight, and a few arrive late.
 *
 * Unlike the turns of turn-schedule.ts, a turn here can change its audience at a step that spends no budget, such as a
 * proposal of Paxos. Cf. Drăgoi and others, "Testing consensus implementations using communication closure", OOPSLA 2020.
 */
import type { Random } from "../random.ts";
import { type Choice, NO_NODE, type System, type WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";

/** The probabilities of one walk. Each applies before a local step of the actor. */
interface Chances {
  /** The actor keeps its turn. */
  readonly stay: number;
  /** Its audience becomes a minority; and, if so, the actor alone instead of a pair. */
  readonly narrow: number;
  readonly alone: number;
  /** The actor first gets a message that it has missed. */
  readonly late: number;
}

/** The share of the turns that all nodes hear at first. */
const PUBLIC_SHARE = 0.15;

/** The probability that a turn allows a further event of one kind, such as a second request. */
const REPEAT = 0.3;

type Wanted = (step: WalkStep<unknown>) => boolean;

/** Draws one of the wanted steps of some choices of the current state; null if there is none. */
type Draw<State> = (isEligible: (choice: Choice) => boolean, isWanted?: Wanted) => WalkStep<State> | null;

export class AudienceSchedule implements Schedule {
  readonly #random: Random;
  readonly #chances: Chances;
  /** Whether the actor takes each step that only sends, such as a heartbeat, before its next decision. */
  readonly #sendsAtOnce: boolean;
  /** By message: whether it is heard. That is decided when the message first appears. */
  readonly #isHeard = new Map<number, boolean>();
  #actor = NO_NODE;
  #audience: readonly number[] = [];
  /** The kinds of the actor's local steps in this turn. */
  #kinds: number[] = [];

  constructor(random: Random) {
    this.#random = random;
    this.#sendsAtOnce = random.chance(0.5);
    this.#chances = {
      stay: random.pick([0.8, 0.95]),
      narrow: random.pick([0.2, 0.5, 0.7]),
      alone: random.pick([0.3, 0.9, 1]),
      late: random.pick([0, 0.1, 0.5]),
    };
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    const choices = system.choices(state);
    const draw: Draw<State> = (isEligible, isWanted = () => true) =>
      this.#drawStep(system, state, choices.filter(isEligible), isWanted);
    const response = this.#drawResponse(draw);
    if (response !== null) return response;
    const own = this.#random.chance(this.#chances.stay)
      ? draw(
          (choice) => this.#isOwn(choice),
          (step) => this.#suitsTurn(step),
        )
      : null;
    if (own !== null) return this.#continueTurn(own, system.nodes.length);
    const first =
      draw(({ instance }) => instance.role !== "delivery" && instance.from !== this.#actor) ??
      draw(() => true);
    return first && this.#beginTurn(first, system.nodes.length);
  }

  /** Returns a step that needs no decision of the actor: a delivery, or a step that only sends. */
  #drawResponse<State>(draw: Draw<State>): WalkStep<State> | null {
    const heard = draw((choice) => choice.instance.role === "delivery" && this.#hears(choice), isFaultless);
    if (heard !== null) return heard;
    const sent = this.#sendsAtOnce
      ? draw((choice) => this.#isOwn(choice) && this.#audience.includes(choice.instance.to), onlySends)
      : null;
    if (sent !== null || !this.#random.chance(this.#chances.late)) return sent;
    return draw(({ instance }) => instance.role === "delivery" && instance.to === this.#actor, isFaultless);
  }

  #isOwn({ instance }: Choice): boolean {
    return instance.role === "local" && instance.from === this.#actor;
  }

  #beginTurn<State>(step: WalkStep<State>, nodeCount: number): WalkStep<State> {
    this.#actor = step.node;
    this.#kinds = [step.choice.instance.kind];
    const majority = Math.floor(nodeCount / 2) + 1;
    this.#drawAudience(nodeCount, this.#random.chance(PUBLIC_SHARE) ? nodeCount : majority);
    return step;
  }

  #continueTurn<State>(step: WalkStep<State>, nodeCount: number): WalkStep<State> {
    const { narrow, alone } = this.#chances;
    this.#kinds.push(step.choice.instance.kind);
    if (this.#random.chance(narrow)) this.#drawAudience(nodeCount, this.#random.chance(alone) ? 1 : 2);
    return step;
  }

  /** A turn does not repeat the event that began it, such as an election. */
  #suitsTurn({ spendsBudget, choice }: WalkStep<unknown>): boolean {
    const at = this.#kinds.indexOf(choice.instance.kind);
    return !spendsBudget || at < 0 || (at > 0 && this.#random.chance(REPEAT));
  }

  #drawAudience(nodeCount: number, size: number): void {
    const audience = new Set([this.#actor]);
    while (audience.size < Math.min(size, nodeCount)) audience.add(this.#random.below(nodeCount));
    this.#audience = [...audience];
  }

  #hears({ instance, content }: Choice): boolean {
    const message = content + instance.ordinal;
    if (!this.#isHeard.has(message)) this.#isHeard.set(message, this.#audience.includes(instance.to));
    return this.#isHeard.get(message)!;
  }

  #drawStep<State>(
    system: System<State>,
    state: State,
    choices: Choice[],
    isWanted: Wanted,
  ): WalkStep<State> | null {
    while (choices.length > 0) {
      const [choice] = choices.splice(this.#random.below(choices.length), 1);
      const steps = system.steps(state, choice).filter(isWanted);
      if (steps.length > 0) return this.#random.pick(steps);
    }
    return null;
  }
}

function isFaultless({ isFault }: WalkStep<unknown>): boolean {
  return !isFault;
}

function onlySends({ effect }: WalkStep<unknown>): boolean {
  return effect?.variables.length === 0;
}

/**
 * A schedule that lets one node act at a time, and delivers its messages only within a subset of the nodes.
 *
 * A *turn* is a series of local steps of one node, the active node. After each of them, the schedule delivers messages to
 * the nodes of that subset, the *audience*, until none is left. Messages to other nodes are delayed, and a few arrive late.
 * The audience is mostly a bare majority, two nodes, or the active node alone. Deep bugs need this: quorums that hardly
 * overlap, and values that only a minority has.
 *
 * Unlike in turn-schedule.ts, the audience can also change at a step that spends no budget, such as a proposal of Paxos.
 * Cf. Drăgoi and others, "Testing consensus implementations using communication closure", OOPSLA 2020.
 */
import type { Random } from "../random.ts";
import { type Choice, NO_NODE, type System, type WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";

/** The probabilities of one walk. Each applies before a local step of the active node. */
interface Chances {
  /** The active node keeps its turn. */
  readonly keepTurn: number;
  /** The audience shrinks to one or two nodes. */
  readonly shrink: number;
  /** If it shrinks, it is the active node alone. */
  readonly alone: number;
  /** The active node first receives a delayed message. */
  readonly late: number;
}

/** The share of the turns whose first audience has all nodes. */
const ALL_NODES_SHARE = 0.15;

/** The probability that a turn repeats an action that spends a budget, as with a second request. */
const REPEAT = 0.3;

type Wanted = (step: WalkStep<unknown>) => boolean;

/** Draws a wanted step of an eligible choice in the current state; null if none is enabled. */
type Draw<State> = (isEligible: (choice: Choice) => boolean, isWanted?: Wanted) => WalkStep<State> | null;

export class AudienceSchedule implements Schedule {
  readonly #random: Random;
  readonly #chances: Chances;
  /** Whether the active node sends its heartbeats to the audience before it takes any other local step. */
  readonly #sendsHeartbeatsFirst: boolean;
  /** By message: whether it is delivered on time. It is if its receiver is in the audience when it first appears. */
  readonly #isOnTime = new Map<number, boolean>();
  #activeNode = NO_NODE;
  #audience: readonly number[] = [];
  /** The kinds of the active node's local steps in this turn. */
  #kindsInTurn: number[] = [];

  constructor(random: Random) {
    this.#random = random;
    this.#sendsHeartbeatsFirst = random.chance(0.5);
    this.#chances = {
      keepTurn: random.pick([0.8, 0.95]),
      shrink: random.pick([0.2, 0.5, 0.7]),
      alone: random.pick([0.3, 0.9, 1]),
      late: random.pick([0, 0.1, 0.5]),
    };
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    const choices = system.choices(state);
    const draw: Draw<State> = (isEligible, isWanted = () => true) =>
      this.#drawStep(system, state, choices.filter(isEligible), isWanted);
    const messageStep = this.#drawMessageStep(draw);
    if (messageStep !== null) return messageStep;
    const own = this.#random.chance(this.#chances.keepTurn)
      ? draw(
          (choice) => this.#isOfActiveNode(choice),
          (step) => this.#isAllowedInTurn(step),
        )
      : null;
    if (own !== null) return this.#continueTurn(own, system.nodes.length);
    const first =
      draw(({ instance }) => instance.role !== "delivery" && instance.from !== this.#activeNode) ??
      draw(() => true);
    return first && this.#beginTurn(first, system.nodes.length);
  }

  /** Returns a step that comes before the turn continues: a delivery on time, a heartbeat, or a late delivery. */
  #drawMessageStep<State>(draw: Draw<State>): WalkStep<State> | null {
    const delivery = draw(
      (choice) => choice.instance.role === "delivery" && this.#arrivesOnTime(choice),
      isFaultless,
    );
    if (delivery !== null) return delivery;
    const sent = this.#sendsHeartbeatsFirst
      ? draw(
          (choice) => this.#isOfActiveNode(choice) && this.#audience.includes(choice.instance.to),
          onlySends,
        )
      : null;
    if (sent !== null || !this.#random.chance(this.#chances.late)) return sent;
    return draw(
      ({ instance }) => instance.role === "delivery" && instance.to === this.#activeNode,
      isFaultless,
    );
  }

  #isOfActiveNode({ instance }: Choice): boolean {
    return instance.role === "local" && instance.from === this.#activeNode;
  }

  #beginTurn<State>(step: WalkStep<State>, nodeCount: number): WalkStep<State> {
    this.#activeNode = step.node;
    this.#kindsInTurn = [step.choice.instance.kind];
    const majority = Math.floor(nodeCount / 2) + 1;
    this.#drawAudience(nodeCount, this.#random.chance(ALL_NODES_SHARE) ? nodeCount : majority);
    return step;
  }

  #continueTurn<State>(step: WalkStep<State>, nodeCount: number): WalkStep<State> {
    const { shrink, alone } = this.#chances;
    this.#kindsInTurn.push(step.choice.instance.kind);
    if (this.#random.chance(shrink)) this.#drawAudience(nodeCount, this.#random.chance(alone) ? 1 : 2);
    return step;
  }

  /** A turn seldom repeats an action that spends a budget, and never if that action began it, as an election timeout does. */
  #isAllowedInTurn({ spendsBudget, choice }: WalkStep<unknown>): boolean {
    const at = this.#kindsInTurn.indexOf(choice.instance.kind);
    return !spendsBudget || at < 0 || (at > 0 && this.#random.chance(REPEAT));
  }

  #drawAudience(nodeCount: number, size: number): void {
    const audience = new Set([this.#activeNode]);
    while (audience.size < Math.min(size, nodeCount)) audience.add(this.#random.below(nodeCount));
    this.#audience = [...audience];
  }

  #arrivesOnTime({ instance, content }: Choice): boolean {
    const message = content + instance.ordinal;
    if (!this.#isOnTime.has(message)) this.#isOnTime.set(message, this.#audience.includes(instance.to));
    return this.#isOnTime.get(message)!;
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

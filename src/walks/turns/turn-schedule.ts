/**
 * A schedule in which rival nodes take turns. In its turn, a node takes a few events, and the others only respond.
 * Often the node falls silent just when it has gained a new power, as a candidate does when it wins: it still acts, but
 * its messages wait until all turns are over. In Raft, that leaves logs which have diverged over several terms.
 *
 * An event is a local step that spends a budget. The schedule knows no protocol, and only orders enabled steps.
 */
import { drawnFor, type Random, Urn } from "../random.ts";
import { MixedSchedule } from "../schedule.ts";
import type { Choice, System, WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";

/** The nodes that get most turns. */
export const RIVALS = [0, 1];

/** The turns are over after this many. A turn in which the node can do nothing counts too. */
const TURNS_MAX = 12;

/** A turn ends after this many steps for each node, because some protocols never become quiet. */
const STEPS_PER_NODE_MAX = 15;

/** The probability that a turn goes to any node, and not to the next of the two rivals. */
const OUTSIDER_SHARE = 0.15;

/** The probability that a node falls silent before the last event of its turn. */
const SILENT_END_SHARE = 0.5;

/** The probability that a node belongs to an audience. */
const HEARD_SHARE = 0.35;

/** The weight of a kind of event that the turn has already had. */
const REPEATED = 0.1;

/** The weight of a local response, relative to a delivery. */
const LOCAL = 0.1;

interface Turn {
  readonly node: number;
  /** The node that gets no message of this turn, if any. */
  readonly absent: number | null;
  /** The kinds of event that were enabled for the node in this turn, and those that it took. */
  readonly powers: Set<number>;
  readonly taken: Set<number>;
  eventsLeft: number;
  stepCount: number;
  isSilent: boolean;
  /** Once the node has gained a power, only some nodes may hear it: those that this salt selects. Null for all. */
  audience: number | null;
}

export class TurnSchedule implements Schedule {
  readonly #random: Random;
  /** Continues the walk after the turns, and delivers the messages that have waited. */
  readonly #afterwards: Schedule;
  /** The probability that a node falls silent when it gains a power. */
  readonly #silence: number;
  /** The probability that a turn has an absent node. */
  readonly #absence: number;
  /** The probability that only some nodes hear a node that has gained a power. */
  readonly #narrowing: number;
  /** By message: whether it waits. That is decided when the message first appears. */
  readonly #waits = new Map<number, boolean>();
  #turn: Turn | null = null;
  #turnCount = 0;

  constructor(random: Random, narrowing = 0) {
    this.#random = random;
    this.#narrowing = narrowing;
    this.#afterwards = new MixedSchedule(random);
    this.#silence = random.pick([0, 0.2, 0.9]);
    this.#absence = random.pick([0, 0.5]);
  }

  next<State>(system: System<State>, state: State): WalkStep<State> | null {
    for (; this.#turnCount < TURNS_MAX; this.#turnCount++) {
      this.#turn ??= this.#drawTurn(system.nodes.length);
      const step = this.#nextOfTurn(this.#turn, system, state);
      if (step !== null) return step;
      this.#turn = null;
    }
    return this.#afterwards.next(system, state);
  }

  #drawTurn(nodeCount: number): Turn {
    const random = this.#random;
    const node = random.chance(OUTSIDER_SHARE)
      ? random.below(nodeCount)
      : RIVALS[this.#turnCount % RIVALS.length];
    const other = (node + 1 + random.below(nodeCount - 1)) % nodeCount;
    return {
      node,
      absent: random.chance(this.#absence) ? other : null,
      powers: new Set(),
      taken: new Set(),
      eventsLeft: random.pick([2, 2, 3, 3, 4]),
      stepCount: 0,
      isSilent: false,
      audience: null,
    };
  }

  /** Returns null at the end of the turn. */
  #nextOfTurn<State>(turn: Turn, system: System<State>, state: State): WalkStep<State> | null {
    const choices = system.choices(state);
    const events = eventsOf(turn.node, choices, system, state);
    this.#notePowers(turn, events);
    const due = choices.filter((choice) => choice.instance.role !== "fault" && !this.#mustWait(turn, choice));
    if (turn.stepCount++ >= STEPS_PER_NODE_MAX * system.nodes.length) return null;
    return this.#drawResponse(due, system, state) ?? this.#drawEvent(turn, events);
  }

  #notePowers(turn: Turn, events: readonly WalkStep<unknown>[]): void {
    const countBefore = turn.powers.size;
    for (const { choice } of events) turn.powers.add(choice.instance.kind);
    if (turn.stepCount === 0 || turn.powers.size === countBefore) return;
    if (this.#narrowing > 0 && this.#random.chance(this.#narrowing)) turn.audience ??= this.#random.salt();
    else turn.isSilent ||= this.#random.chance(this.#silence);
  }

  #mustWait({ node, absent, isSilent, audience }: Turn, { instance, content }: Choice): boolean {
    if (instance.role !== "delivery") return false;
    const message = content + instance.ordinal;
    if (!this.#waits.has(message)) {
      const isUnheard = isSilent || (audience !== null && drawnFor(audience, instance.to) >= HEARD_SHARE);
      this.#waits.set(message, instance.to === absent || (isUnheard && instance.from === node));
    }
    return this.#waits.get(message)!;
  }

  /** Draws a delivery, or a local step that spends no budget, such as a write to disk. */
  #drawResponse<State>(
    choices: readonly Choice[],
    system: System<State>,
    state: State,
  ): WalkStep<State> | null {
    const urn = new Urn(
      this.#random,
      choices.map(({ instance }) => (instance.role === "delivery" ? 1 : LOCAL)),
    );
    for (let at = urn.draw(); at >= 0; at = urn.draw()) {
      const isDelivery = choices[at].instance.role === "delivery";
      const steps = system
        .steps(state, choices[at])
        .filter((step) => (isDelivery ? !step.isFault : !step.spendsBudget));
      if (steps.length > 0) return this.#random.pick(steps);
    }
    return null;
  }

  #drawEvent<State>(turn: Turn, events: readonly WalkStep<State>[]): WalkStep<State> | null {
    if (turn.eventsLeft === 0 || events.length === 0) return null;
    const event =
      events[
        this.#random.index(events.map(({ choice }) => (turn.taken.has(choice.instance.kind) ? REPEATED : 1)))
      ];
    if (--turn.eventsLeft === 0) turn.isSilent ||= this.#random.chance(SILENT_END_SHARE);
    turn.taken.add(event.choice.instance.kind);
    return event;
  }
}

/** Returns the enabled events of a node. `choices` are those of the state. */
export function eventsOf<State>(
  node: number,
  choices: readonly Choice[],
  system: System<State>,
  state: State,
): WalkStep<State>[] {
  return choices
    .filter(({ instance }) => instance.role === "local" && instance.from === node)
    .flatMap((choice) => system.steps(state, choice))
    .filter(({ spendsBudget }) => spendsBudget);
}

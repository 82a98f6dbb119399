/**
 * Chooses the events of one walk on live nodes. An event is a step that is no delivery. It draws the kind first, so that
 * an input for the leader is as likely as an input for any node.
 *
 * A walk leaves out many kinds, because a bug needs few and the others undo its progress. The spec's budgets say which
 * kinds are routine: the smaller its budget, the more walks leave a kind out.
 */
import { groups } from "../../base/maps.ts";
import type { Random } from "../random.ts";
import { type ActionInstance, type Choice, NO_NODE, type System, type WalkStep } from "../system.ts";

/** The weight of a kind that a walk leaves out. It is taken if little else is enabled. */
const LEFT_OUT = 0.003;

/** The weight of a kind without a budget, such as a repair. */
const UNLIMITED = 2;

/** The probability that an event of a kind with a small budget is followed by another one, as in two quick removals. */
const BURST = 0.3;
export const SMALL_BUDGET = 3;

export class LiveEventChooser {
  readonly #random: Random;
  /** A kind with at least this budget is never left out. A fault needs twice as much. */
  readonly #routineBudget: number;
  /** By kind. A kind gets its weight when it is first enabled, because only then its budget shows. */
  readonly #weights: number[] = [];
  /** By action instance: the number of the event that took it last. */
  readonly #takenAt: number[] = [];
  readonly #burstingKinds = new Set<number>();
  /** The kind that the next event takes if it can; null for any. */
  #nextKind: number | null = null;
  #count = 0;
  /** The last choices, and their groups by kind. They seldom change. */
  #grouped: { readonly choices: readonly Choice[]; readonly kinds: readonly Choice[][] } = {
    choices: [],
    kinds: [],
  };

  constructor(random: Random) {
    this.#random = random;
    this.#routineBudget = random.pick([3, 10, 10]);
  }

  next<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const repeats =
      this.#nextKind === null ? [] : choices.filter(({ instance }) => instance.kind === this.#nextKind);
    const step = this.#stepOf(system, state, repeats) ?? this.#ofDrawnKind(system, state, choices);
    if (step === null) return null;
    const { kind } = step.choice.instance;
    this.#nextKind = this.#burstingKinds.has(kind) && this.#random.chance(BURST) ? kind : null;
    return step;
  }

  #ofDrawnKind<State>(
    system: System<State>,
    state: State,
    choices: readonly Choice[],
  ): WalkStep<State> | null {
    const kinds = this.#kindsOf(choices);
    const weights = kinds.map(([{ instance }]) => this.#weights[instance.kind] ?? 1);
    for (let at = this.#random.index(weights); at >= 0; at = this.#random.index(weights)) {
      if (this.#weighs(system, state, kinds[at])) return this.#ofDrawnKind(system, state, choices);
      const step = this.#stepOf(system, state, kinds[at]);
      if (step !== null) return step;
      weights[at] = 0;
    }
    return null;
  }

  #kindsOf(choices: readonly Choice[]): readonly Choice[][] {
    const old = this.#grouped.choices;
    if (old.length !== choices.length || choices.some((choice, at) => choice !== old[at]))
      this.#grouped = { choices, kinds: groups(choices, ({ instance }) => instance.kind) };
    return this.#grouped.kinds;
  }

  /** Gives the kind of the choices its weight, if it has none and is enabled. Returns whether it did. */
  #weighs<State>(system: System<State>, state: State, choices: readonly Choice[]): boolean {
    const [{ instance }] = choices;
    if (this.#weights[instance.kind] !== undefined) return false;
    for (const choice of choices) {
      const budget = system.budgetOf?.(state, choice) ?? null;
      if (budget === null) continue;
      this.#weights[instance.kind] = this.#drawWeight(instance, budget);
      if (budget <= SMALL_BUDGET && instance.from !== NO_NODE) this.#burstingKinds.add(instance.kind);
      return true;
    }
    return false;
  }

  #drawWeight({ role }: ActionInstance, budget: number): number {
    if (budget === Number.POSITIVE_INFINITY) return UNLIMITED;
    const share = Math.min(1, budget / this.#routineBudget / (role === "fault" ? 2 : 1));
    return this.#random.chance(share) ? Math.sqrt(share) * 2 ** (2 * this.#random.fraction() - 1) : LEFT_OUT;
  }

  /** Nodes often take turns, so that each follower gets a timeout, and an old and a new leader both get requests. */
  #stepOf<State>(system: System<State>, state: State, choices: readonly Choice[]): WalkStep<State> | null {
    const ordered = this.#random.shuffled(choices);
    const takenAt = ({ instance }: Choice): number => this.#takenAt[instance.ordinal] ?? 0;
    if (this.#random.chance(0.7)) ordered.sort((a, b) => takenAt(a) - takenAt(b));
    const step = firstStep(system, state, ordered, this.#random);
    if (step !== null) this.#takenAt[step.choice.instance.ordinal] = ++this.#count;
    return step;
  }
}

/** Returns a step of the first choice that is enabled, and evaluates no later choice. */
export function firstStep<State>(
  system: System<State>,
  state: State,
  choices: readonly Choice[],
  random: Random,
): WalkStep<State> | null {
  for (const choice of choices) {
    const steps = system.steps(state, choice);
    if (steps.length > 0) return random.pick(steps);
  }
  return null;
}

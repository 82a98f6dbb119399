/**
 * Adds two settings to the schedule of a walk on a TLA+ spec.
 *
 * A spec may decide on loss as it sends, so that one action has the outcomes "sent" and "lost". With equal chances, a
 * walk would seldom complete a long exchange. So some walks prefer certain outcomes.
 *
 * A bag often keeps its delivered messages with the count 0. Most walks try them only if nothing else is enabled.
 */
import type { FrontEndState, PlainSteps } from "../../spec/front-end/plain-steps.ts";
import { drawnFor, type Random } from "../random.ts";
import type { Choice, System, WalkStep } from "../system.ts";
import type { Schedule } from "../walk.ts";
import type { PlainChoice } from "./deliveries.ts";
import type { PlainSystem } from "./plain-system.ts";

type Steps = readonly WalkStep<FrontEndState>[];

/** The share of walks that always offer the messages with the count 0. */
const SPENT_SHARE = 0.05;

export class PlainSchedule implements Schedule {
  readonly #inner: Schedule;
  readonly #usual: System<FrontEndState>;
  readonly #complete: System<FrontEndState>;

  constructor(inner: Schedule, system: PlainSystem, plain: PlainSteps, random: Random) {
    const preferred = drawPreference(plain, random);
    const view = (withSpent: boolean): System<FrontEndState> => ({
      nodes: system.nodes,
      instances: [],
      starts: system.starts,
      choicesOf: system.choicesOf.bind(system),
      choices: (state) => system.choices(state, withSpent),
      steps: (state, choice: Choice) => preferred(system.steps(state, choice as PlainChoice)),
      check: system.check.bind(system),
      checkEnd: system.checkEnd.bind(system),
    });
    this.#inner = inner;
    this.#complete = view(true);
    this.#usual = random.chance(SPENT_SHARE) ? this.#complete : view(false);
  }

  /** The system must be the one that the constructor got. */
  next<State>(_system: System<State>, state: State): WalkStep<State> | null {
    const from = state as FrontEndState;
    const step = this.#inner.next(this.#usual, from) ?? this.#inner.next(this.#complete, from);
    return step as WalkStep<State> | null;
  }
}

/** Returns a function that mostly keeps only the preferred outcomes of a choice. */
function drawPreference(plain: PlainSteps, random: Random): (steps: Steps) => Steps {
  const salt = random.salt();
  const largest = (steps: Steps): Steps => {
    const sizes = steps.map(({ to }) => plain.sizeOf(to));
    const sizeMax = sizes.reduce((one, other) => Math.max(one, other));
    return steps.filter((_, at) => sizes[at] === sizeMax);
  };
  const firstOrLast = (steps: Steps): Steps =>
    drawnFor(salt, steps[0].choice.instance.kind) < 0.5 ? steps.slice(0, 1) : steps.slice(-1);
  const prefer = random.pick([null, null, largest, firstOrLast]);
  const strength = random.pick([0.9, 1]);
  return (steps) => (prefer !== null && steps.length > 1 && random.chance(strength) ? prefer(steps) : steps);
}

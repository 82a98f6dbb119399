/**
 * The short search for a final state. It takes only steps of the protocol (deadlock.ts), and may exceed the limits of the
 * model. Counts limit it, so its answer is the same on every machine.
 *
 * The *excess* of a path is its greatest height above a bound, and each overdraft of a budget adds one. A state is *stuck* if
 * a complete search finds no final state with the least excess that passes each blocking limit, and if searches with more
 * excess find none either. That is a proof only if no limit has blocked a step.
 */
import { listed } from "../../base/text/layout.ts";
import { unobserved } from "../evaluation/raised.ts";
import { avalanche } from "../parts/words.ts";
import type { Parts, Stepper } from "../step/stepper.ts";
import { RaisedModel, type RaisedState, type RaisedStep } from "./raised-model.ts";
import { reachableWithoutOutage } from "./reachable.ts";

/**
 * "excused" means that the search cannot go beyond a limit. The spec may throw there, as it does if a bound is the length of
 * an array. Or the limit is a constraint, which has no height, so that no search beyond it can be complete.
 */
export type Reach = "reaches" | "stuck" | "excused" | "too large";

/** A final state; any step of the protocol from a state that is not final; or a state that passes a test. */
type Goal = "final" | "step" | ((parts: Parts) => boolean);

/** The most states of the first search, which has no limit on the excess; of one that must be complete; and of a later one. */
const STATES_MAX = { first: 300, complete: 20_000, later: 3_000 };

/** A later search only samples, so it also ends after this many calls of the spec. */
const LATER_CALLS_MAX = 8_000;

/** The excess doubles until so many searches have met their limit on states, or until it is above this and every bound. */
const [CUTS_MAX, EXCESS_MAX] = [3, 64];

/** A call of the spec takes about as long as the visit of this many states. */
const WORK_OF_CALL = 4;

interface Frame {
  readonly state: RaisedState;
  readonly excess: number;
  readonly steps: Iterator<RaisedStep>;
}

/** One depth-first search. */
interface Round {
  readonly start: RaisedState;
  readonly excessMax: number;
  readonly statesMax: number;
  readonly path: Frame[];
  /** By the name of a limit: the least excess of a step that this round has refused for it. */
  readonly refused: Map<string, number>;
  /** The names of the actions that had a step. */
  readonly taken: Set<string>;
}

type RoundEnd = "reaches" | "excused" | "complete" | "cut";

export class FinalSearch {
  readonly #model: RaisedModel;
  readonly #goal: Goal;
  /** The results of earlier searches, by the key of a state. */
  readonly #known = new Map<string, "reaches" | "excused">();
  /** By the name of a restart of the spec: the keys of the states in which it has no outage to end. */
  readonly #withoutOutage = new Map<string | null, ReadonlySet<string>>();
  #visitCount = 0;

  /** With `isSilent`, Byzantine nodes cast no vote. */
  constructor(stepper: Stepper, goal: Goal, isSilent = false) {
    this.#model = new RaisedModel(stepper, isSilent);
    this.#goal = goal;
  }

  /** The work of all searches so far, in visits of states. */
  get work(): number {
    return this.#visitCount + WORK_OF_CALL * this.#model.callCount;
  }

  /** Whether the state is among the first that the model reaches within its limits. */
  isReachable(parts: Parts): boolean {
    return unobserved(() => this.#hasNoOutage(null, this.#model.stateOf(parts))) ?? false;
  }

  reachFrom(parts: Parts): Reach {
    const start = this.#model.stateOf(parts);
    const first = this.#search(start, Number.POSITIVE_INFINITY, STATES_MAX.first);
    if (first.end === "reaches" || first.end === "excused") return first.end;
    if (first.end === "complete") return "stuck";
    const highest = Math.max(EXCESS_MAX, ...this.#model.stepper.model.bounds.map(({ limit }) => 2 * limit));
    let [excessMax, completeCount, cutCount] = [0, 0, 0];
    while (cutCount < CUTS_MAX && (excessMax <= highest || completeCount < 2)) {
      const isDeciding = completeCount < 2 && cutCount === 0;
      const { end, refused } = this.#search(start, excessMax, STATES_MAX[isDeciding ? "complete" : "later"]);
      if (end === "reaches" || end === "excused") return end;
      if (end === "complete" && refused.size === 0) return "stuck";
      if (end === "complete") completeCount++;
      else cutCount++;
      excessMax = Math.max(1, 2 * excessMax, ...refused.values());
    }
    return completeCount >= 2 ? "stuck" : "too large";
  }

  /** Says what the protocol can still do in a stuck state. */
  whyStuck(parts: Parts): string {
    const { taken, refused } = this.#search(this.#model.stateOf(parts), 0, STATES_MAX.complete);
    const actions = this.#model.stepper.model.actions.filter(({ name }) => taken.has(name));
    if (actions.length === 0) return "the protocol has no step";
    const moves = `the protocol can still take ${listed(actions.map(({ name }) => name))}, but reaches no final state`;
    if (refused.size === 0) return moves;
    return `${moves}, even in a short search with ${listed([...refused.keys()].sort())} raised`;
  }

  /** The states of the path on which a round ends share its result. */
  #search(start: RaisedState, excessMax: number, statesMax: number): Round & { readonly end: RoundEnd } {
    const round: Round = { start, excessMax, statesMax, path: [], refused: new Map(), taken: new Set() };
    const end = unobserved(() => this.#depthFirst(round)) ?? "excused";
    if (end === "reaches" || end === "excused")
      for (const { state } of round.path) this.#known.set(state.key, end);
    return { ...round, end };
  }

  #depthFirst(round: Round): RoundEnd {
    const { start, excessMax, statesMax, path, refused } = round;
    const leastExcess = new Map<string, number>();
    const callsEnd = this.#model.callCount + (statesMax === STATES_MAX.later ? LATER_CALLS_MAX : Infinity);
    let visits = 0;
    const visit = (state: RaisedState, excess: number): RoundEnd | null => {
      const known = this.#known.get(state.key) ?? (this.#isGoal(round, state) ? "reaches" : null);
      if (known !== null) return known;
      leastExcess.set(state.key, excess);
      this.#visitCount++;
      // The order of the actions varies, so that a path does not repeat one action that never helps.
      const first = avalanche(++visits + (excessMax << 16)) >>> 1;
      path.push({ state, excess, steps: this.#stepsFrom(round, { state, excess }, first) });
      return null;
    };
    let end = visit(start, 0);
    for (let last = path.at(-1); last !== undefined && end === null; last = path.at(-1)) {
      if (visits > statesMax || this.#model.callCount > callsEnd) return "cut";
      const { done, value: step } = last.steps.next();
      if (done) {
        path.pop();
        continue;
      }
      const excess = excessAfter(last.excess, step);
      if (excess >= (leastExcess.get(step.to.key) ?? Number.POSITIVE_INFINITY)) continue;
      if (step.isOutside && Number.isFinite(excessMax)) return "excused";
      if (excess <= excessMax) end = visit(step.to, excess);
      else for (const name of step.exceeds) refused.set(name, Math.min(excess, refused.get(name) ?? excess));
    }
    return end ?? "complete";
  }

  #isGoal(round: Round, state: RaisedState): boolean {
    const goal = this.#goal;
    if (typeof goal === "function") return goal(this.#model.partsOf(state));
    const hasStep = goal === "step" && !this.#stepsFrom(round, { state, excess: 0 }, 0).next().done;
    return hasStep || this.#model.isFinal(state);
  }

  /** Yields the steps of the protocol. Those that go further beyond a limit come last. */
  *#stepsFrom(round: Round, { state, excess }: Omit<Frame, "steps">, first: number): Generator<RaisedStep> {
    const further: RaisedStep[] = [];
    for (const step of this.#model.stepsFrom(state, first)) {
      if (step.fault !== null && !this.#endsOutage(round.start, state, step)) continue;
      round.taken.add(step.instance.action.name);
      if (excessAfter(excess, step) === excess) yield step;
      else further.push(step);
    }
    yield* further;
  }

  /** No node crashes after `start`, so a state beyond the limits has no outage if `start` has none. */
  #endsOutage(start: RaisedState, state: RaisedState, step: RaisedStep): boolean {
    const model = this.#model;
    const { action } = step.instance;
    const changes = model.changesOf(state, step);
    const ends = model.stepper.deadlocks.endsOutage(action, { fault: step.fault, changes });
    if (ends !== "if a node is down") return ends;
    return !this.#hasNoOutage(action.name, start) && !this.#hasNoOutage(action.name, state);
  }

  #hasNoOutage(restart: string | null, { key }: RaisedState): boolean {
    const find = (): ReadonlySet<string> => reachableWithoutOutage(this.#model, restart);
    return this.#withoutOutage.getOrInsertComputed(restart, find).has(key);
  }
}

function excessAfter(excess: number, { height, overdrafts }: RaisedStep): number {
  return Math.max(excess, height) + overdrafts;
}

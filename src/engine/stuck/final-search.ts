/**
 * The short search for a final state. It takes only steps of the protocol (deadlock.ts), and may exceed the limits of the
 * model. Counts limit it, so its answer is the same on every machine.
 *
 * A state is *stuck* if no final state lies on any path that exceeds a limit at most once, and if further searches with
 * higher limits find none either. That is a proof only if no limit has blocked a step.
 */
import { listed } from "../../base/text/layout.ts";
import { unobserved } from "../evaluation/raised.ts";
import { avalanche } from "../parts/words.ts";
import type { Parts, Stepper } from "../step/stepper.ts";
import { RaisedModel, type RaisedState, type RaisedStep } from "./raised-model.ts";
import { type Reachable, reachableIn } from "./reachable.ts";

/** "excused" means that the spec throws an error beyond its limits, as it does if a bound is the length of an array. */
export type Reach = "reaches" | "stuck" | "excused" | "too large";

/** A final state; any step of the protocol from a state that is not final; or a state that passes a test. */
export type Goal = "final" | "step" | ((parts: Parts) => boolean);

/** One depth-first search. A path may have `excessMax` steps that exceed a limit. */
interface Round {
  readonly excessMax: number;
  readonly statesMax: number;
}

/** A state is stuck only if this round is complete. */
const DECIDING: Round = { excessMax: 1, statesMax: 20_000 };

/** The first round usually finds the way of a correct protocol. */
const ROUNDS: readonly Round[] = [
  { excessMax: 32, statesMax: 300 },
  DECIDING,
  { excessMax: 2, statesMax: 2_000 },
  { excessMax: 4, statesMax: 2_000 },
  { excessMax: 8, statesMax: 2_000 },
  { excessMax: 64, statesMax: 4_000 },
];

/** A call of the spec takes about as long as the visit of this many states. */
const WORK_OF_CALL = 4;

interface Frame {
  readonly state: RaisedState;
  readonly excess: number;
  readonly steps: Iterator<RaisedStep>;
}

/** "closed": the round has seen all states that the protocol can reach. "complete": all within `excessMax`. */
type RoundEnd = "reaches" | "excused" | "closed" | "complete" | "cut";

export class FinalSearch {
  readonly #model: RaisedModel;
  readonly #isGoal: (state: RaisedState) => boolean;
  /** The results of earlier searches, by the key of a state. */
  readonly #known = new Map<string, "reaches" | "excused">();
  #reachable: Reachable | null = null;
  #visitCount = 0;
  // The actions that the last search has taken, and the limits that it has exceeded.
  readonly #taken = new Set<string>();
  readonly #exceeded = new Set<string>();

  /** With `isSilent`, Byzantine nodes cast no vote. */
  constructor(stepper: Stepper, goal: Goal, isSilent = false) {
    const model = new RaisedModel(stepper, isSilent);
    this.#model = model;
    this.#isGoal = (state) => {
      if (typeof goal === "function") return goal(model.partsOf(state));
      return (goal === "step" && !this.#stepsFrom(state, 0).next().done) || model.isFinal(state);
    };
  }

  /** The work of all searches so far, in visits of states. */
  get work(): number {
    return this.#visitCount + WORK_OF_CALL * this.#model.callCount;
  }

  /** Whether the state is among the first that the model reaches within its limits. */
  isReachable(parts: Parts): boolean {
    return unobserved(() => this.#firstStates().all.has(this.#model.stateOf(parts).key)) ?? false;
  }

  reachFrom(parts: Parts): Reach {
    const start = this.#model.stateOf(parts);
    let isComplete = false;
    for (const round of ROUNDS) {
      const end = this.#search(start, round);
      if (end === "reaches" || end === "excused") return end;
      if (end === "closed") return "stuck";
      isComplete ||= end === "complete";
    }
    return isComplete ? "stuck" : "too large";
  }

  /** Says what the protocol can still do in a stuck state. */
  whyStuck(parts: Parts): string {
    this.#taken.clear();
    this.#exceeded.clear();
    this.#search(this.#model.stateOf(parts), DECIDING);
    const actions = this.#model.stepper.model.actions.filter(({ name }) => this.#taken.has(name));
    const moves =
      actions.length === 0
        ? "the protocol has no step"
        : `the protocol can take only ${listed(actions.map(({ name }) => name))}, and reaches no final state`;
    const raised = `, even in a short search with ${listed([...this.#exceeded].sort())} raised`;
    return `${moves}${this.#exceeded.size === 0 ? "" : raised}`;
  }

  #firstStates(): Reachable {
    this.#reachable ??= reachableIn(this.#model);
    return this.#reachable;
  }

  /** The states of the path on which a round ends share its result. */
  #search(start: RaisedState, round: Round): RoundEnd {
    const path: Frame[] = [];
    const end = unobserved(() => this.#depthFirst(start, round, path)) ?? "excused";
    if (end === "reaches" || end === "excused") for (const { state } of path) this.#known.set(state.key, end);
    return end;
  }

  #depthFirst(start: RaisedState, { excessMax, statesMax }: Round, path: Frame[]): RoundEnd {
    const leastExcess = new Map<string, number>();
    const refused = new Set<string>();
    let visits = 0;
    const visit = (state: RaisedState, excess: number): RoundEnd | null => {
      const known = this.#known.get(state.key) ?? (this.#isGoal(state) ? "reaches" : null);
      if (known !== null) return known;
      leastExcess.set(state.key, excess);
      this.#visitCount++;
      // The order of the actions varies, so that a path does not repeat one action that never helps.
      path.push({ state, excess, steps: this.#stepsFrom(state, avalanche(++visits + excessMax) >>> 1) });
      return null;
    };
    let end = visit(start, 0);
    for (let last = path.at(-1); last !== undefined && end === null; last = path.at(-1)) {
      if (visits > statesMax) return "cut";
      const { done, value: step } = last.steps.next();
      if (done) {
        path.pop();
        continue;
      }
      const excess = last.excess + Math.min(1, step.exceeds.length);
      if (excess >= (leastExcess.get(step.to.key) ?? Number.POSITIVE_INFINITY)) continue;
      if (excess > excessMax) refused.add(step.to.key);
      else end = visit(step.to, excess);
    }
    return end ?? (refused.isSubsetOf(leastExcess) ? "closed" : "complete");
  }

  /** Yields the steps of the protocol. Those that exceed a limit come last. */
  *#stepsFrom(state: RaisedState, first: number): Generator<RaisedStep> {
    const exceeding: RaisedStep[] = [];
    for (const step of this.#model.stepsFrom(state, first)) {
      if (step.fault !== null && !this.#endsOutage(state, step)) continue;
      this.#taken.add(step.instance.action.name);
      for (const limit of step.exceeds) this.#exceeded.add(limit);
      if (step.exceeds.length === 0) yield step;
      else exceeding.push(step);
    }
    yield* exceeding;
  }

  #endsOutage(state: RaisedState, step: RaisedStep): boolean {
    const model = this.#model;
    const changes = model.changesOf(state, step);
    const ends = model.stepper.deadlocks.endsOutage(step.instance.action, { fault: step.fault, changes });
    if (ends !== "if a node is down") return ends;
    return !this.#firstStates().withoutOutage.has(state.key);
  }
}

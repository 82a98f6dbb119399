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
import { statesWithoutOutage } from "./outages.ts";
import { RaisedModel, type RaisedState, type RaisedStep } from "./raised-model.ts";

/** "unknown" means that the search was too large, or that the spec has thrown an error beyond its limits. */
export type Reach = "reaches" | "stuck" | "unknown";

/** One depth-first search. A path may have `excessMax` steps that exceed a limit. */
interface Round {
  readonly excessMax: number;
  readonly statesMax: number;
}

/** The first round usually finds a correct protocol's way. Only the second round must be complete. */
const ROUNDS: readonly Round[] = [
  { excessMax: 32, statesMax: 300 },
  { excessMax: 1, statesMax: 30_000 },
  { excessMax: 2, statesMax: 5_000 },
  { excessMax: 4, statesMax: 5_000 },
  { excessMax: 8, statesMax: 5_000 },
  { excessMax: 64, statesMax: 10_000 },
];

/** A call of the spec takes about as long as the visit of this many states. */
const WORK_OF_CALL = 4;

interface Frame {
  readonly state: RaisedState;
  readonly excess: number;
  readonly steps: Iterator<RaisedStep>;
}

/** "closed": the round has seen all states that the protocol can reach. "complete": all within `excessMax`. */
type RoundEnd = "reaches" | "closed" | "complete" | "cut";

export class FinalSearch {
  readonly #model: RaisedModel;
  readonly #isGoal: (state: RaisedState) => boolean;
  /** The keys of the states that are known to reach a goal. */
  readonly #reaching = new Set<string>();
  #withoutOutage: ReadonlySet<string> | null = null;
  #visitCount = 0;
  // The actions that the last search has taken, and the limits that it has exceeded.
  readonly #taken = new Set<string>();
  readonly #exceeded = new Set<string>();

  /** The goal is a final state, any step of the protocol from a state that is not final, or a state that passes a test. */
  constructor(stepper: Stepper, goal: "final" | "step" | ((parts: Parts) => boolean)) {
    const model = new RaisedModel(stepper);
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

  reachFrom(parts: Parts): Reach {
    this.#taken.clear();
    this.#exceeded.clear();
    return unobserved(() => this.#reachFrom(this.#model.stateOf(parts))) ?? "unknown";
  }

  /** Describes the last search, which has found a stuck state. */
  get whyStuck(): string {
    const actions = this.#model.stepper.model.actions.filter(({ name }) => this.#taken.has(name));
    const moves =
      actions.length === 0
        ? "the protocol has no step"
        : `the protocol can take only ${listed(actions.map(({ name }) => name))}, and reaches no final state`;
    const raised = `, even in a short search with ${listed([...this.#exceeded].sort())} raised`;
    return `without a further fault, ${moves}${this.#exceeded.size === 0 ? "" : raised}`;
  }

  #reachFrom(start: RaisedState): Reach {
    let isComplete = false;
    for (const round of ROUNDS) {
      const end = this.#search(start, round);
      if (end === "reaches") return end;
      if (end === "closed") return "stuck";
      isComplete ||= end === "complete";
    }
    return isComplete ? "stuck" : "unknown";
  }

  #search(start: RaisedState, { excessMax, statesMax }: Round): RoundEnd {
    const leastExcess = new Map<string, number>();
    const refused = new Set<string>();
    const path: Frame[] = [];
    let visits = 0;
    const reaches = (state: RaisedState, excess: number): boolean => {
      if (this.#reaching.has(state.key) || this.#isGoal(state)) return true;
      leastExcess.set(state.key, excess);
      this.#visitCount++;
      // The order of the actions varies, so that a path does not repeat one action that never helps.
      path.push({ state, excess, steps: this.#stepsFrom(state, avalanche(++visits + excessMax) >>> 1) });
      return false;
    };
    if (reaches(start, 0)) return "reaches";
    for (let last = path.at(-1); last !== undefined; last = path.at(-1)) {
      if (visits > statesMax) return "cut";
      const { done, value: step } = last.steps.next();
      if (done) {
        path.pop();
        continue;
      }
      const excess = last.excess + Math.min(1, step.exceeds.length);
      if (excess >= (leastExcess.get(step.to.key) ?? Number.POSITIVE_INFINITY)) continue;
      if (excess > excessMax) refused.add(step.to.key);
      else if (reaches(step.to, excess)) {
        for (const { state } of path) this.#reaching.add(state.key);
        return "reaches";
      }
    }
    return refused.isSubsetOf(leastExcess) ? "closed" : "complete";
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
    this.#withoutOutage ??= statesWithoutOutage(model);
    return !this.#withoutOutage.has(state.key);
  }
}

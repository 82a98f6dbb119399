/** One pass: a search of the log from its start, with given limits. search.ts explains the terms. */

import type { Parts } from "../../engine/step/stepper.ts";
import { EvaluationError } from "../../spec/errors.ts";
import { type Behaviour, BehaviourSet, byPlausibility } from "./behaviours.ts";
import type { ClaimingLine } from "./claims.ts";
import { type Independence, UNSEEN_MACHINE } from "./independence.ts";
import { type Head, type LogSearchEnd, type Problem, Stop } from "./problem.ts";
import type { StepWithState } from "./steps.ts";

export interface PassLimits {
  /** The maximum number of behaviours in the frontier. */
  readonly width: number;
  /** If some behaviour already explains the next line: how many states to reach by unseen steps before moving on. */
  readonly enough: number;
  /** If no behaviour explains the next line yet: how many states to reach by unseen steps before giving up. */
  readonly hopeless: number;
  /** Which interleavings of the machines' lines to try: the first that matches, the non-equivalent ones, or all. */
  readonly orders: "one" | "different" | "all";
}

/** Default limits on states: STATES_MAX + STATES_PER_LINE * lines for a whole pass, and STATES_MAX for one line. */
const STATES_MAX = 200_000;
const STATES_PER_LINE = 100;

interface Pass {
  readonly ending: LogSearchEnd;
  /** Whether the pass was exhaustive. */
  readonly isExact: boolean;
  /** Whether all lines are explained. */
  readonly hasEnded: boolean;
  /** Whether the spec has read a budget that this pass leaves out of state comparisons. If so, the pass is unsound. */
  readonly missesBudget: boolean;
  /** The first error that the spec threw. It is reported only if no other behaviour explains the log. */
  readonly thrown: { readonly error: EvaluationError; readonly line: ClaimingLine } | null;
}

export function runPass(problem: Problem, limits: PassLimits, independence: Independence | null): Pass {
  return new RunningPass(problem, limits, independence).run();
}

class RunningPass {
  readonly #problem: Problem;
  readonly #limits: PassLimits;
  readonly #independence: Independence | null;
  /** The slots by which states are compared, and the number of budgets that the spec had read when they were chosen. */
  readonly #slots: number[];
  readonly #budgetCount: number;

  #frontier: readonly Behaviour[];
  #lineCount = 0;
  #stateCount = 0;
  #widest: LogSearchEnd["widest"];

  #isExact = true;
  #hasEnded = false;
  #isCut = false;
  #thrown: Pass["thrown"] = null;
  /**
   * Whether the spec threw in a behaviour without a violation. That behaviour might have explained the whole log,
   * so the violations in the other behaviours are not certain.
   */
  #hasLostClean = false;

  constructor(problem: Problem, limits: PassLimits, independence: Independence | null) {
    this.#problem = problem;
    this.#limits = limits;
    this.#independence = independence;
    this.#slots = problem.steps.comparedSlots();
    this.#budgetCount = problem.steps.budgetsRead.size;
    this.#frontier = problem.starts.map((start) => startingAt(problem, start)).sort(byPlausibility);
    this.#widest = { states: this.#frontier.length, line: null };
  }

  run(): Pass {
    const ending = this.#followUntilStopped();
    return {
      ending,
      isExact: this.#isExact,
      hasEnded: this.#hasEnded,
      missesBudget: this.#missesBudget(),
      thrown: this.#thrown,
    };
  }

  #missesBudget(): boolean {
    return this.#problem.steps.budgetsRead.size > this.#budgetCount;
  }

  #followUntilStopped(): LogSearchEnd {
    try {
      return this.#endingOf(this.#follow(), null);
    } catch (error) {
      if (error instanceof Stop) return this.#endingOf([], error.by);
      throw error;
    }
  }

  #endingOf(stuck: readonly Behaviour[], stoppedBy: LogSearchEnd["stoppedBy"]): LogSearchEnd {
    return {
      stoppedBy,
      stuck,
      lineCount: this.#lineCount,
      frontier: this.#frontier,
      isCut: this.#isCut,
      widest: this.#widest,
    };
  }

  /** Follows the log as far as possible. Returns the behaviours that are stuck. */
  #follow(): readonly Behaviour[] {
    const { width } = this.#limits;
    const { onBroken, log } = this.#problem;
    for (;;) {
      const best = this.#frontier[0];
      if (best.broken !== null && this.#independence === null) {
        if (!this.#isExact || this.#missesBudget() || this.#hasLostClean) return [];
        onBroken(this.#endingOf([], null));
      }
      // All behaviours have taken the same number of lines, so they reach the end together.
      this.#hasEnded = log.heads(best.positions).length === 0;
      if (this.#hasEnded) return [];
      const { tried, next } = this.#advance();
      // `isCut`: some behaviour has reached the limit of `unseenMax` unseen steps in a row. An interleaving that the
      // partial-order reduction skipped might stay within that limit, so this pass is not exhaustive.
      if (this.#isCut && this.#independence !== null) {
        this.#isExact = false;
        return [];
      }
      if (next.length === 0) return tried;
      if (next.length > width) this.#isExact = false;
      this.#frontier = next.sort(byPlausibility).slice(0, width);
      this.#lineCount++;
    }
  }

  /** Returns the behaviours that explain one more line (`next`), and those that attempted the line (`tried`). */
  #advance(): { readonly tried: readonly Behaviour[]; readonly next: Behaviour[] } {
    const { enough, hopeless } = this.#limits;
    const { codec, unseen, unseenMax } = this.#problem;
    const next = new BehaviourSet(codec, this.#slots);
    const seen = new BehaviourSet(codec, this.#slots);
    let layer = this.#frontier;
    for (let depth = 0; layer.length > 0; depth++) {
      this.#takeLines(layer, next);
      if (unseen.length === 0) break;
      if (depth === unseenMax) {
        this.#isCut = true;
        break;
      }
      const countMax = next.all.length > 0 ? enough : hopeless;
      if (seen.all.length >= countMax) {
        this.#isExact = false;
        break;
      }
      if (depth === 0) for (const behaviour of layer) seen.add(behaviour);
      layer = this.#takeUnseen(layer, seen, countMax + layer.length);
    }
    return { tried: seen.all.length > 0 ? seen.all : this.#frontier, next: next.all };
  }

  #takeLines(layer: readonly Behaviour[], next: BehaviourSet): void {
    const { log } = this.#problem;
    const { orders } = this.#limits;
    if (orders !== "one") {
      for (const behaviour of layer) this.#takeAny(behaviour, log.heads(behaviour.positions), next);
      return;
    }
    const heads = log.heads(layer[0].positions);
    if (heads.length > 1) this.#isExact = false;
    for (const head of heads) {
      for (const behaviour of layer) this.#takeAny(behaviour, [head], next);
      if (next.all.length > 0) return;
    }
  }

  /** Extends a behaviour by each of the lines in `heads`, and adds the results to `next`. */
  #takeAny(behaviour: Behaviour, heads: readonly Head[], next: BehaviourSet): void {
    const { onLine, steps } = this.#problem;
    let taken: (Head & { readonly moves: readonly StepWithState[] })[] = [];
    for (const { machine, line } of heads) {
      onLine(line);
      const moves = this.#asMachine(machine, () =>
        line.claims.flatMap((claim) =>
          steps.claimed(claim, behaviour.parts, (call) => this.#guarded(behaviour, line, call)),
        ),
      );
      taken.push({ machine, line, moves });
      if (moves.length > 0 && this.#independence?.goesFirst(line, behaviour.parts)) {
        taken = taken.slice(-1);
        break;
      }
    }
    for (const { machine, line, moves } of taken) {
      const positions = behaviour.positions.with(machine, behaviour.positions[machine] + 1);
      for (const move of moves) this.#add(next, this.#extended(behaviour, move, line, positions), line);
    }
  }

  /** Calls spec code. If the spec throws, records the error and returns undefined. */
  #guarded<T>({ unseenCount, broken }: Behaviour, line: ClaimingLine, call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (unseenCount > 0) error.message += " (after unlogged steps; conform ignores the spec's budgets)";
      this.#thrown ??= { error, line };
      this.#hasLostClean ||= broken === null;
      return undefined;
    }
  }

  #asMachine<T>(machine: number, trySteps: () => T): T {
    const { steps } = this.#problem;
    this.#independence?.begin(machine);
    return steps.watched(this.#independence, trySteps);
  }

  /** Extends each behaviour of a layer by one unseen step, and returns the results that are new. */
  #takeUnseen(layer: readonly Behaviour[], seen: BehaviourSet, countMax: number): Behaviour[] {
    const { log, onLine, steps, unseen } = this.#problem;
    const from = seen.all.length;
    for (const behaviour of layer) {
      if (seen.all.length >= countMax) {
        this.#isExact = false;
        break;
      }
      const { line } = log.heads(behaviour.positions)[0];
      onLine(line);
      for (const move of this.#asMachine(UNSEEN_MACHINE, () =>
        steps.moves(unseen, behaviour.parts, (call) => this.#guarded(behaviour, line, call)),
      ))
        this.#add(seen, this.#extended(behaviour, move, line, behaviour.positions), line);
    }
    return seen.all.slice(from);
  }

  /** Extends a behaviour by a move (an unseen step if `positions` is unchanged). Returns null if a property throws. */
  #extended(
    behaviour: Behaviour,
    { step, parts }: StepWithState,
    line: ClaimingLine,
    positions: Behaviour["positions"],
  ): Behaviour | null {
    const { failureAt } = this.#problem;
    if (step === null) return { ...behaviour, positions };
    const { start } = behaviour;
    const isUnseen = positions === behaviour.positions;
    const last = { previous: behaviour.last, step, line, isUnseen };
    const failure =
      behaviour.broken === null
        ? this.#guarded(behaviour, line, () => failureAt(behaviour.parts, step, parts))
        : null;
    if (failure === undefined) return null;
    const broken = failure === null ? behaviour.broken : { ...failure, start, last };
    return { start, last, parts, positions, unseenCount: behaviour.unseenCount + Number(isUnseen), broken };
  }

  #add(set: BehaviourSet, behaviour: Behaviour | null, line: ClaimingLine): void {
    const { statesMax } = this.#problem;
    if (behaviour === null || !set.add(behaviour)) return;
    const states = set.all.length;
    if (states > this.#widest.states) this.#widest = { states, line };
    const allMax = statesMax ?? STATES_MAX + STATES_PER_LINE * this.#lineCount;
    if (++this.#stateCount > allMax || states > (statesMax ?? STATES_MAX)) throw new Stop("states");
  }
}

function startingAt({ log, failureAt }: Problem, start: Parts): Behaviour {
  const failure = failureAt(start, null, start);
  const path = { start, last: null };
  const broken = failure && { ...failure, ...path };
  return { ...path, parts: start, positions: Array(log.machineCount).fill(0), unseenCount: 0, broken };
}

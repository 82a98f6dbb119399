/**
 * The tableau of a formula: an automaton whose states are the formulas that the rest of a run must satisfy. It is built as far
 * as it is used. Formulas made of []<> and <>[], as fairness is, are not taken apart: they stay among the duties, and
 * fair-cycle.ts asks them of cycles. So the automaton does not grow with the number of fair actions.
 */
import { and, type Formula, isLimit, isNow } from "./formula.ts";

/** Moves of a whole tableau. */
const MOVES_MAX = 100_000;

export class TooLarge extends Error {}

export interface Move {
  /** Must be true of the step. */
  readonly guard: Formula;
  /** Whether the guard speaks only of the state before the step. */
  readonly isOfState: boolean;
  readonly to: number;
  /** Formulas <>F of which the move leaves F for later. No run may do so for ever. */
  readonly postponed: readonly Formula[];
}

/** A way to satisfy some formulas, as far as they have been taken apart. */
interface Way {
  readonly open: Formula[];
  readonly seen: Set<Formula>;
  readonly now: Formula[];
  readonly next: Formula[];
}

/** Whether a duty is a <>F that the moves must fulfil. */
export function isPromise(condition: Formula): boolean {
  return condition.op === "eventually" && !isLimit(condition);
}

function isOfState(formula: Formula): boolean {
  return "of" in formula ? formula.of.every(isOfState) : formula.op === "atom" && !formula.atom.isStep;
}

export class Tableau {
  /** By state; the first is the initial one. */
  readonly acceptanceConditions: (readonly Formula[])[] = [];
  readonly moves: Move[] = [];
  readonly #movesFrom: (readonly number[] | undefined)[] = [];
  readonly #states = new Map<string, number>();
  readonly #numbers = new Map<Formula, number>();

  /** The formulas under a [], which can become duties again and again. */
  readonly #recurring = new Set<Formula>();

  constructor(formula: Formula) {
    const visit = (one: Formula, recurs: boolean): void => {
      if (recurs) this.#recurring.add(one);
      if ("body" in one) visit(one.body, recurs || one.op === "always");
      if ("of" in one) for (const part of one.of) visit(part, recurs);
    };
    visit(formula, false);
    this.#stateOf(formula.op === "and" ? formula.of : [formula]);
  }

  /** Whether every accepted run leaves a state for good: it has a <>F to fulfil that does not come back. */
  isPassing(state: number): boolean {
    return this.acceptanceConditions[state].some(
      (condition) => isPromise(condition) && !this.#recurring.has(condition),
    );
  }

  /** Returns positions in `moves`. Throws TooLarge. */
  movesFrom(state: number): readonly number[] {
    this.#movesFrom[state] ??= this.#expand(this.acceptanceConditions[state]);
    return this.#movesFrom[state];
  }

  #stateOf(acceptanceConditions: readonly Formula[]): number {
    const numbers = this.#numbers;
    for (const condition of acceptanceConditions)
      if (!numbers.has(condition)) numbers.set(condition, numbers.size);
    const sorted = acceptanceConditions.toSorted((a, b) => numbers.get(a)! - numbers.get(b)!);
    const key = sorted.map((condition) => numbers.get(condition)).join();
    if (!this.#states.has(key)) this.#states.set(key, this.acceptanceConditions.push(sorted) - 1);
    return this.#states.get(key)!;
  }

  #expand(acceptanceConditions: readonly Formula[]): number[] {
    const found: number[] = [];
    const ways: Way[] = [{ open: [...acceptanceConditions], seen: new Set(), now: [], next: [] }];
    for (let way = ways.pop(); way !== undefined; way = ways.pop()) {
      const { open, seen, now, next } = way;
      const otherwise = (first: readonly Formula[], later: readonly Formula[]): void => {
        ways.push({
          open: [...first, ...open],
          seen: new Set(seen),
          now: [...now],
          next: [...next, ...later],
        });
      };
      for (let formula = open.shift(); formula !== undefined; formula = open.shift()) {
        if (seen.has(formula)) continue;
        seen.add(formula);
        if (formula.op === "atom" || isNow(formula)) now.push(formula);
        else if (isLimit(formula)) next.push(formula);
        else if (formula.op === "and") open.unshift(...formula.of);
        else if (formula.op === "or") {
          for (const other of formula.of.slice(1)) otherwise([other], []);
          open.unshift(formula.of[0]);
        } else {
          if (formula.op === "always") next.push(formula);
          else otherwise([], [formula]);
          open.unshift(formula.body);
        }
      }
      if (this.moves.length === MOVES_MAX) throw new TooLarge();
      const postponed = next.filter(isPromise);
      found.push(
        this.moves.push({
          guard: and(now),
          isOfState: now.every(isOfState),
          to: this.#stateOf(next),
          postponed,
        }) - 1,
      );
    }
    return found;
  }
}

/**
 * The tableau of a formula: an automaton whose states are the formulas that the rest of a behaviour must satisfy. It is
 * built on demand. Formulas made of []<> and <>[], such as fairness, are not expanded into states. Instead,
 * fair-cycle.ts checks them on cycles, so the automaton does not grow with the number of fair actions.
 */
import { and, isLimit, isNow, type LtlFormula } from "./formula.ts";

const MOVES_MAX = 100_000;

export class TooLarge extends Error {}

export interface TableauTransition {
  /** The move is allowed only on steps that satisfy this formula. */
  readonly guard: LtlFormula;
  /** Whether the guard depends only on the state before the step. */
  readonly isOfState: boolean;
  readonly to: number;
  /** The obligations <>F that this move defers to a later step. An accepted behaviour must not defer any forever. */
  readonly postponed: readonly LtlFormula[];
}

/** One way to satisfy the formulas of a tableau state, while those formulas are still being decomposed. */
interface Branch {
  readonly open: LtlFormula[];
  readonly seen: Set<LtlFormula>;
  readonly now: LtlFormula[];
  readonly next: LtlFormula[];
}

/** Whether a condition is an obligation <>F, which the moves must eventually fulfil. */
export function isObligation(condition: LtlFormula): boolean {
  return condition.op === "eventually" && !isLimit(condition);
}

function isOfState(formula: LtlFormula): boolean {
  return "of" in formula ? formula.of.every(isOfState) : formula.op === "atom" && !formula.atom.isStep;
}

export class Tableau {
  /** The formulas of each tableau state. State 0 is the initial state. */
  readonly acceptanceConditions: (readonly LtlFormula[])[] = [];
  readonly moves: TableauTransition[] = [];
  readonly #movesFrom: (readonly number[] | undefined)[] = [];
  readonly #states = new Map<string, number>();
  readonly #numbers = new Map<LtlFormula, number>();

  /** The subformulas under a [], which can be required repeatedly. */
  readonly #recurring = new Set<LtlFormula>();

  constructor(formula: LtlFormula) {
    const visit = (one: LtlFormula, recurs: boolean): void => {
      if (recurs) this.#recurring.add(one);
      if ("body" in one) visit(one.body, recurs || one.op === "always");
      if ("of" in one) for (const part of one.of) visit(part, recurs);
    };
    visit(formula, false);
    this.#stateOf(formula.op === "and" ? formula.of : [formula]);
  }

  /**
   * Whether the state has a pending obligation <>F that is not under a []. Once fulfilled, such an obligation never
   * returns. So a cycle through this state never fulfils it, and cannot be accepted.
   */
  isPassing(state: number): boolean {
    return this.acceptanceConditions[state].some(
      (condition) => isObligation(condition) && !this.#recurring.has(condition),
    );
  }

  /** Returns the indexes in `moves` of a state's outgoing moves. Throws TooLarge at MOVES_MAX moves. */
  movesFrom(state: number): readonly number[] {
    this.#movesFrom[state] ??= this.#expand(this.acceptanceConditions[state]);
    return this.#movesFrom[state];
  }

  #stateOf(acceptanceConditions: readonly LtlFormula[]): number {
    const numbers = this.#numbers;
    for (const condition of acceptanceConditions)
      if (!numbers.has(condition)) numbers.set(condition, numbers.size);
    const sorted = acceptanceConditions.toSorted((a, b) => numbers.get(a)! - numbers.get(b)!);
    const key = sorted.map((condition) => numbers.get(condition)).join();
    return this.#states.getOrInsertComputed(key, () => this.acceptanceConditions.push(sorted) - 1);
  }

  #expand(acceptanceConditions: readonly LtlFormula[]): number[] {
    const found: number[] = [];
    const branches: Branch[] = [{ open: [...acceptanceConditions], seen: new Set(), now: [], next: [] }];
    for (let branch = branches.pop(); branch !== undefined; branch = branches.pop()) {
      const { open, seen, now, next } = branch;
      const otherwise = (first: readonly LtlFormula[], later: readonly LtlFormula[]): void => {
        branches.push({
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
      const postponed = next.filter(isObligation);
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

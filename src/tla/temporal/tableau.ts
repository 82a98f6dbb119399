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

export class Tableau {
  /** By state; the first is the initial one. */
  readonly duties: (readonly Formula[])[] = [];
  readonly moves: Move[] = [];
  readonly #movesFrom: (readonly number[] | undefined)[] = [];
  readonly #states = new Map<string, number>();
  readonly #numbers = new Map<Formula, number>();

  constructor(formula: Formula) {
    this.#stateOf(formula.op === "and" ? formula.of : [formula]);
  }

  /** Returns positions in `moves`. Throws TooLarge. */
  movesFrom(state: number): readonly number[] {
    this.#movesFrom[state] ??= this.#expand(this.duties[state]!);
    return this.#movesFrom[state];
  }

  #stateOf(duties: readonly Formula[]): number {
    const numbers = this.#numbers;
    for (const duty of duties) if (!numbers.has(duty)) numbers.set(duty, numbers.size);
    const sorted = duties.toSorted((a, b) => numbers.get(a)! - numbers.get(b)!);
    const key = sorted.map((duty) => numbers.get(duty)).join();
    if (!this.#states.has(key)) this.#states.set(key, this.duties.push(sorted) - 1);
    return this.#states.get(key)!;
  }

  #expand(duties: readonly Formula[]): number[] {
    const found: number[] = [];
    const ways: Way[] = [{ open: [...duties], seen: new Set(), now: [], next: [] }];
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
          open.unshift(formula.of[0]!);
        } else {
          if (formula.op === "always") next.push(formula);
          else otherwise([], [formula]);
          open.unshift(formula.body);
        }
      }
      if (this.moves.length === MOVES_MAX) throw new TooLarge();
      const postponed = next.filter((one) => one.op === "eventually" && !isLimit(one));
      found.push(this.moves.push({ guard: and(now), to: this.#stateOf(next), postponed }) - 1);
    }
    return found;
  }
}

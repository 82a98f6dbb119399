/**
 * Derives a clause from a conflict, by resolution up to the first unique implication point, and removes its needless literals.
 * Source: Sörensson, Biere, "Minimizing learned clauses", SAT 2009.
 */
import { CLAUSE, type ClauseStore } from "./clause-store.ts";
import type { Literal } from "./cnf.ts";
import { binaryWith, NO_REASON, type Trail } from "./trail.ts";
import type { VariableOrder } from "./variable-order.ts";

/** The marks of a variable. `implied`: its literal is in the clause, or follows from those that are. */
const MARK = { none: 0, implied: 1, notImplied: 2 } as const;

/** Minimizing gives up at this depth of its recursion. */
const DEPTH_MAX = 200;

export interface LearnedClause {
  /** The first literal is of the conflict's level, and the second of the highest other level. */
  readonly literals: Literal[];
  /** The number of levels among the literals. */
  readonly glue: number;
}

export class ConflictAnalysis {
  readonly #trail: Trail;
  readonly #store: ClauseStore;
  readonly #order: VariableOrder;
  readonly #marks: Int8Array;
  readonly #marked: number[] = [];
  /** By level: the last conflict whose clause had a literal of that level. */
  readonly #levelSeenAt: Int32Array;
  #conflictCount = 0;
  /** The literals of lower levels that the derivation has met, after a place for the first literal. */
  #literals: Literal[] = [];
  /** The literals of the conflict's level that are not resolved yet. */
  #openCount = 0;
  #glue = 0;

  constructor(trail: Trail, store: ClauseStore, order: VariableOrder) {
    this.#trail = trail;
    this.#store = store;
    this.#order = order;
    this.#marks = new Int8Array(trail.levels.length);
    this.#levelSeenAt = new Int32Array(trail.levels.length + 1);
  }

  learnFrom(conflict: number): LearnedClause {
    const { levels } = this.#trail;
    this.#conflictCount++;
    this.#literals = [0];
    this.#glue = 1;
    this.#literals[0] = this.#resolve(conflict) ^ 1;
    const literals = this.#literals.filter((literal, at) => at === 0 || !this.#isImplied(literal >> 1, 0));
    for (const variable of this.#marked) this.#marks[variable] = MARK.none;
    this.#marked.length = 0;
    for (let at = 2; at < literals.length; at++)
      if (levels[literals[at] >> 1] > levels[literals[1] >> 1])
        [literals[1], literals[at]] = [literals[at], literals[1]];
    return { literals, glue: this.#glue };
  }

  /** Returns the true literal of the conflict's level that remains. */
  #resolve(conflict: number): Literal {
    const trail = this.#trail;
    const arena = this.#store.arena.all;
    if (conflict < 0) this.#meet(trail.conflictLiteral);
    let at = trail.size;
    for (let reason = conflict; ; reason = trail.reasons[trail.literals[at] >> 1]) {
      if (reason < 0) this.#meet(binaryWith(reason));
      else {
        arena[reason + CLAUSE.usedAt] = this.#conflictCount;
        const first = reason + CLAUSE.literals;
        for (let n = first; n < first + arena[reason + CLAUSE.size]; n++) this.#meet(arena[n]);
      }
      do at--;
      while (this.#marks[trail.literals[at] >> 1] === MARK.none);
      if (--this.#openCount === 0) return trail.literals[at];
    }
  }

  #meet(literal: Literal): void {
    const variable = literal >> 1;
    const level = this.#trail.levels[variable];
    if (this.#marks[variable] !== MARK.none || level === 0) return;
    this.#mark(variable, MARK.implied);
    this.#order.bump(variable);
    if (level === this.#trail.decisions.length) {
      this.#openCount++;
      return;
    }
    this.#literals.push(literal);
    if (this.#levelSeenAt[level] !== this.#conflictCount) this.#glue++;
    this.#levelSeenAt[level] = this.#conflictCount;
  }

  #mark(variable: number, mark: number): void {
    this.#marks[variable] = mark;
    this.#marked.push(variable);
  }

  /** Whether the other literals of the clause imply the value of a variable. */
  #isImplied(variable: number, depth: number): boolean {
    if (depth > 0 && this.#marks[variable] !== MARK.none) return this.#marks[variable] === MARK.implied;
    const level = this.#trail.levels[variable];
    const reason = this.#trail.reasons[variable];
    if (level === 0) return true;
    if (reason === NO_REASON || depth > DEPTH_MAX || this.#levelSeenAt[level] !== this.#conflictCount)
      return false;
    const isImplied =
      reason < 0
        ? this.#isImplied(binaryWith(reason) >> 1, depth + 1)
        : this.#areOthersImplied(reason, variable, depth + 1);
    if (depth > 0) this.#mark(variable, isImplied ? MARK.implied : MARK.notImplied);
    return isImplied;
  }

  #areOthersImplied(clause: number, variable: number, depth: number): boolean {
    const arena = this.#store.arena.all;
    const first = clause + CLAUSE.literals;
    for (let at = first; at < first + arena[clause + CLAUSE.size]; at++)
      if (arena[at] >> 1 !== variable && !this.#isImplied(arena[at] >> 1, depth)) return false;
    return true;
  }
}

/** The solver's partial assignment, with the reason for each value, and the unit propagation that extends it. */
import { CLAUSE, type ClauseStore, DELETED } from "./clause-store.ts";
import type { Cnf, Literal } from "./cnf.ts";
import { type Index, indexOf } from "./words.ts";

/**
 * A reason is a clause that has forced a value, or that is false. It is a position in the store, or `binaryWith(l)` for a
 * binary clause whose other literal is l. A decision has NO_REASON.
 */
export const NO_REASON = -1;

/** This function is its own inverse. */
export function binaryWith(literal: Literal): number {
  return -2 - literal;
}

export class Trail {
  /** By literal: 1 if it is true, -1 if it is false, and 0 if it has no value. */
  readonly values: Int8Array;
  /** By variable. */
  readonly levels: Int32Array;
  readonly reasons: Int32Array;
  /** The true literals, in the order in which they were set. */
  readonly literals: Int32Array;
  size = 0;
  /** By decision: the size of the trail before it. Its length is the current level. */
  readonly decisions: number[] = [];
  /** If a conflict is a binary clause: its second literal. */
  conflictLiteral: Literal = 0;
  /** The literals below this position are propagated. */
  #head = 0;
  readonly #store: ClauseStore;
  readonly #implied: Index;
  readonly #excluded: Index;
  readonly #groups: Int32Array;

  constructor(cnf: Cnf, store: ClauseStore) {
    const count = cnf.variableCount;
    this.values = new Int8Array(2 * count);
    this.levels = new Int32Array(count);
    this.reasons = new Int32Array(count);
    this.literals = new Int32Array(count);
    this.#store = store;
    this.#implied = indexOf(cnf.implications, 2 * count);
    this.#excluded = indexOf(cnf.exclusions, 2 * count);
    this.#groups = cnf.groups.all;
  }

  set(literal: Literal, reason: number): void {
    this.values[literal] = 1;
    this.values[literal ^ 1] = -1;
    this.levels[literal >> 1] = this.decisions.length;
    this.reasons[literal >> 1] = reason;
    this.literals[this.size++] = literal;
  }

  decide(literal: Literal): void {
    this.decisions.push(this.size);
    this.set(literal, NO_REASON);
  }

  /** Returns to a lower level. The caller must first clear the values of the literals after it. */
  cutTo(level: number): void {
    this.size = this.#head = this.decisions[level];
    this.decisions.length = level;
  }

  /** Sets every literal that a clause forces. Returns a false clause as a reason, or NO_REASON. */
  propagate(): number {
    // Binary clauses come first, because they are cheaper.
    for (let quick = this.#head; this.#head < this.size;) {
      for (; quick < this.size; quick++) {
        const literal = this.literals[quick];
        if (!this.#propagateBinary(literal)) return binaryWith(literal ^ 1);
      }
      const conflict = this.#propagateWatched(this.literals[this.#head++] ^ 1);
      if (conflict !== NO_REASON) return conflict;
    }
    return NO_REASON;
  }

  /** Returns false after a conflict. */
  #propagateBinary(literal: Literal): boolean {
    const { starts, words } = this.#implied;
    const reason = binaryWith(literal ^ 1);
    for (let at = starts[literal], end = starts[literal + 1]; at < end; at++)
      if (!this.#force(words[at], reason)) return false;
    const excluded = this.#excluded;
    const groups = this.#groups;
    for (let n = excluded.starts[literal], last = excluded.starts[literal + 1]; n < last; n++) {
      const group = excluded.words[n];
      for (let at = group + 1, end = at + groups[group]; at < end; at++)
        if (groups[at] !== literal && !this.#force(groups[at] ^ 1, reason)) return false;
    }
    return true;
  }

  #force(literal: Literal, reason: number): boolean {
    const value = this.values[literal];
    if (value === 0) this.set(literal, reason);
    else if (value < 0) this.conflictLiteral = literal;
    return value >= 0;
  }

  /** Visits the clauses that watch a literal which has become false. */
  #propagateWatched(falsified: Literal): number {
    const { values } = this;
    const store = this.#store;
    const arena = store.arena.all;
    const start = store.watchStarts[falsified];
    const end = start + store.watchLengths[falsified];
    let watches = store.watches.all;
    let kept = start;
    let conflict = NO_REASON;
    for (let at = start; at < end; at += 2) {
      const clause = watches[at];
      let other = watches[at + 1];
      if (values[other] <= 0 && conflict === NO_REASON) {
        if (arena[clause + CLAUSE.glue] === DELETED) continue;
        const first = clause + CLAUSE.literals;
        other = arena[first] ^ arena[first + 1] ^ falsified;
        const found = values[other] > 0 ? other : this.#replaceWatch(clause, other, falsified);
        if (found >= 0 && values[found] === 0) {
          store.watch(found, clause, other);
          watches = store.watches.all;
          continue;
        }
        if (found >= 0) other = found;
        else if (values[other] === 0) this.set(other, clause);
        else conflict = clause;
      }
      watches[kept++] = clause;
      watches[kept++] = other;
    }
    store.watchLengths[falsified] = kept - start;
    return conflict;
  }

  /** Returns an unwatched literal of a clause that is not false, or -1. One without a value takes the place of `falsified`. */
  #replaceWatch(clause: number, other: Literal, falsified: Literal): Literal {
    const { values } = this;
    const arena = this.#store.arena.all;
    const first = clause + CLAUSE.literals;
    const size = arena[clause + CLAUSE.size];
    let at = arena[clause + CLAUSE.searchAt];
    for (let left = size - 2; left > 0; left--) {
      const literal = arena[first + at];
      if (values[literal] >= 0) {
        arena[clause + CLAUSE.searchAt] = at;
        if (values[literal] > 0) return literal;
        arena[first] = other;
        arena[first + 1] = literal;
        arena[first + at] = falsified;
        return literal;
      }
      at = at + 1 === size ? 2 : at + 1;
    }
    return -1;
  }
}

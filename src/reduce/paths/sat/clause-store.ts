/** The clauses that the solver watches, in one array, and for each literal the clauses that watch it. */
import { hasTrue, type Literal } from "./cnf.ts";
import { Words } from "./words.ts";

/**
 * The words of a stored clause. `glue` counts the decision levels of a learned clause; it is 0 for a given clause.
 * `usedAt` is the last conflict that used it. `searchAt` is where the last search for a new watch ended.
 * The first two literals are watched.
 */
export const CLAUSE = { size: 0, glue: 1, usedAt: 2, searchAt: 3, literals: 4 } as const;

/** The `glue` of a deleted clause. Its watches are dropped when the solver meets them. */
export const DELETED = -1;

/** A learned clause with at most this glue is never deleted. Source: Audemard, Simon, IJCAI 2009. */
export const KEPT_GLUE_MAX = 3;

export class ClauseStore {
  readonly arena = new Words();
  /** Pairs of a clause and another of its literals. If that literal is true, the solver need not read the clause. */
  readonly watches = new Words();
  /** By literal: where its list of watches starts, and how many words it has. */
  readonly watchStarts: Int32Array;
  readonly watchLengths: Int32Array;
  readonly #capacities: Int32Array;
  #learned: number[] = [];

  constructor(variableCount: number) {
    this.watchStarts = new Int32Array(2 * variableCount);
    this.watchLengths = new Int32Array(2 * variableCount);
    this.#capacities = new Int32Array(2 * variableCount);
  }

  /** Stores a clause of at least two literals, and returns its position. */
  add(literals: ArrayLike<Literal>, start: number, size: number, glue: number): number {
    const { arena } = this;
    const clause = arena.length;
    arena.reserve(CLAUSE.literals + size);
    arena.length += CLAUSE.literals + size;
    arena.all[clause + CLAUSE.size] = size;
    arena.all[clause + CLAUSE.glue] = glue;
    arena.all[clause + CLAUSE.searchAt] = 2;
    for (let at = 0; at < size; at++) arena.all[clause + CLAUSE.literals + at] = literals[start + at];
    this.watch(literals[start], clause, literals[start + 1]);
    this.watch(literals[start + 1], clause, literals[start]);
    if (glue > KEPT_GLUE_MAX) this.#learned.push(clause);
    return clause;
  }

  /** This may replace `watches.all`, but moves no other literal's list within it. */
  watch(literal: Literal, clause: number, other: Literal): void {
    const length = this.watchLengths[literal];
    if (length === this.#capacities[literal]) this.#enlarge(literal, length);
    const at = this.watchStarts[literal] + length;
    this.watches.all[at] = clause;
    this.watches.all[at + 1] = other;
    this.watchLengths[literal] = length + 2;
  }

  #enlarge(literal: Literal, length: number): void {
    const { watches } = this;
    const capacity = Math.max(4, 2 * length);
    const from = this.watchStarts[literal];
    watches.reserve(capacity);
    for (let at = 0; at < length; at++) watches.all[watches.length + at] = watches.all[from + at];
    this.watchStarts[literal] = watches.length;
    this.#capacities[literal] = capacity;
    watches.length += capacity;
  }

  /** Deletes the half of the learned clauses that was used longest ago. Call it only at level 0. */
  deleteUnused(): void {
    const { all } = this.arena;
    const byUse = this.#learned.sort((a, b) => all[a + CLAUSE.usedAt] - all[b + CLAUSE.usedAt]);
    for (const clause of byUse.splice(0, byUse.length >> 1)) all[clause + CLAUSE.glue] = DELETED;
  }

  /** Tests the deleted clauses too, because others were derived from them. */
  isSatisfiedBy(isTrue: (literal: Literal) => boolean): boolean {
    const { all, length } = this.arena;
    for (let clause = 0; clause < length; clause += CLAUSE.literals + all[clause + CLAUSE.size])
      if (!hasTrue(all, clause + CLAUSE.literals, all[clause + CLAUSE.size], isTrue)) return false;
    return true;
  }
}

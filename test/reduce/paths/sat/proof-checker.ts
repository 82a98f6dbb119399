/**
 * Verifies the solver's proofs by reverse unit propagation: a clause follows if making its literals false leads to a conflict.
 * It shares no code with the solver, and has no watched literals. It only counts the false literals of each clause.
 * Source: Goldberg, Novikov, "Verification of proofs of unsatisfiability for CNF formulas", DATE 2003.
 */
import { proofListeners } from "../../../../src/reduce/paths/formula/models.ts";
import type { Cnf, Literal } from "../../../../src/reduce/paths/sat/cnf.ts";
import type { ProofListener } from "../../../../src/reduce/paths/sat/solver.ts";

export interface ProofCounts {
  learned: number;
  refuted: number;
}

export class ProofChecker implements ProofListener {
  readonly counts: ProofCounts;
  /** By literal: the clauses that have it, and the groups whose other literals it makes false. */
  readonly #clausesWith: { readonly literals: readonly Literal[]; falseCount: number }[][];
  readonly #groupsExcludedBy: Int32Array[][];
  readonly #isTrue: Uint8Array;
  /** The true literals. The first `#countedSize` of them are counted in the clauses. */
  readonly #trail: Literal[] = [];
  #countedSize = 0;
  #hasConflict = false;

  constructor(
    { variableCount, implications, clauses, groups, exclusions }: Cnf,
    counts = { learned: 0, refuted: 0 },
  ) {
    this.counts = counts;
    this.#clausesWith = Array.from({ length: 2 * variableCount }, () => []);
    this.#groupsExcludedBy = Array.from({ length: 2 * variableCount }, () => []);
    this.#isTrue = new Uint8Array(2 * variableCount);
    const listAt = (words: Int32Array, at: number) => words.subarray(at + 1, at + 1 + words[at]);
    for (let at = 0; at < exclusions.length; at += 2)
      this.#groupsExcludedBy[exclusions.all[at]].push(listAt(groups.all, exclusions.all[at + 1]));
    // The second pair of each binary clause is its contraposition.
    for (let at = 0; at < implications.length; at += 4)
      this.added([implications.all[at] ^ 1, implications.all[at + 1]]);
    for (let at = 0; at < clauses.length; at += clauses.all[at] + 1) this.added([...listAt(clauses.all, at)]);
  }

  added(clause: readonly Literal[]): void {
    const literals = [...new Set(clause)];
    const stored = { literals, falseCount: literals.filter((literal) => this.#isTrue[literal ^ 1]).length };
    for (const literal of literals) this.#clausesWith[literal].push(stored);
    if (stored.falseCount >= literals.length - 1) this.#force(literals);
    this.#propagate();
  }

  learned(clause: readonly Literal[]): void {
    if (!this.#follows(clause)) throw new Error(`the learned clause [${clause}] does not follow`);
    this.counts.learned++;
    this.added(clause);
  }

  refuted(assumption: Literal): void {
    if (!this.#follows([assumption ^ 1])) throw new Error(`the refutation of ${assumption} does not follow`);
    this.counts.refuted++;
  }

  #follows(clause: readonly Literal[]): boolean {
    if (this.#hasConflict) return true;
    const size = this.#trail.length;
    for (const literal of clause) this.#set(literal ^ 1);
    this.#propagate();
    const hasConflict = this.#hasConflict;
    this.#undoTo(size);
    return hasConflict;
  }

  #set(literal: Literal): void {
    if (this.#isTrue[literal ^ 1]) this.#hasConflict = true;
    else if (!this.#isTrue[literal]) {
      this.#isTrue[literal] = 1;
      this.#trail.push(literal);
    }
  }

  /** At most one of these literals is not false. */
  #force(literals: readonly Literal[]): void {
    const last = literals.find((literal) => !this.#isTrue[literal ^ 1]);
    if (last === undefined) this.#hasConflict = true;
    else this.#set(last);
  }

  #propagate(): void {
    while (!this.#hasConflict && this.#countedSize < this.#trail.length) {
      const literal = this.#trail[this.#countedSize++];
      for (const clause of this.#clausesWith[literal ^ 1])
        if (++clause.falseCount >= clause.literals.length - 1) this.#force(clause.literals);
      for (const group of this.#groupsExcludedBy[literal])
        for (const other of group) if (other !== literal) this.#set(other ^ 1);
    }
  }

  #undoTo(size: number): void {
    for (const literal of this.#trail.slice(size, this.#countedSize))
      for (const clause of this.#clausesWith[literal ^ 1]) clause.falseCount--;
    for (const literal of this.#trail.splice(size)) this.#isTrue[literal] = 0;
    this.#countedSize = size;
    this.#hasConflict = false;
  }
}

/** Verifies the proofs of all formulas that `search` solves in this thread. Throws at the first wrong step. */
export function withCheckedProofs<Result>(
  search: () => Result,
): ProofCounts & { result: Result; formulas: number } {
  const counts = { learned: 0, refuted: 0, formulas: 0 };
  const checkerOf = (cnf: Cnf): ProofChecker => {
    counts.formulas++;
    return new ProofChecker(cnf, counts);
  };
  const result = proofListeners.during(checkerOf, search);
  return { ...counts, result };
}

/** Lemma 12: the solver's answers are right, and an independent checker accepts its proofs. */
import { describe, expect, test, vi } from "vitest";
import { ClauseStore } from "../../../../src/reduce/paths/sat/clause-store.ts";
import { type Cnf, not } from "../../../../src/reduce/paths/sat/cnf.ts";
import { SatSolver } from "../../../../src/reduce/paths/sat/solver.ts";
import { MORE, TIMEOUT_MS } from "../../../support/random-runs.ts";
import { Dice } from "../../../support/written/dice.ts";
import { cnfOf, pigeonholes, plantedClauses, randomLiterals } from "./formulas.ts";
import { ProofChecker } from "./proof-checker.ts";
import { compareWithTruthTable } from "./truth-table.ts";

function checkedSolver(cnf: Cnf): { solver: SatSolver; proof: ProofChecker } {
  const proof = new ProofChecker(cnf);
  return { solver: new SatSolver(cnf, { onWork: () => {}, proof }), proof };
}

describe("the solver", () => {
  test("agrees with truth tables, with exclusions, assumptions and later clauses", {
    timeout: TIMEOUT_MS,
  }, () => {
    const answers = Array.from({ length: MORE || 150 }, (_, seed) => compareWithTruthTable(seed + 1)).flat();
    expect(answers.filter((hasModel) => hasModel).length).toBeGreaterThan(answers.length / 4);
    expect(answers.filter((hasModel) => !hasModel).length).toBeGreaterThan(answers.length / 4);
  });

  test("refutes the pigeonhole formula although it deletes clauses, and then finds a model without the assumption", () => {
    const { cnf, isCrowded } = pigeonholes(7);
    const { solver, proof } = checkedSolver(cnf);
    const deletion = vi.spyOn(ClauseStore.prototype, "deleteUnused");
    try {
      expect(solver.solve(isCrowded)).toBe(false);
      expect(deletion).toHaveBeenCalled();
    } finally {
      deletion.mockRestore();
    }
    expect(proof.counts.refuted).toBe(1);
    expect(solver.solve(not(isCrowded))).toBe(true);
    expect(cnf.isSatisfiedBy((literal) => solver.isTrue(literal))).toBe(true);
  });

  test.for([1, 2, 3])("finds a model of the hard formula %i, which has a planted one", (seed) => {
    const clauses = plantedClauses(new Dice(seed), 150, 690);
    const { solver } = checkedSolver(cnfOf(150, clauses));
    expect(solver.solve(0)).toBe(true);
    expect(clauses.filter((clause) => !clause.some((literal) => solver.isTrue(literal)))).toEqual([]);
  });

  test("gives a model or a proof for random formulas near the threshold of satisfiability", () => {
    const answers = Array.from({ length: 12 }, (_, seed) => {
      const dice = new Dice(seed + 1);
      const clauses = Array.from({ length: 425 }, () => randomLiterals(dice, 100, 3));
      const { solver, proof } = checkedSolver(cnfOf(100, clauses));
      const hasModel = solver.solve(0);
      if (hasModel) expect(clauses.every((clause) => clause.some((one) => solver.isTrue(one)))).toBe(true);
      else expect(proof.counts.refuted).toBe(1);
      return hasModel;
    });
    expect(new Set(answers)).toEqual(new Set([true, false]));
  });

  test("stops when onWork throws, on a formula that it could not refute in years", () => {
    const { cnf, isCrowded } = pigeonholes(30);
    const amounts: number[] = [];
    const onWork = (amount: number): void => {
      if (amounts.push(amount) === 5000) throw new Error("interrupted");
    };
    expect(() => new SatSolver(cnf, { onWork }).solve(isCrowded)).toThrow("interrupted");
    expect(Math.max(...amounts)).toBeLessThanOrEqual(cnf.variableCount + 1);
  });
});

describe("the proof checker", () => {
  const [a, b, c] = [0, 2, 4];
  const formula = () =>
    cnfOf(3, [
      [not(a), b, c],
      [not(a), b, not(c)],
      [not(a), not(b), c],
      [not(a), not(b), not(c)],
    ]);

  test("accepts a refutation only after the clause that it needs", () => {
    const checker = new ProofChecker(formula());
    expect(() => checker.refuted(a)).toThrow("the refutation of 0 does not follow");
    checker.learned([not(a), b]);
    checker.refuted(a);
    expect(checker.counts).toEqual({ learned: 1, refuted: 1 });
  });

  test("rejects a clause that lacks a literal, and the refutation of an assumption that has a model", () => {
    const checker = new ProofChecker(formula());
    expect(() => checker.learned([b])).toThrow("the learned clause [2] does not follow");
    checker.learned([not(a), b]);
    expect(() => checker.refuted(not(a))).toThrow("does not follow");
  });

  test("uses exclusions and later clauses, but lets no literal exclude itself", () => {
    const cnf = cnfOf(3, []);
    cnf.addAtMostOne([a, b]);
    const checker = new ProofChecker(cnf);
    expect(() => checker.refuted(a)).toThrow("does not follow");
    checker.added([not(a), b]);
    checker.refuted(a);
    expect(() => checker.refuted(b)).toThrow("does not follow");
  });

  test("rejects the solver's proof for a formula that has one exclusion more", () => {
    const { cnf, isCrowded } = pigeonholes(4);
    const weaker = pigeonholes(4).cnf;
    // The last hole may now hold all five pigeons.
    weaker.exclusions.length -= 2 * 5;
    const solver = new SatSolver(cnf, { onWork: () => {}, proof: new ProofChecker(weaker) });
    expect(() => solver.solve(isCrowded)).toThrow("does not follow");
  });
});

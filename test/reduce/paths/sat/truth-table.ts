/** Compares the solver with a table of all assignments, on one random formula that grows until it has no model. */
import { ok } from "node:assert/strict";
import type { Literal } from "../../../../src/reduce/paths/sat/cnf.ts";
import { SatSolver } from "../../../../src/reduce/paths/sat/solver.ts";
import { Dice } from "../../../support/written/dice.ts";
import { cnfOf, randomLiterals } from "./formulas.ts";
import { ProofChecker } from "./proof-checker.ts";

/** A row has one bit for each variable. */
function isTrueIn(row: number, literal: Literal): boolean {
  return ((row >> (literal >> 1)) & 1) !== (literal & 1);
}

/** Returns the solver's answers. Throws if one of them is wrong, or has a wrong model or proof. */
export function compareWithTruthTable(seed: number): boolean[] {
  const dice = new Dice(seed);
  const count = 9 + dice.below(4);
  const literals = (size: number): Literal[] => randomLiterals(dice, count, size);
  const clauses = Array.from({ length: 2 * count }, () => literals(dice.one([2, 3, 3, 3, 4, 4, 5])));
  if (dice.chance(1, 4)) clauses.push(literals(1));
  const [group, excluding, excluded] = [literals(4), literals(2), literals(3)];
  const cnf = cnfOf(count, clauses);
  cnf.addAtMostOne(group);
  // A formula of the search has each exclusion in both directions, and unit propagation relies on that.
  cnf.addExclusions(excluding, excluded);
  cnf.addExclusions(excluded, excluding);
  const isModel = (isTrue: (literal: Literal) => boolean): boolean =>
    clauses.every((clause) => clause.some(isTrue)) &&
    group.filter(isTrue).length <= 1 &&
    excluding.filter(isTrue).every((one) => excluded.filter(isTrue).every((other) => other === one));
  let rows = Array.from({ length: 2 ** count }, (_, row) => row).filter((row) =>
    isModel((literal) => isTrueIn(row, literal)),
  );
  const solver = new SatSolver(cnf, { onWork: () => {}, proof: new ProofChecker(cnf) });
  const answers: boolean[] = [];
  for (;;) {
    const assumption = dice.below(2 * count);
    const hasModel = solver.solve(assumption);
    answers.push(hasModel);
    ok(hasModel === rows.some((row) => isTrueIn(row, assumption)), `seed ${seed}: the answer is wrong`);
    if (hasModel)
      ok(
        solver.isTrue(assumption) && isModel((literal) => solver.isTrue(literal)),
        `seed ${seed}: the model is wrong`,
      );
    if (rows.length === 0) return answers;
    const row = dice.one(rows);
    ok(
      solver.agreesWith((literal) => isTrueIn(row, literal)),
      `seed ${seed}: a learned clause excludes a model`,
    );
    if (dice.chance(1, 5)) solver.forgetPhases();
    // A later clause may repeat a variable.
    const clause = [...literals(1 + dice.below(3)), ...literals(1)];
    clauses.push(clause);
    solver.addClause(clause);
    rows = rows.filter((one) => clause.some((literal) => isTrueIn(one, literal)));
  }
}

/** Formulas for the tests of the solver. */
import { Cnf, type Literal, not } from "../../../../src/reduce/paths/sat/cnf.ts";
import type { Dice } from "../../../support/written/dice.ts";

export function cnfOf(variableCount: number, clauses: readonly (readonly Literal[])[]): Cnf {
  const cnf = new Cnf();
  for (let variable = 0; variable < variableCount; variable++) cnf.addVariable();
  for (const [first, ...rest] of clauses) cnf.addClause(first, rest);
  return cnf;
}

/** Returns literals of different variables. */
export function randomLiterals(dice: Dice, variableCount: number, size: number): Literal[] {
  const variables = new Set<number>();
  while (variables.size < size) variables.add(dice.below(variableCount));
  return [...variables].map((variable) => 2 * variable + dice.below(2));
}

/**
 * Each pigeon needs a hole of its own, but the last pigeon only if `isCrowded` is true. There is one hole too few, and every
 * refutation by resolution is long. Source: Haken, "The intractability of resolution", TCS 39, 1985.
 */
export function pigeonholes(holeCount: number): { cnf: Cnf; isCrowded: Literal } {
  const cnf = new Cnf();
  const isCrowded = cnf.addVariable();
  const pigeons = Array.from({ length: holeCount + 1 }, () =>
    Array.from({ length: holeCount }, () => cnf.addVariable()),
  );
  for (const [first, ...rest] of pigeons.slice(1)) cnf.addClause(first, rest);
  cnf.addClause(not(isCrowded), pigeons[0]);
  for (let hole = 0; hole < holeCount; hole++) cnf.addAtMostOne(pigeons.map((holes) => holes[hole]));
  return { cnf, isCrowded };
}

/** Returns clauses of three literals that a hidden assignment satisfies. So does its complement, which leaves no hint. */
export function plantedClauses(dice: Dice, variableCount: number, clauseCount: number): Literal[][] {
  const signs = Array.from({ length: variableCount }, () => dice.below(2));
  const clauses: Literal[][] = [];
  while (clauses.length < clauseCount) {
    const clause = randomLiterals(dice, variableCount, 3);
    const trueCount = clause.filter((literal) => signs[literal >> 1] === (literal & 1)).length;
    if (trueCount === 1 || trueCount === 2) clauses.push(clause);
  }
  return clauses;
}

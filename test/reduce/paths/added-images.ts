/** Records the images of learned clauses that the solvers add, and tests them on models that were found without symmetry. */
import { vi } from "vitest";
import { isSupported } from "../../../src/reduce/paths/formula/circuit.ts";
import { CaseFormula } from "../../../src/reduce/paths/formula/formula.ts";
import { Models, proofListeners } from "../../../src/reduce/paths/formula/models.ts";
import type { Cnf, Literal } from "../../../src/reduce/paths/sat/cnf.ts";
import { type ProofListener, SatSolver } from "../../../src/reduce/paths/sat/solver.ts";
import { WorkMeter } from "../../../src/reduce/paths/work.ts";
import type { Dice } from "../../support/written/dice.ts";

type Clause = readonly Literal[];

export interface AddedImages {
  readonly formula: CaseFormula;
  readonly images: readonly Clause[];
}

/** Returns each formula whose solver has added images during `search`. */
export function imagesAddedIn(search: () => void): AddedImages[] {
  const added = new Map<Cnf, Clause[]>();
  const listenerOf = (cnf: Cnf): ProofListener => {
    const clauses: Clause[] = [];
    added.set(cnf, clauses);
    return { added: (clause) => void clauses.push(clause), learned: () => {}, refuted: () => {} };
  };
  using close = vi.spyOn(CaseFormula.prototype, "close");
  using addClause = vi.spyOn(SatSolver.prototype, "addClause");
  proofListeners.during(listenerOf, search);
  // The listener gets the images, and also the clauses of the solver's caller.
  const given = new Set(addClause.mock.calls.map(([clause]) => clause));
  return (close.mock.contexts as CaseFormula[])
    .map((formula) => ({
      formula,
      images: added.get(formula.circuit.cnf)!.filter((clause) => !given.has(clause)),
    }))
    .filter(({ images }) => images.length > 0);
}

/** Asks a new solver without symmetry for random gates of the images. Returns the supports of the models that it finds. */
export function modelsWithoutSymmetry(
  { formula, images }: AddedImages,
  dice: Dice,
  queryCount: number,
): Int32Array[] {
  const models = new Models(formula, () => [], new WorkMeter(Number.POSITIVE_INFINITY, () => false));
  const gates = [...new Set(images.flat().map(gateOf))];
  const answers = Array.from({ length: queryCount }, () => models.find(dice.one(gates)));
  return answers.filter((paths) => paths !== null).map(({ support }) => support);
}

/** Lemma 17 is about the least set of gates that follows from a model's choices, and not about the solver's own values. */
export function holdsIn(support: Int32Array, clause: Clause): boolean {
  return clause.some((literal) => isSupported(support, literal) === (literal === gateOf(literal)));
}

function gateOf(literal: Literal): Literal {
  return literal & ~1;
}

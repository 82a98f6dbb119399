/** Asks the solver for models of a formula, and rejects those that are no walks or that support themselves in a circle. */
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { Scoped } from "../../../spec/scoped.ts";
import type { Vertex } from "../graph/graph.ts";
import type { Field } from "../local/fields.ts";
import { type Cnf, type Literal, not } from "../sat/cnf.ts";
import { type ProofListener, SatSolver } from "../sat/solver.ts";
import { gateImages } from "../symmetry/gate-images.ts";
import type { WorkMeter } from "../work.ts";
import { FALSE, isSupported } from "./circuit.ts";
import type { CaseFormula } from "./formula.ts";
import { loopFormulas } from "./loop-formulas.ts";
import { OnePath } from "./one-path.ts";

/** Set by the tests that verify the solver's refutations. It is called for each formula. */
export const proofListeners = new Scoped<((cnf: Cnf) => ProofListener) | null>(null);

/** These conflicts take about as long as finding the images of all gates for five nodes. Tests lower the number. */
export const conflictsWithoutSymmetry = new Scoped(1500);

/** One path for each node. It is only a suspicion: its steps may have no order, or need abstract values that never meet. */
export interface Paths {
  /** By node: the visited vertices, in the order of their components. */
  readonly vertices: readonly (readonly Vertex[])[];
  /** The choices that the model makes. */
  readonly choices: readonly Literal[];
  /** See `Circuit.support`. */
  readonly support: Int32Array;
}

export class Models {
  readonly formula: CaseFormula;
  readonly onePath: OnePath;
  readonly #work: WorkMeter;
  readonly #solver: SatSolver;
  /** The gates of all moves and last vertices. */
  readonly #choices: readonly Literal[];

  /** The caller must add no further gate to the formula. `stabilizers` returns renamings that fix each budgeted step of the case. */
  constructor(formula: CaseFormula, stabilizers: () => readonly Renaming[], work: WorkMeter) {
    const { cnf } = formula.circuit;
    this.formula = formula;
    this.onePath = new OnePath(formula);
    formula.close();
    this.#work = work;
    this.#choices = [...formula.isLast.filter((gate) => gate !== FALSE), ...formula.taken];
    this.#solver = new SatSolver(cnf, {
      onWork: (amount) => work.add(amount),
      symmetry: {
        afterConflicts: conflictsWithoutSymmetry.value,
        find: () => stabilizers().flatMap((renaming) => this.#imagesUnder(renaming) ?? []),
      },
      proof: proofListeners.value?.(cnf),
    });
  }

  #imagesUnder({ to }: Renaming): Int32Array | null {
    const { circuit, graph } = this.formula;
    this.#work.add(circuit.inputs.length);
    graph.abstraction.layout.engine.parts.resizeIfNeeded();
    return gateImages(this.formula, graph.abstraction.renamings.of(to).forth);
  }

  /** Returns paths on which a gate is true; null proves that no behaviour of the case makes it true. */
  find(goal: Literal): Paths | null {
    const solver = this.#solver;
    const { circuit } = this.formula;
    const isTrue = (gate: Literal): boolean => solver.isTrue(gate);
    while (solver.solve(goal)) {
      const againstWalk = this.onePath.clauseAgainst(isTrue);
      if (againstWalk !== null) {
        solver.addClause(againstWalk);
        continue;
      }
      this.#work.add(circuit.inputs.length / 4);
      const support = circuit.supportOfChoices(isTrue);
      const choices = this.#choices.filter(isTrue);
      const unsupported = [goal, ...choices].find((gate) => !isSupported(support, gate));
      if (unsupported === undefined) return { vertices: this.#visited(), choices, support };
      this.#work.add(circuit.inputs.length / 2);
      for (const clause of loopFormulas(circuit, solver, support, unsupported)) solver.addClause(clause);
    }
    return null;
  }

  #visited(): Vertex[][] {
    const { graph, visited } = this.formula;
    const { componentOf } = this.onePath;
    return graph.nodes.map(({ vertices }) =>
      vertices
        .filter(({ id }) => this.#solver.isTrue(visited[id]))
        .sort((a, b) => componentOf[a.id] - componentOf[b.id]),
    );
  }

  /**
   * Lemma 9: demands that the next model of a query differs from these paths. A behaviour that breaks the clause visits
   * only their vertices. So the clause keeps the proof valid only if follow.ts has found no such behaviour.
   * `query` must be a gate that no other gate uses.
   */
  exclude(query: Literal, { choices, support }: Paths): void {
    const { visited } = this.formula;
    const detours = this.onePath.inCycles
      .map(({ id }) => visited[id])
      .filter((gate) => !isSupported(support, gate));
    this.#solver.addClause([not(query), ...choices.map(not), ...detours]);
    this.#solver.forgetPhases();
  }

  /** Returns the abstract fields on whose values the paths rely. */
  abstractFieldsUnder(goal: Literal, { choices, support }: Paths): Field[] {
    const { circuit, facts, graph } = this.formula;
    const used = new Set([goal, ...choices]);
    for (const gate of used)
      for (const input of circuit.isOr(gate) ? [support[gate >> 1]] : circuit.inputsOf(gate)) used.add(input);
    const { abstractColumns } = graph.abstraction.layout;
    const read = [...used].flatMap((gate) => facts.get(gate) ?? []);
    return [
      ...new Set(read.map(({ vertex, abstractIndex }) => abstractColumns[vertex.node][abstractIndex].field!)),
    ];
  }

  /** Whether the gates with this support satisfy every clause, also the added and the learned ones. */
  isModel(support: Int32Array): boolean {
    const isTrue = (literal: Literal): boolean => isSupported(support, literal) === ((literal & 1) === 0);
    return this.formula.circuit.cnf.isSatisfiedBy(isTrue) && this.#solver.agreesWith(isTrue);
  }
}

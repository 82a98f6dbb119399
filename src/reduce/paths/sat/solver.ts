/**
 * Lemma 12: a SAT solver that learns clauses from conflicts. It takes one assumption, and further clauses between its calls.
 * Its choices depend only on its input, so every thread finds the same models.
 * Source: Eén, Sörensson, "An extensible SAT-solver", SAT 2003.
 */
import { CLAUSE, ClauseStore } from "./clause-store.ts";
import { type Cnf, type Literal, not } from "./cnf.ts";
import { ConflictAnalysis } from "./conflict-analysis.ts";
import { SymmetricClauses, type VariableImages } from "./symmetric-clauses.ts";
import { NO_REASON, Trail } from "./trail.ts";
import { VariableOrder } from "./variable-order.ts";

/** The solver restarts after this many conflicts, if their glue has recently been this much above its average. */
const RESTART = { conflictsMin: 50, glueFactor: 1.1, recent: 32, average: 4096 };

/** The first deletion of learned clauses comes after this many conflicts. The intervals then grow slowly. */
const DELETION_CONFLICTS = 2000;

/** The solver returns to level 0 for images of its clauses when there are this many. */
const IMAGES_MIN = 200;

/**
 * Gets the steps of a proof, so that a test can verify it. Each learned clause follows by unit propagation. An image counts as
 * added.
 */
export interface ProofListener {
  added(clause: readonly Literal[]): void;
  learned(clause: readonly Literal[]): void;
  /** No model makes the assumption true. */
  refuted(assumption: Literal): void;
}

/** The symmetries of a formula take time to find, so the solver asks for them only after some conflicts. */
export interface LateSymmetry {
  readonly afterConflicts: number;
  readonly find: () => readonly VariableImages[];
}

export interface SolverHooks {
  /** Called often, with the number of values that were set since the last call. It may throw to end the solver's use. */
  readonly onWork: (amount: number) => void;
  readonly symmetry?: LateSymmetry;
  readonly proof?: ProofListener | undefined;
}

export class SatSolver {
  readonly #hooks: SolverHooks;
  readonly #store: ClauseStore;
  readonly #trail: Trail;
  readonly #order: VariableOrder;
  readonly #analysis: ConflictAnalysis;
  /** By variable: 0 if it was last true, and 1 if it was last false or has had no value. */
  readonly #phases: Uint8Array;
  #symmetric = new SymmetricClauses([]);
  #hasNoModel = false;
  #conflictCount = 0;
  #restartedAt = 0;
  #nextDeletion = DELETION_CONFLICTS;
  #recentGlue = 0;
  #averageGlue = 0;

  /** The caller must not change `cnf` afterwards. */
  constructor(cnf: Cnf, hooks: SolverHooks) {
    this.#hooks = hooks;
    this.#store = new ClauseStore(cnf.variableCount);
    this.#trail = new Trail(cnf, this.#store);
    this.#order = new VariableOrder(cnf.variableCount);
    this.#analysis = new ConflictAnalysis(this.#trail, this.#store, this.#order);
    this.#phases = new Uint8Array(cnf.variableCount).fill(1);
    const { all, length } = cnf.clauses;
    for (let at = 0; at < length; at += all[at] + 1)
      if (all[at] === 1) this.#addUnit(all[at + 1]);
      else this.#store.add(all, at + 1, all[at], 0);
  }

  /** The value in the model that `solve` has found. It is valid until the next change of the solver. */
  isTrue(literal: Literal): boolean {
    return this.#trail.values[literal] > 0;
  }

  /** Whether the solver knows that a literal is false in every model. */
  isNever(literal: Literal): boolean {
    return this.#trail.values[literal] < 0 && this.#trail.levels[literal >> 1] === 0;
  }

  addClause(literals: readonly Literal[]): void {
    this.#add(literals, 0);
  }

  #add(literals: readonly Literal[], glue: number): void {
    this.#hooks.proof?.added(literals);
    this.#backtrack(0);
    const distinct = new Set(literals);
    if (literals.some((literal) => this.isTrue(literal) || distinct.has(not(literal)))) return;
    const open = [...distinct].filter((literal) => !this.isNever(literal));
    if (open.length === 0) this.#hasNoModel = true;
    else if (open.length === 1) this.#addUnit(open[0]);
    else this.#addLong(open, glue);
  }

  #addLong(literals: readonly Literal[], glue: number): number {
    const clause = this.#store.add(literals, 0, literals.length, glue);
    this.#store.arena.all[clause + CLAUSE.usedAt] = this.#conflictCount;
    return clause;
  }

  /** Lets the next model have few true variables, instead of resembling the last one. */
  forgetPhases(): void {
    this.#backtrack(0);
    this.#phases.fill(1);
  }

  /** Whether some model makes `assumption` true. */
  solve(assumption: Literal): boolean {
    const hasModel = this.#search(assumption);
    if (!hasModel) this.#hooks.proof?.refuted(assumption);
    return hasModel;
  }

  /** Whether an assignment agrees with all that the solver was given later, or has learned. */
  agreesWith(isTrue: (literal: Literal) => boolean): boolean {
    const { literals, size, decisions } = this.#trail;
    const facts = literals.subarray(0, decisions[0] ?? size);
    return !this.#hasNoModel && facts.every(isTrue) && this.#store.isSatisfiedBy(isTrue);
  }

  #search(assumption: Literal): boolean {
    const trail = this.#trail;
    this.#backtrack(0);
    while (!this.#hasNoModel) {
      const sizeBefore = trail.size;
      const conflict = trail.propagate();
      this.#hooks.onWork(trail.size - sizeBefore + 1);
      if (conflict !== NO_REASON) {
        this.#learnFrom(conflict);
        continue;
      }
      if (this.#symmetric.pending.length >= IMAGES_MIN) {
        this.#addImages();
        continue;
      }
      this.#restartIfDue();
      // The assumption is the first decision, so it can be false only at level 0.
      if (trail.values[assumption] < 0) return false;
      const decision = trail.values[assumption] === 0 ? assumption : this.#nextDecision();
      if (decision < 0) return true;
      trail.decide(decision);
    }
    return false;
  }

  #nextDecision(): Literal {
    const variable = this.#order.next(this.#trail.values);
    return variable < 0 ? -1 : 2 * variable + this.#phases[variable];
  }

  #addUnit(literal: Literal): void {
    if (this.isNever(literal)) this.#hasNoModel = true;
    else if (!this.isTrue(literal)) this.#trail.set(literal, NO_REASON);
  }

  #learnFrom(conflict: number): void {
    const trail = this.#trail;
    if (trail.decisions.length === 0) {
      this.#hasNoModel = true;
      return;
    }
    const { literals, glue } = this.#analysis.learnFrom(conflict);
    this.#hooks.proof?.learned(literals);
    const { symmetry } = this.#hooks;
    if (++this.#conflictCount === symmetry?.afterConflicts)
      this.#symmetric = new SymmetricClauses(symmetry.find());
    this.#symmetric.addImagesOf({ literals, glue });
    this.#order.decay();
    this.#recentGlue += (glue - this.#recentGlue) / RESTART.recent;
    this.#averageGlue += (glue - this.#averageGlue) / Math.min(RESTART.average, this.#conflictCount);
    this.#backtrack(literals.length === 1 ? 0 : trail.levels[literals[1] >> 1]);
    if (literals.length === 1) return trail.set(literals[0], NO_REASON);
    trail.set(literals[0], this.#addLong(literals, glue));
  }

  /** The new clauses may set literals, so the caller must propagate before it decides. */
  #addImages(): void {
    for (const { literals, glue } of this.#symmetric.pending.splice(0)) this.#add(literals, glue);
  }

  #restartIfDue(): void {
    const conflicts = this.#conflictCount;
    const isStuck = this.#recentGlue > RESTART.glueFactor * this.#averageGlue;
    if (isStuck && conflicts - this.#restartedAt >= RESTART.conflictsMin) {
      this.#restartedAt = conflicts;
      this.#backtrack(1);
    }
    if (conflicts < this.#nextDeletion) return;
    this.#backtrack(0);
    this.#store.deleteUnused();
    this.#nextDeletion = conflicts + DELETION_CONFLICTS + 10 * Math.sqrt(conflicts);
  }

  #backtrack(level: number): void {
    const trail = this.#trail;
    if (trail.decisions.length <= level) return;
    const { values, literals } = trail;
    for (let at = trail.size - 1, end = trail.decisions[level]; at >= end; at--) {
      const literal = literals[at];
      values[literal] = values[literal ^ 1] = 0;
      this.#phases[literal >> 1] = literal & 1;
      this.#order.release(literal >> 1);
    }
    trail.cutTo(level);
  }
}

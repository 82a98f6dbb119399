/**
 * The one condition for symmetry in the search by paths. An evaluation is *equivariant* if, under every renaming, the renamed
 * instance gives the renamed result in the renamed state, and reads only renamed columns. The audit demands less: only all
 * instances together must be symmetric.
 *
 * No tree of this search gets a leaf that is not equivariant, and instances.ts tests the same for the instances themselves.
 * So an evaluation may serve its renamings (renamed.ts), a case may stand for its renamings (cases.ts), and one instance of a
 * property may stand for others (formula/query-gates.ts). The images of learned clauses (gate-images.ts) need it too.
 * None of these uses tests it again. If the condition fails,
 * the plan starts the search again without symmetry.
 *
 * Some worker repeats every evaluation under all renamings, with or without the audit. None is exempt, because a spec has too
 * many ways to learn an order unnoticed: a side effect, a hash code, a lazy sequence, or a loop that stops early.
 */

import type { ScalarsetMembers } from "../../../engine/symmetry/permutation.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { arrangementCount, arrangements, classesOf } from "../../../sanitizer/audit/renamings/alike-ids.ts";
import type { Column } from "../local/layout.ts";
import type { LocalEvaluation, ValueAt } from "../local/tree.ts";
import { NotEquivariant } from "../obstacles.ts";
import { type ColumnRenamings, type RenamedColumns, renamedValueAt } from "./renamed.ts";

/** The test tries at most this many renamings of one evaluation. These are all that seven ids have. */
const RENAMINGS_MAX = 5040;

/** An instance of an action with its message, an instance of a property, or the events that a step adds to a history. */
export interface RenamableCall<Leaf> {
  readonly name: string;
  /** Differs for any two calls, and is the same in all workers. If it is null, each worker tests the call itself. */
  readonly identity: string | null;
  /** Whether the renaming leaves the arguments of the call as they are. */
  isFixedBy(renaming: Renaming): boolean;
  /** Evaluates the renamed call, without the audit. */
  evaluateRenamed(renaming: Renaming, valueAt: ValueAt): LocalEvaluation<Leaf>;
  /** Describes the renamed result. Two results with the same description give the same steps or answers. */
  describe(evaluation: LocalEvaluation<Leaf>, renamed: RenamedColumns): string;
}

/** Returns the evaluation with the reads of all its renamings. Throws NotEquivariant if it breaks the condition. */
export function equivariant<Leaf>(
  renamings: ColumnRenamings,
  call: RenamableCall<Leaf>,
  evaluation: LocalEvaluation<Leaf>,
  valueAt: ValueAt,
): LocalEvaluation<Leaf> {
  if (renamings.names.order <= 1) return evaluation;
  if (call.identity === null) return new RenamingTest(renamings, call, evaluation, valueAt).run();
  const reads = [...new Set(evaluation.reads)];
  const key = renamings.passed.keyOf(call.identity, reads, valueAt);
  if (renamings.passed.has(key)) return { reads, leaf: evaluation.leaf };
  const tested = new RenamingTest(renamings, call, evaluation, valueAt).run();
  if (tested.reads.length === reads.length) renamings.passed.add(key);
  return tested;
}

class RenamingTest<Leaf> {
  readonly #renamings: ColumnRenamings;
  readonly #names: ScalarsetMembers;
  readonly #call: RenamableCall<Leaf>;
  readonly #evaluation: LocalEvaluation<Leaf>;
  readonly #valueAt: ValueAt;
  readonly #result: string;
  /** The reads of all renamings so far, in the names of the evaluation. */
  readonly #reads: Set<Column>;

  constructor(
    renamings: ColumnRenamings,
    call: RenamableCall<Leaf>,
    evaluation: LocalEvaluation<Leaf>,
    valueAt: ValueAt,
  ) {
    this.#renamings = renamings;
    this.#names = renamings.names;
    this.#call = call;
    this.#evaluation = evaluation;
    this.#valueAt = valueAt;
    this.#result = call.describe(evaluation, renamings.of(this.#names.positionOf).forth);
    this.#reads = new Set(evaluation.reads);
  }

  run(): LocalEvaluation<Leaf> {
    // A further read may distinguish ids that seemed alike, so the test is repeated until there is none.
    for (let readCount = -1; readCount < this.#reads.size;) {
      readCount = this.#reads.size;
      for (const to of this.#neededRenamings()) this.#expectSameResult(to);
    }
    return { reads: [...this.#reads], leaf: this.#evaluation.leaf };
  }

  /** Renamings that differ only in the order of alike ids repeat the same call; alike-ids.ts has the proof. */
  #neededRenamings(): Int32Array[] {
    const classes = classesOf(this.#names, (a, b) => this.#areAlike(a, b));
    if (arrangementCount(this.#names, classes) > RENAMINGS_MAX)
      throw new NotEquivariant(this.#call.name, "has too many renamings to test");
    return arrangements(this.#names, classes).slice(1);
  }

  #areAlike(a: number, b: number): boolean {
    const { forth: swap } = this.#renamings.of(this.#names.swap(a, b).to);
    const keepsValue = (column: Column): boolean =>
      this.#reads.has(swap.column(column)) &&
      this.#valueAt(swap.column(column)) === swap.value(column, this.#valueAt(column));
    return (
      this.#call.isFixedBy(swap.renaming) &&
      [...this.#reads].every(keepsValue) &&
      this.#call.describe(this.#evaluation, swap) === this.#result
    );
  }

  #expectSameResult(to: Int32Array): void {
    const pair = this.#renamings.of(to);
    const renamed = this.#call.evaluateRenamed(pair.forth.renaming, renamedValueAt(pair, this.#valueAt));
    if (this.#call.describe(renamed, pair.back) !== this.#result) throw new NotEquivariant(this.#call.name);
    for (const column of renamed.reads) this.#reads.add(pair.back.column(column));
  }
}

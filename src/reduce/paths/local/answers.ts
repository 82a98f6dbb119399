/** Memoizes the answers of properties, premises and constraints. They may read only concrete columns and budgets. */

import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { DecomposedModel } from "../subject.ts";
import { equivariant, type RenamableCall } from "../symmetry/equivariance.ts";
import { type ColumnRenamings, sharedEvaluation } from "../symmetry/renamed.ts";
import type { Auditing } from "./evaluator.ts";
import { NeedsRefinement } from "./fields.ts";
import { BUDGETS, type RowLayout } from "./layout.ts";
import { columnsOfReads } from "./reads.ts";
import { type LocalEvaluation, type MemoizedFunction, TreeBranch, type ValueAt } from "./tree.ts";

export interface PredicateValue {
  readonly value: boolean | "error";
}

export class PredicateTrees {
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #renamings: ColumnRenamings;
  readonly #trees = new Map<CheckInstance, MemoizedFunction<PredicateValue>>();

  constructor(subject: DecomposedModel, layout: RowLayout, renamings: ColumnRenamings) {
    this.#subject = subject;
    this.#layout = layout;
    this.#renamings = renamings;
  }

  of(check: Check, instance: CheckInstance): MemoizedFunction<PredicateValue> {
    return this.#trees.getOrInsertComputed(instance, () => {
      const pair = this.#renamings.toFirstNames(Object.values(instance.bound));
      const evaluate = (valueAt: ValueAt): LocalEvaluation<PredicateValue> => {
        this.#subject.engine.parts.resizeIfNeeded();
        if (pair !== null)
          return sharedEvaluation(
            this.of(check, check.renamed.of(instance, pair.forth.renaming)!),
            pair,
            valueAt,
          );
        const first = this.#evaluate(check, instance, valueAt, "audited");
        return equivariant(this.#renamings, this.#callOf(check, instance), first, valueAt);
      };
      return { root: new TreeBranch<PredicateValue>(), evaluate };
    });
  }

  #callOf(check: Check, instance: CheckInstance): RenamableCall<PredicateValue> {
    return {
      name: check.name,
      identity: `check ${check.ordinal} ${instance.ordinal}`,
      isFixedBy: (renaming) => check.renamed.of(instance, renaming) === instance,
      evaluateRenamed: (renaming, valueAt) =>
        this.#evaluate(check, check.renamed.of(instance, renaming)!, valueAt, "unaudited"),
      describe: ({ leaf }) => String(leaf.value),
    };
  }

  #evaluate(
    check: Check,
    instance: CheckInstance,
    valueAt: ValueAt,
    auditing: Auditing,
  ): LocalEvaluation<PredicateValue> {
    const before = this.#stateOf(valueAt);
    const after =
      check.kind === "step" ? this.#stateOf((column) => valueAt(this.#layout.afterStep(column))) : before;
    const made = this.#subject.evaluator.ask(check, instance, { before, after }, auditing);
    const { answer } = made;
    const reads = columnsOfReads(this.#layout, made.reads, check.property?.location);
    for (const column of reads) {
      if (column.abstractIndex >= 0) throw new NeedsRefinement(column.field!, "concrete");
      if (column.node === BUDGETS) this.#subject.expectExactBudget(column.offset);
    }
    return { reads, leaf: { value: typeof answer === "boolean" ? answer : "error" } };
  }

  #stateOf(valueAt: ValueAt): Int32Array {
    const layout = this.#layout;
    const state = this.#subject.blankState.slice();
    for (const node of layout.nodes.all) layout.writeConcrete(state, node, valueAt);
    layout.writeAmounts(state, valueAt);
    return state;
  }
}

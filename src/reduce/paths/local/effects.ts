/**
 * Lemma 2: the outcomes of a step depend only on its message and on the columns that it has read. This file turns the
 * engine's evaluations into such effects, and refuses a step that involves two ids or spends more than 1.
 */
import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { EMPTY_LINK } from "../../../engine/parts/part-values.ts";
import type { ActionEvaluation, CompiledOutcome } from "../../../engine/transitions/action-evaluations.ts";
import { RuleError } from "../../../spec/errors.ts";
import { SENDING } from "../../../spec/state/state-variable.ts";
import { Unfit } from "../obstacles.ts";
import type { DecomposedModel } from "../subject.ts";
import { NO_BUDGET } from "./calls.ts";
import type { Auditing } from "./evaluator.ts";
import { NeedsRefinement } from "./fields.ts";
import { type KeyedEvaluation, KeyedReads } from "./keyed-reads.ts";
import { BUDGETS, type Column, type RowLayout } from "./layout.ts";
import type { LocalNode } from "./nodes.ts";
import { columnsOfReads } from "./reads.ts";
import type { LocalEvaluation, ValueAt } from "./tree.ts";

/** One outcome of an action. */
export interface LocalEffect {
  /** To the node's own columns, and to those of the cells. */
  readonly writes: ReadonlyMap<Column, number>;
  /** The engine's operations that send a message, and those that append to a history. */
  readonly operations: readonly number[];
  readonly budget: number;
  readonly wrote: boolean;
}

export interface Acted {
  readonly effects: readonly LocalEffect[];
  readonly threw: boolean;
  readonly boundsHit: number;
}

/** One evaluation of an action instance. `message` is the engine's id of its message, or -1. */
export class Acting {
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #instance: Instance;
  readonly #message: number;
  readonly #node: LocalNode;
  readonly #state: Int32Array;

  constructor(subject: DecomposedModel, layout: RowLayout, instance: Instance, message: number) {
    this.#subject = subject;
    this.#layout = layout;
    this.#instance = instance;
    this.#message = message;
    this.#node = subject.actors[instance.ordinal];
    this.#state = subject.blankState.slice();
  }

  evaluate(valueAt: ValueAt, auditing: Auditing): LocalEvaluation<Acted> {
    this.#writeState(valueAt);
    const made = this.#subject.evaluator.act(this.#instance, this.#message, this.#state, auditing);
    const all = this.#readable(columnsOfReads(this.#layout, made.reads, this.#instance.action.location));
    const keyed = this.#byKey(made, all);
    const reads = keyed?.reads ?? all;
    const effects = made.outcomes.map((outcome, at) =>
      this.#effectOf(outcome, keyed?.kept[at] ?? [], { reads, valueAt }),
    );
    const { error, boundsHit } = made;
    return { reads, leaf: { effects, threw: error !== null, boundsHit } };
  }

  #unfit(finding: string, remedy: string): Unfit {
    const { name, location } = this.#instance.action;
    return new Unfit(`${name} ${finding}`, remedy, location);
  }

  /** The audit may evaluate all instances of the action, so the message must be in flight. */
  #writeState(valueAt: ValueAt): void {
    const layout = this.#layout;
    const { operations } = layout.engine.parts;
    const { slot } = this.#instance;
    for (const node of [this.#node, layout.nodes.cells])
      layout.writeRow(this.#state, node, layout.columns[node.index].map(valueAt));
    layout.writeAmounts(this.#state, valueAt);
    if (slot >= 0)
      this.#state[slot] = operations.apply(operations.intern(slot, "send", this.#received), EMPTY_LINK);
  }

  get #received(): unknown {
    const { parts } = this.#layout.engine;
    return this.#message < 0 ? null : parts.message(parts.kindAt[this.#instance.slot], this.#message);
  }

  #readable(columns: Column[]): Column[] {
    for (const { node, offset } of columns)
      if (node === BUDGETS) this.#subject.expectExactBudget(offset);
      else this.#expectOwn(node);
    return columns;
  }

  #expectOwn(node: number): void {
    if (node !== this.#node.index && node !== this.#layout.nodes.cells.index)
      throw this.#unfit("involves more than one node", "Let the nodes exchange messages instead");
  }

  /** Returns null if the evaluation has read no keyed field. */
  #byKey(made: ActionEvaluation, reads: readonly Column[]): KeyedEvaluation | null {
    const keyedColumn = reads.find(({ key }) => key !== null);
    if (keyedColumn === undefined) return null;
    const { evaluator } = this.#subject;
    const keyed = evaluator.during(() => {
      try {
        return new KeyedReads(this.#layout, this.#state).evaluate(this.#instance, this.#received);
      } catch (error) {
        if (!(error instanceof RuleError)) throw error;
        dismissSpecError();
        return null;
      }
    });
    if (keyed?.kept.length === made.outcomes.length && keyed.threw === (made.error !== null)) return keyed;
    throw new NeedsRefinement(keyedColumn.field!, "abstract");
  }

  #effectOf({ steps, wrote }: CompiledOutcome, kept: readonly Column[], input: Input): LocalEffect {
    const layout = this.#layout;
    const writes = new Map<Column, number>();
    const operations: number[] = [];
    let budget = NO_BUDGET;
    for (let at = 0; at < steps.length; at += 2) {
      const [slot, code] = [steps[at], steps[at + 1]];
      const owner = layout.nodes.at(slot);
      if (owner?.role === "history") operations.push(code);
      else if (owner !== undefined) this.#write(slot, code, writes);
      else {
        // Lemma 1: the other operations on a link only remove messages.
        const { code: name, operand } = layout.engine.parts.operations.operationOf(code);
        if (SENDING.has(name)) operations.push(code);
        if (name !== "spend" || operand === 0) continue;
        if (operand !== 1 || budget !== NO_BUDGET)
          throw this.#unfit("spends more than 1 in one step", "Spend only one budget in a step");
        budget = layout.budgetAt(slot)!.offset;
      }
    }
    if (kept.length > 0) keep(kept, writes, input);
    return { writes, operations, budget, wrote };
  }

  /** Adds the columns that an assignment writes, with their new values. */
  #write(slot: number, code: number, writes: Map<Column, number>): void {
    const layout = this.#layout;
    const { parts } = layout.engine;
    this.#expectOwn(layout.nodes.at(slot)!.index);
    const assign = (columns: readonly Column[], values: readonly number[]): void => {
      for (let at = 0; at < columns.length; at++) writes.set(columns[at], values[at]);
    };
    const all = layout.storedAt(slot)!;
    if (code < 0) {
      for (const stored of all) assign(stored.columns, layout.valuesIn(-1 - code, stored));
      return;
    }
    const { code: name, operand } = parts.operations.operationOf(code);
    if (name !== "change") throw this.#unfit("applies an m.change", "Use s.update instead");
    // The variable's first values are not all records of one type, so it is one column. The action has read that column.
    if (all[0].field.name === null)
      return assign(all[0].columns, [parts.operations.apply(code, this.#state[slot])]);
    const pairs = parts.content(parts.kinds[parts.changesKind], operand);
    for (let at = 0; at < pairs.length; at += 2) {
      const stored = all[pairs[at] - 1];
      assign(stored.columns, layout.valuesOf(stored, pairs[at + 1]));
    }
  }
}

interface Input {
  readonly reads: readonly Column[];
  readonly valueAt: ValueAt;
}

/** Removes the keys that an outcome leaves alone from its writes. */
function keep(kept: readonly Column[], writes: Map<Column, number>, { reads, valueAt }: Input): void {
  for (const column of kept) {
    // The two evaluations disagree, so the proxy does not suit this spec.
    if (writes.get(column) !== valueAt(column)) throw new NeedsRefinement(column.field!, "abstract");
    writes.delete(column);
  }
  for (const { field } of writes.keys()) {
    const keptKeys = kept.filter((column) => column.field === field);
    // Columns for single keys do not pay if a step that changes one key reads all the others.
    if (keptKeys.length > 1 && keptKeys.every((column) => reads.includes(column)))
      throw new NeedsRefinement(field!, "abstract");
  }
}

/**
 * Lemmas 13 and 15: histories and cells are nodes too. A step that changes one of them sends it an *update*, which arrives
 * like any message. A real behaviour is the one in which each update arrives at once, and only once.
 */

import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { Unfit } from "../obstacles.ts";
import type { DecomposedModel } from "../subject.ts";
import { equivariant, type RenamableCall } from "../symmetry/equivariance.ts";
import type { ColumnRenamings } from "../symmetry/renamed.ts";
import { type LocalCallResult, type LocalMessage, UPDATE } from "./calls.ts";
import type { Auditing } from "./evaluator.ts";
import type { Column, RowLayout } from "./layout.ts";
import type { LocalNode } from "./nodes.ts";
import { type ColumnValues, type LocalOutcomes, NO_CHANGE } from "./outcomes.ts";
import { type Evaluate, type LocalEvaluation, TreeBranch } from "./tree.ts";

/** An update that still changes a history after this many repetitions makes its graph infinite, or nearly so. */
const REPEATS_MAX = 3;

export class Updates {
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #renamings: ColumnRenamings;
  readonly #outcomes: LocalOutcomes;
  readonly #messages: LocalMessage[];
  readonly #known = new Map<string, LocalMessage>();

  /** Adds each new update to `messages`. */
  constructor(
    subject: DecomposedModel,
    renamings: ColumnRenamings,
    outcomes: LocalOutcomes,
    messages: LocalMessage[],
  ) {
    this.#subject = subject;
    this.#layout = renamings.layout;
    this.#renamings = renamings;
    this.#outcomes = outcomes;
    this.#messages = messages;
  }

  /** Returns the update that makes these writes wherever the cells have the values that the step has read. */
  ofCells(allReads: ColumnValues, writes: ColumnValues, exempt: number): LocalMessage {
    const node = this.#layout.nodes.cells;
    const reads = new Map([...allReads].filter(([column]) => column.node === node.index));
    const evaluate: Evaluate<LocalCallResult> = (valueAt) => {
      const columns = [...reads.keys()];
      const fits = columns.every((column) => valueAt(column) === reads.get(column));
      return fits
        ? this.#made(node, reads, writes, exempt)
        : { reads: columns, leaf: { outcomes: [], boundsHit: 0 } };
    };
    return this.#update(node, `${exempt} ${textOf(reads)} ${textOf(writes)}`, evaluate);
  }

  /** Returns the update that appends the events of one step. `codes` are the engine's operations. */
  ofHistory(node: LocalNode, codes: readonly number[], exempt: number): LocalMessage {
    const [column] = this.#layout.columns[node.index];
    return this.#update(node, `${exempt} ${codes.join()}`, (valueAt) => {
      const before = valueAt(column);
      const after = this.#appended(node, codes, before, "audited");
      equivariant(this.#renamings, this.#callOf(node, codes), { reads: [column], leaf: after }, valueAt);
      this.#expectNoCounting(node, codes, after);
      return this.#made(node, new Map([[column, before]]), new Map([[column, after]]), exempt);
    });
  }

  #callOf(node: LocalNode, codes: readonly number[]): RenamableCall<number> {
    const { parts } = this.#subject.engine;
    const [column] = this.#layout.columns[node.index];
    const codesUnder = (renaming: Renaming): number[] =>
      codes.map((code) => parts.renameOperation(code, renaming, renaming.slots));
    return {
      name: `the history ${column.field!.variable.name}`,
      identity: null,
      isFixedBy: (renaming) => codesUnder(renaming).every((code, at) => code === codes[at]),
      evaluateRenamed: (renaming, valueAt) => ({
        reads: [column],
        leaf: this.#appended(node, codesUnder(renaming), valueAt(column), "unaudited"),
      }),
      describe: ({ leaf }, renamed) => String(renamed.value(column, leaf)),
    };
  }

  #appended(
    { slots: [slot] }: LocalNode,
    codes: readonly number[],
    history: number,
    auditing: Auditing,
  ): number {
    const { engine, evaluator } = this.#subject;
    return evaluator.during(() =>
      codes.reduce((before, code) => {
        const after = engine.parts.operations.apply(code, before);
        if (auditing === "audited") engine.transitions.onAppend?.(code, slot, before, after);
        return after;
      }, history),
    );
  }

  /** This only saves time: the limit on vertices would end such a graph too. */
  #expectNoCounting(node: LocalNode, codes: readonly number[], history: number): void {
    let before = history;
    for (let repeats = 0; repeats < REPEATS_MAX; repeats++) {
      const after = this.#appended(node, codes, before, "audited");
      if (after === before) return;
      before = after;
    }
    const { name, place } = this.#layout.columns[node.index][0].field!.variable;
    throw new Unfit(
      `the history ${name} grows whenever an event is repeated`,
      "Keep its events in a Set",
      place,
    );
  }

  #made(
    node: LocalNode,
    reads: ColumnValues,
    writes: ColumnValues,
    exempt: number,
  ): LocalEvaluation<LocalCallResult> {
    const outcome = this.#outcomes.of(node.index, reads, { ...NO_CHANGE, isUpdate: true, writes, exempt });
    return { reads: [...reads.keys()], leaf: { outcomes: [outcome], boundsHit: 0 } };
  }

  #update({ index: node }: LocalNode, key: string, evaluate: Evaluate<LocalCallResult>): LocalMessage {
    return this.#known.getOrInsertComputed(`${node} ${key}`, () => {
      const message: LocalMessage = { id: this.#messages.length, node, link: -1, part: -1, calls: [] };
      message.calls.push({ node, action: UPDATE, message, root: new TreeBranch(), evaluate });
      this.#messages.push(message);
      return message;
    });
  }
}

function textOf(values: ReadonlyMap<Column, number>): string {
  return [...values].map(([{ offset }, value]) => `${offset}=${value}`).join();
}

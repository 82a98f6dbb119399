/** Builds outcomes from the reads and writes of an evaluation, and interns their labels and patches. */
import { Rows } from "../../sets/tables.ts";
import {
  type Assignments,
  type EdgeLabel,
  type LocalMessage,
  type LocalOutcome,
  NO_BUDGET,
  UNREAD,
} from "./calls.ts";
import { BUDGETS, type Column } from "./layout.ts";

/** Columns, each with its value. */
export type ColumnValues = ReadonlyMap<Column, number>;

/** The effect of a step on one node, and the messages that it sends. */
export interface NodeChange {
  readonly isUpdate: boolean;
  readonly threw: boolean;
  readonly wrote: boolean;
  /** Only the node's own columns, without those whose value the step has read and keeps. */
  readonly writes: ColumnValues;
  readonly sends: readonly LocalMessage[];
  readonly updates: readonly LocalMessage[];
  readonly budget: number;
  readonly exempt: number;
}

export const NO_CHANGE: NodeChange = {
  isUpdate: false,
  threw: false,
  wrote: false,
  writes: new Map(),
  sends: [],
  updates: [],
  budget: NO_BUDGET,
  exempt: 0,
};

export class LocalOutcomes {
  readonly #labelKeys = new Rows();
  readonly #labels: EdgeLabel[] = [];
  readonly #patchKeys = new Rows();
  readonly #patches: Assignments[] = [];

  of(node: number, reads: ColumnValues, change: NodeChange): LocalOutcome {
    const { threw, wrote } = change;
    const writes: number[] = [];
    const patch: number[] = [];
    const abstractWrites: number[] = [];
    for (const column of [...change.writes.keys()].sort((a, b) => a.offset - b.offset)) {
      const value = change.writes.get(column)!;
      writes.push(column.offset, value);
      if (column.abstractIndex < 0) patch.push(column.offset, value);
      else abstractWrites.push(column.abstractIndex, value);
    }
    const label = this.#labelOf(node, reads, change, abstractWrites);
    let readsBudget = false;
    for (const column of reads.keys()) readsBudget ||= column.node === BUDGETS;
    return {
      readsBudget,
      threw,
      wrote,
      writes,
      patch: patch.length === 0 ? null : this.#interned(patch),
      label,
    };
  }

  #interned(patch: Assignments): Assignments {
    const id = this.#patchKeys.intern(patch);
    this.#patches[id] ??= patch;
    return this.#patches[id];
  }

  #labelOf(node: number, reads: ColumnValues, change: NodeChange, abstractWrites: Assignments): EdgeLabel {
    const { isUpdate, updates, budget, exempt } = change;
    const abstractReads: number[] = [];
    const cellReads: number[] = [];
    let amount = UNREAD;
    for (const [column, value] of reads) {
      if (column.abstractIndex >= 0) abstractReads.push(column.abstractIndex, value);
      else if (column.node !== node && column.node !== BUDGETS) cellReads.push(column.offset, value);
      else if (column.node === BUDGETS && column.offset === budget) amount = value;
    }
    const sends = [...new Set([...change.sends, ...updates])];
    // An update that changes nothing is an edge too, because the formula asks whether it was made.
    const isIdle = !isUpdate && abstractWrites.length + sends.length === 0 && budget === NO_BUDGET;
    const key = [
      budget,
      amount,
      exempt,
      Number(isIdle),
      abstractReads.length,
      abstractWrites.length,
      cellReads.length,
    ];
    const id = this.#labelKeys.intern(key.concat(abstractReads, abstractWrites, cellReads, sends.map(idOf)));
    this.#labels[id] ??= {
      id,
      abstractReads,
      abstractWrites,
      cellReads,
      sends,
      updates,
      budget,
      amount,
      exempt,
      isIdle,
    };
    return this.#labels[id];
  }
}

function idOf({ id }: LocalMessage): number {
  return id;
}

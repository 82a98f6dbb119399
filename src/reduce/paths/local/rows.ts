/** Interns rows. A *projection* is a row whose abstract columns are 0: the values of a node's concrete columns. */
import { Rows } from "../../sets/tables.ts";
import type { Assignments } from "./calls.ts";
import type { RowLayout } from "./layout.ts";

export class NodeRow {
  readonly id: number;
  readonly node: number;
  readonly values: readonly number[];
  /** The results of `RowTable.after`. */
  readonly next = new Map<Assignments, NodeRow>();

  constructor(id: number, node: number, values: readonly number[]) {
    this.id = id;
    this.node = node;
    this.values = values;
  }
}

export class RowTable {
  readonly #keys = new Rows();
  readonly #rows: NodeRow[] = [];

  intern(node: number, values: readonly number[]): NodeRow {
    const id = this.#keys.intern([node, ...values]);
    this.#rows[id] ??= new NodeRow(id, node, values);
    return this.#rows[id];
  }

  after(row: NodeRow, writes: Assignments | null): NodeRow {
    if (writes === null || writes.length === 0) return row;
    let next = row.next.get(writes);
    if (next === undefined) {
      const values = row.values.slice();
      for (let at = 0; at < writes.length; at += 2) values[writes[at]] = writes[at + 1];
      next = this.intern(row.node, values);
      row.next.set(writes, next);
    }
    return next;
  }
}

export function projectedValues({ columns }: RowLayout, node: number, row: readonly number[]): number[] {
  return row.map((value, offset) => (columns[node][offset].abstractIndex < 0 ? value : 0));
}

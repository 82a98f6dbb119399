/**
 * Renames columns and their values, and so lets one evaluation serve all its renamings. For example, `Timeout(n3)` is evaluated
 * as `Timeout(n1)`, with the two nodes exchanged in its input and in its result. That needs equivariance (equivariance.ts).
 */

import type { Engine } from "../../../engine/engine.ts";
import type { ScalarsetMembers } from "../../../engine/symmetry/permutation.ts";
import { Renaming } from "../../../engine/symmetry/renamings.ts";
import { type Id, indexOfId, membersOf } from "../../../spec/values/ids.ts";
import { BUDGETS, type Column, NO_ENTRY, type RowLayout } from "../local/layout.ts";
import type { LocalNode, LocalNodes } from "../local/nodes.ts";
import { type LocalEvaluation, type MemoizedFunction, resultOf, type ValueAt } from "../local/tree.ts";
import type { PassedTests } from "./passed-tests.ts";

export function renamedId({ model, parts }: Engine, id: Id, renaming: Renaming): Id {
  const set = model.idSets.find(({ name }) => name === id.set)!;
  const first = parts.names.firstName[set.ordinal];
  return first < 0 ? id : membersOf(set)[renaming.to[first + indexOfId(id)]];
}

export function renamedNode(
  engine: Engine,
  nodes: LocalNodes,
  node: LocalNode,
  renaming: Renaming,
): LocalNode {
  const id = nodes.ids.at(node.index);
  return id === undefined ? node : nodes.named(renamedId(engine, id, renaming))!;
}

export class RenamedColumns {
  readonly renaming: Renaming;
  readonly #layout: RowLayout;
  readonly #columns = new Map<Column, Column>();

  constructor(layout: RowLayout, renaming: Renaming) {
    this.#layout = layout;
    this.renaming = renaming;
  }

  node(index: number): number {
    const { engine, nodes } = this.#layout;
    return renamedNode(engine, nodes, nodes.all[index], this.renaming).index;
  }

  column(column: Column): Column {
    return this.#columns.getOrInsertComputed(column, () =>
      column.node === BUDGETS ? column : this.#moved(column),
    );
  }

  #moved({ field, slot, key, isAfter }: Column): Column {
    const layout = this.#layout;
    const { columns } = layout.storedAt(this.renaming.slots[slot])!.find((stored) => stored.field === field)!;
    const column =
      columns[key === null ? 0 : field!.keys.indexOf(renamedId(layout.engine, key, this.renaming))];
    return isAfter ? layout.afterStep(column) : column;
  }

  value({ field, key }: Column, value: number): number {
    const { parts } = this.#layout.engine;
    if (field === null || (key !== null && value === NO_ENTRY)) return value;
    if (key === null) return parts.rename(field.kind, value, this.renaming);
    return 1 + parts.rename(parts.kinds[field.variable.ordinal].members, value - 1, this.renaming);
  }
}

/** A renaming and its inverse. */
export interface RenamingPair {
  readonly forth: RenamedColumns;
  readonly back: RenamedColumns;
}

export class ColumnRenamings {
  readonly names: ScalarsetMembers;
  readonly layout: RowLayout;
  readonly passed: PassedTests;
  readonly #byRank = new Map<number, RenamingPair>();

  constructor(layout: RowLayout, passed: PassedTests) {
    this.passed = passed;
    this.names = layout.engine.parts.names;
    this.layout = layout;
  }

  /** Returns the renaming that moves each id to the position `to[id]` of its set. */
  of(to: Int32Array): RenamingPair {
    const { layout } = this;
    const rank = this.names.rank(to);
    return this.#byRank.getOrInsertComputed(rank, () => {
      const renaming = new Renaming(layout.engine.model, this.names, { rank, to });
      return {
        forth: new RenamedColumns(layout, renaming),
        back: new RenamedColumns(layout, renaming.inverse),
      };
    });
  }

  /** Returns the renaming that gives the first names to these arguments; null if they have them. */
  toFirstNames(given: readonly unknown[]): RenamingPair | null {
    const { names } = this;
    const to = new Int32Array(names.nameCount);
    for (const set of names.sets) {
      const members: readonly unknown[] = membersOf(set);
      const inOrder = new Set([...given.filter((one) => members.includes(one)), ...members]);
      for (const [position, id] of [...inOrder].entries()) to[names.nameOf(id as Id)] = position;
    }
    return names.rank(to) === 0 ? null : this.of(to);
  }
}

/** Returns the values of the renamed state. */
export function renamedValueAt({ forth, back }: RenamingPair, valueAt: ValueAt): ValueAt {
  return (column) => forth.value(column, valueAt(back.column(column)));
}

/** Returns the result of the shared function on the renamed state, with its reads in the caller's names. */
export function sharedEvaluation<Leaf>(
  shared: MemoizedFunction<Leaf>,
  pair: RenamingPair,
  valueAt: ValueAt,
): LocalEvaluation<Leaf> {
  const reads: Column[] = [];
  const leaf = resultOf(shared, renamedValueAt(pair, valueAt), (column) =>
    reads.push(pair.back.column(column)),
  );
  return { reads, leaf };
}

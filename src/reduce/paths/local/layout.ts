/**
 * Lays out each node's data as a row of integers, and converts between rows and the engine's states. A *column* is one
 * position of a row: a field, or one key of a keyed field. Two rows of a node are equal only if its data is equal.
 */
import { Map as ImmutableMap } from "immutable";
import type { Engine } from "../../../engine/engine.ts";
import { isPlainMap } from "../../../engine/split/split.ts";
import type { Id } from "../../../spec/values/ids.ts";
import { Unfit } from "../obstacles.ts";
import { type Field, NeedsRefinement, type Precision } from "./fields.ts";
import type { LocalNode, LocalNodes } from "./nodes.ts";

/** The value of a key that a Map lacks. Other values of keys are 1 + the id of the entry's value. */
export const NO_ENTRY = 0;

/** The `node` of a budget's column. */
export const BUDGETS = -1;

export interface Column {
  readonly node: number;
  /** The position in the node's row; for a budget, its index among the budgets. */
  readonly offset: number;
  /** The position among the node's abstract columns; -1 for a concrete column or a budget. */
  readonly abstractIndex: number;
  /** Null for a budget. */
  readonly field: Field | null;
  readonly slot: number;
  /** Null unless the field is keyed. */
  readonly key: Id | null;
  /** Whether a step property reads the column in the state after the step. */
  readonly isAfter: boolean;
}

/** A field in one slot, and its columns. Only a keyed field has several. */
export interface StoredField {
  readonly field: Field;
  readonly slot: number;
  readonly isKeyed: boolean;
  readonly columns: readonly Column[];
}

export class RowLayout {
  readonly engine: Engine;
  readonly nodes: LocalNodes;
  /** By node. */
  readonly columns: Column[][];
  readonly abstractColumns: Column[][];
  /** The slots of the budgets, and their columns. */
  readonly budgetSlots: number[] = [];
  readonly #budgetColumns: Column[] = [];
  /** By slot. */
  readonly #stored: StoredField[][] = [];
  /** By slot of a variable that has fields: the id of its records' type. */
  readonly #shapes: number[] = [];
  /** By field: the entries of the Maps by their id, and the ids by the text of the entries. */
  readonly #entries: Map<number, number[]>[];
  readonly #maps: Map<string, number>[];
  readonly #initialRows: readonly (readonly number[])[];
  readonly #afterStep = new Map<Column, Column>();

  constructor(
    { engine, nodes, fields }: { engine: Engine; nodes: LocalNodes; fields: readonly Field[] },
    precisions: readonly Precision[],
    start: Int32Array,
  ) {
    this.engine = engine;
    this.nodes = nodes;
    this.columns = nodes.all.map(() => []);
    this.abstractColumns = nodes.all.map(() => []);
    this.#entries = fields.map(() => new Map());
    this.#maps = fields.map(() => new Map());
    for (const { slots } of nodes.all) for (const slot of slots) this.#stored[slot] = [];
    for (const field of fields)
      for (const slot of field.variable.slots) {
        this.#addField(field, slot, precisions[field.index]);
        this.#shapes[slot] = engine.parts.member(field.variable.ordinal, start[slot], 0);
      }
    for (const { role, firstSlot: slot } of engine.model.variables) {
      if (role !== "budget") continue;
      const offset = this.budgetSlots.push(slot) - 1;
      this.#budgetColumns[slot] = {
        node: BUDGETS,
        offset,
        abstractIndex: -1,
        field: null,
        slot,
        key: null,
        isAfter: false,
      };
    }
    this.#initialRows = nodes.all.map((node) => this.rowIn(start, node));
  }

  #addField(field: Field, slot: number, precision: Precision): void {
    const node = this.nodes.at(slot)!.index;
    const isKeyed = precision === "keyed";
    const columns = (isKeyed ? field.keys : [null]).map((key) => {
      const abstractIndex = precision === "concrete" ? -1 : this.abstractColumns[node].length;
      const column = {
        node,
        offset: this.columns[node].length,
        abstractIndex,
        field,
        slot,
        key,
        isAfter: false,
      };
      this.columns[node].push(column);
      if (abstractIndex >= 0) this.abstractColumns[node].push(column);
      return column;
    });
    this.#stored[slot].push({ field, slot, isKeyed, columns });
  }

  /** Returns undefined for the slot of a budget or a link. */
  storedAt(slot: number): readonly StoredField[] | undefined {
    return this.#stored[slot];
  }

  /** Returns undefined unless the slot holds a budget. */
  budgetAt(slot: number): Column | undefined {
    return this.#budgetColumns[slot];
  }

  afterStep(column: Column): Column {
    return this.#afterStep.getOrInsertComputed(column, () => ({ ...column, isAfter: true }));
  }

  amountsIn(state: Int32Array): number[] {
    const { parts } = this.engine;
    return this.budgetSlots.map((slot) => parts.value(parts.kindAt[slot], state[slot]) as number);
  }

  writeAmounts(state: Int32Array, valueAt: (column: Column) => number): void {
    const { parts } = this.engine;
    for (const slot of this.budgetSlots)
      state[slot] = parts.intern(parts.kindAt[slot], valueAt(this.#budgetColumns[slot]));
  }

  rowIn(state: Int32Array, node: LocalNode): number[] {
    const row: number[] = [];
    for (const slot of node.slots)
      for (const stored of this.#stored[slot]) {
        const values = this.valuesOf(stored, this.#fieldIn(state[slot], stored));
        for (let at = 0; at < values.length; at++) row[stored.columns[at].offset] = values[at];
      }
    return row;
  }

  /** Returns the id of a field's value in a part of its slot. */
  #fieldIn(part: number, { field: { position, variable }, slot }: StoredField): number {
    if (position < 0) return part;
    const { parts } = this.engine;
    if (parts.member(variable.ordinal, part, 0) !== this.#shapes[slot])
      throw new Unfit(
        `${variable.name} holds values of different types`,
        "Use one Record type for all of them",
        variable.place,
      );
    return parts.member(variable.ordinal, part, position);
  }

  /** Returns the values of a field's columns, if its slot holds this part. */
  valuesIn(part: number, stored: StoredField): readonly number[] {
    return this.valuesOf(stored, this.#fieldIn(part, stored));
  }

  /** Returns the values of a field's columns, if the field has the value with this id. */
  valuesOf({ field, isKeyed }: StoredField, id: number): readonly number[] {
    return isKeyed
      ? this.#entries[field.index].getOrInsertComputed(id, () => this.#entriesOf(field, id))
      : [id];
  }

  #entriesOf(field: Field, id: number): number[] {
    const { parts } = this.engine;
    const map = parts.value(field.kind, id);
    if (!isPlainMap(map) || field.keys.filter((key) => map.has(key)).length < map.size)
      throw new NeedsRefinement(field, "abstract");
    const entryKind = parts.kinds[field.variable.ordinal].members;
    return field.keys.map((key) => (map.has(key) ? 1 + parts.intern(entryKind, map.get(key)) : NO_ENTRY));
  }

  writeRow(state: Int32Array, node: LocalNode, row: readonly number[]): void {
    const { parts } = this.engine;
    for (const slot of node.slots) {
      const all = this.#stored[slot];
      const ids = all.map((stored) => this.#idOf(stored, row));
      state[slot] =
        all[0]?.field.position === -1
          ? ids[0]
          : parts.internCollection(parts.kinds[parts.kindAt[slot]], [this.#shapes[slot], ...ids]);
    }
  }

  /** Writes the concrete columns of a node. Its abstract columns get their initial values. */
  writeConcrete(state: Int32Array, node: LocalNode, valueAt: (column: Column) => number): void {
    const initial = this.#initialRows[node.index];
    const row = this.columns[node.index].map((column) =>
      column.abstractIndex < 0 ? valueAt(column) : initial[column.offset],
    );
    this.writeRow(state, node, row);
  }

  #idOf({ field, isKeyed, columns }: StoredField, row: readonly number[]): number {
    if (!isKeyed) return row[columns[0].offset];
    const values = columns.map(({ offset }) => row[offset]);
    return this.#maps[field.index].getOrInsertComputed(values.join(), () => this.#mapOf(field, values));
  }

  #mapOf({ variable, keys, kind }: Field, values: readonly number[]): number {
    const { parts } = this.engine;
    const entryKind = parts.kinds[variable.ordinal].members;
    const entries = keys.flatMap((key, at): [Id, unknown][] =>
      values[at] === NO_ENTRY ? [] : [[key, parts.value(entryKind, values[at] - 1)]],
    );
    return parts.intern(kind, ImmutableMap(entries));
  }
}

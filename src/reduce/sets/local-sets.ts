/**
 * Local states and sets of them, as interned integers. A local state has the parts in the cells of one component. A box
 * has one set for each component, and stands for the product of these sets. Operations on sets are memoized.
 */

import { assert } from "../../base/assert.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import type { ComponentSlot, Components } from "./components.ts";
import { ABSENT, IdMap, PairMap, Rows } from "./tables.ts";

/** By component: the id of a set. No set is empty, and the set of the centre has one member. */
export type Box = number[];

/** Stands for no local state, and for the empty set. */
export const NONE = -1;

/** A partial function on the local states of one component. It must always give the same result. */
export interface LocalFunction {
  readonly id: number;
  readonly component: number;
  /** Returns a local state, or NONE. */
  readonly apply: (local: number) => number;
}

/** The part in a cell, or one of its fields. */
export interface SlotView {
  readonly id: number;
  readonly cell: ComponentSlot;
  /** The position of the field; -1 for the whole part. */
  readonly field: number;
}

export class LocalSets {
  /** A row has the component, and then a part for each of its cells. */
  readonly locals = new Rows();
  /** A row has local states in ascending order. */
  readonly sets = new Rows();
  /** The results of `split`. A row has pairs of a value and a set. */
  readonly splits = new Rows();
  readonly components: Components;
  readonly #parts: PartStore;
  readonly #singletons = new IdMap();
  readonly #images = new PairMap();
  readonly #splitsOf = new PairMap();
  readonly #unions = new PairMap();
  readonly #views: SlotView[] = [];
  readonly #viewIds = new PairMap();
  #mappingCount = 0;

  constructor(parts: PartStore, components: Components) {
    this.#parts = parts;
    this.components = components;
  }

  partIn(local: number, { position }: ComponentSlot): number {
    return this.locals.at(local, position);
  }

  componentOf(local: number): number {
    return this.locals.at(local, 0);
  }

  firstOf(set: number): number {
    return this.sets.at(set, 0);
  }

  singleton(local: number): number {
    const known = this.#singletons.get(local);
    return known !== ABSENT ? known : this.#singletons.set(local, this.sets.intern([local]));
  }

  /** Returns the set of these local states, or NONE. Reorders the array. */
  setOf(members: number[]): number {
    if (members.length < 2) return members.length === 0 ? NONE : this.singleton(members[0]);
    sortNumbers(members);
    let count = 1;
    for (let at = 1; at < members.length; at++)
      if (members[at] !== members[count - 1]) members[count++] = members[at];
    members.length = count;
    return this.sets.intern(members);
  }

  union(one: number, other: number): number {
    const known = one === other ? one : this.#unions.get(one, other);
    if (known !== ABSENT) return known;
    this.#expectOf(this.componentOf(this.firstOf(one)), other);
    return this.#unions.set(one, other, this.setOf(this.sets.list(one).concat(this.sets.list(other))));
  }

  mapping(component: number, apply: LocalFunction["apply"]): LocalFunction {
    return { id: this.#mappingCount++, component, apply };
  }

  /** Returns the set of the results of a mapping, or NONE. */
  image(set: number, mapping: LocalFunction): number {
    const known = this.#images.get(set, mapping.id);
    if (known !== ABSENT) return known;
    this.#expectOf(mapping.component, set);
    const results: number[] = [];
    for (let at = 0, size = this.sets.lengthOf(set); at < size; at++) {
      const result = mapping.apply(this.sets.at(set, at));
      if (result !== NONE) results.push(result);
    }
    return this.#images.set(set, mapping.id, this.setOf(results));
  }

  /** Returns the row of a local state after a renaming. */
  renamedRow(local: number, renaming: Renaming): number[] {
    const { cellsOf, cellAt, outboxAt } = this.components;
    const row = this.locals.list(local);
    this.#parts.resizeIfNeeded();
    for (const cell of cellsOf[this.componentOf(local)]) {
      const image = (cell.isOutbox ? outboxAt : cellAt)[renaming.slots[cell.slot]]!;
      row[0] = image.component;
      row[image.position] = this.#parts.rename(cell.variable.ordinal, this.partIn(local, cell), renaming);
    }
    return row;
  }

  view(cell: ComponentSlot, field: number): SlotView {
    const place = 2 * cell.slot + Number(cell.isOutbox);
    if (this.#viewIds.get(place, field) === ABSENT) {
      const id = this.#viewIds.set(place, field, this.#views.length);
      this.#views.push({ id, cell, field });
    }
    return this.#views[this.#viewIds.get(place, field)];
  }

  /** Returns the id that a view finds in the part of its cell. */
  valueIn(part: number, { cell, field }: SlotView): number {
    return field < 0 ? part : this.#parts.member(cell.variable.ordinal, part, field);
  }

  valueOf(local: number, view: SlotView): number {
    return this.valueIn(this.partIn(local, view.cell), view);
  }

  /** Groups the members of a set by the value of a view. Returns a row of `splits`. */
  split(set: number, view: SlotView): number {
    const known = this.#splitsOf.get(set, view.id);
    if (known !== ABSENT) return known;
    this.#expectOf(view.cell.component, set);
    return this.#splitsOf.set(
      set,
      view.id,
      this.grouped(set, (local) => this.valueOf(local, view)),
    );
  }

  /** Like `split`, for any function of local states. The result is not memoized. */
  grouped(set: number, keyOf: (local: number) => number): number {
    const groups = new Map<number, number[]>();
    for (let at = 0, size = this.sets.lengthOf(set); at < size; at++) {
      const local = this.sets.at(set, at);
      const value = keyOf(local);
      const group = groups.get(value);
      if (group === undefined) groups.set(value, [local]);
      else group.push(local);
    }
    const pairs: number[] = [];
    for (const [value, group] of groups) pairs.push(value, groups.size === 1 ? set : this.sets.intern(group));
    return this.splits.intern(pairs);
  }

  #expectOf(component: number, set: number): void {
    const isOwn = set !== NONE && this.componentOf(this.firstOf(set)) === component;
    assert(isOwn, "a set has local states of its component", set, component);
  }
}

/** With more numbers than this, insertion sort is slower than the built-in sort. */
const INSERTION_MAX = 48;

function sortNumbers(numbers: number[]): void {
  if (numbers.length > INSERTION_MAX) {
    numbers.sort((a, b) => a - b);
    return;
  }
  for (let next = 1; next < numbers.length; next++) {
    const number = numbers[next];
    let at = next;
    for (; at > 0 && numbers[at - 1] > number; at--) numbers[at] = numbers[at - 1];
    numbers[at] = number;
  }
}

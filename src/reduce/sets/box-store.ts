/**
 * The stored boxes, whole and in the order of their discovery. A box is not stored if a stored one dominates it. A box
 * follows from its parent by real steps. A compact search may then rename it.
 *
 * A box can dominate another only if it has all of the other's shapes (sketches.ts). So an index lists the boxes by the
 * shape of their centre and of each local state, and a look-up scans the shortest of the lists that apply. All of this
 * works on the key of a box, which is the box without its unread budgets (budgets.ts).
 */

import { assert } from "../../base/assert.ts";
import { avalanche, withRoomFor } from "../../engine/parts/words.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import type { BoxRenamings } from "../rounds/compact/box-renamings.ts";
import type { BoxSpace } from "./box-space.ts";
import { CENTRE } from "./components.ts";
import { BudgetSubsumption } from "./dominance/budgets.ts";
import { Dominance } from "./dominance/dominance.ts";
import { FILTER_WORDS, SKETCH, Sketches } from "./dominance/sketches.ts";
import { type Box, type LocalSets, NONE } from "./local-sets.ts";
import { ABSENT, Lists, PairMap } from "./tables.ts";

export const NO_BOX = -1;

/** The parent of a widened box, whose states come from several older ones (rounds/compact/closed-union.ts). */
export const MANY_BOXES = -3;

/**
 * Word offsets in the row of a box. `filter` is the union of its sets' filters, and is zeroed when the box retires.
 * `sets` is its key, and `centre` is its centre with all budgets.
 */
const ROW = { filter: 0, parent: FILTER_WORDS, centre: FILTER_WORDS + 1, sets: FILTER_WORDS + 2 } as const;

export class BoxStore {
  count = 0;
  readonly #budgets: BudgetSubsumption;
  readonly #sets: LocalSets;
  readonly #sketches: Sketches;
  readonly #dominance: Dominance;
  readonly #rowWords: number;
  #rows: Int32Array = new Int32Array(1024);
  /** By the shape of a centre and the shape of a local state: a list of boxes. */
  readonly #listIds = new PairMap();
  readonly #lists = new Lists();
  /** By two hashes of a box: a stored box that has dominated a box with these hashes. It is tried first. */
  readonly #hints = new PairMap();
  /** The filter of the box that is looked up. */
  readonly #filter = new Int32Array(FILTER_WORDS);
  readonly #candidate: Box;
  /** By box: the renaming that it got when it was stored. */
  readonly #renamings = new Map<number, Renaming>();

  constructor(space: BoxSpace) {
    const { engine, sets } = space;
    this.#budgets = new BudgetSubsumption(space);
    this.#sets = sets;
    this.#sketches = new Sketches(engine, sets);
    this.#dominance = new Dominance(engine.model, engine.parts, sets, this.#sketches);
    this.#rowWords = ROW.sets + sets.components.count;
    this.#candidate = sets.components.cellsOf.map(() => 0);
  }

  boxAt(index: number): Box {
    assert(index >= 0 && index < this.count, "the box is stored", index, this.count);
    return this.#load(index, this.#candidate).with(CENTRE, this.#centreAt(index));
  }

  /** Returns the box whose step has led to a box; NO_BOX for an initial one. */
  parentOf(index: number): number {
    return this.#rows[index * this.#rowWords + ROW.parent];
  }

  renamingOf(index: number): Renaming | null {
    return this.#renamings.get(index) ?? null;
  }

  budgetLeftIn(index: number): number {
    return this.#budgets.totalIn(this.#centreAt(index));
  }

  /** Stores a box that the caller expands at once. Returns its index. */
  addWidened(box: Box): number {
    return this.#append(box, MANY_BOXES);
  }

  /** Stores a box unless a stored one dominates it. With `renamings`, its nodes are sorted. */
  add(box: Box, parent: number, renamings: BoxRenamings | null): void {
    const key = this.#keyOf(box);
    const centre = this.#shapeOfCentre(key);
    let hash = 0;
    for (const set of box) {
      const sketch = this.#sketches.of(set);
      hash = (hash + avalanche(this.#sketches.words[sketch + SKETCH.hash])) | 0;
    }
    const hint = this.#hints.get(centre, hash);
    if (hint !== ABSENT && this.#dominates(hint, key, box[CENTRE])) return;
    const dominating = this.#dominating(box, NO_BOX);
    this.#hints.set(
      centre,
      hash,
      dominating === NO_BOX ? this.#appendSorted(box, parent, renamings) : dominating,
    );
  }

  /**
   * Retires a box if another one dominates it, and returns whether it did. The box then needs no expansion. A retired
   * box retires no other, so each chain of dominance ends at a box that is expanded.
   */
  retireIfDominated(index: number): boolean {
    if (this.#dominating(this.boxAt(index), index) === NO_BOX) return false;
    const filter = index * this.#rowWords + ROW.filter;
    this.#rows.fill(0, filter, filter + FILTER_WORDS);
    return true;
  }

  /** Returns a box that dominates `box` and is not retired, or NO_BOX. `own`: the index of `box` if it is stored. */
  #dominating(box: Box, own: number): number {
    const key = this.#keyOf(box);
    this.#fillFilter(key);
    const list = this.#shortestList(key);
    if (list === ABSENT) return NO_BOX;
    const filter = this.#filter;
    const rows = this.#rows;
    const { words } = this.#lists;
    const start = this.#lists.startOf(list);
    // The boxes before a stored box were tried when it was added.
    for (let at = start + this.#lists.lengthOf(list) - 1; at >= start && words[at] > own; at--) {
      const row = words[at] * this.#rowWords + ROW.filter;
      let word = 0;
      while (word < FILTER_WORDS && (filter[word] & ~rows[row + word]) === 0) word++;
      if (word === FILTER_WORDS && this.#dominates(words[at], key, box[CENTRE])) return words[at];
    }
    return NO_BOX;
  }

  #dominates(index: number, key: Box, centre: number): boolean {
    return (
      this.#budgets.covers(this.#centreAt(index), centre) &&
      this.#dominance.dominates(this.#load(index, this.#candidate), key)
    );
  }

  #keyOf(box: Box): Box {
    return box.with(CENTRE, this.#budgets.without(box[CENTRE]));
  }

  #centreAt(index: number): number {
    return this.#rows[index * this.#rowWords + ROW.centre];
  }

  /** Returns ABSENT if a shape of the box is new. */
  #shortestList(box: Box): number {
    const { sets } = this.#sets;
    const centre = this.#shapeOfCentre(box);
    let shortest = ABSENT;
    for (let component = CENTRE + 1; component < box.length; component++)
      for (let at = 0; at < sets.lengthOf(box[component]); at++) {
        const list = this.#listIds.get(centre, this.#sketches.shapeOf(sets.at(box[component], at)));
        if (list === ABSENT) return ABSENT;
        if (shortest === ABSENT || this.#lists.lengthOf(list) < this.#lists.lengthOf(shortest))
          shortest = list;
      }
    return shortest;
  }

  #appendSorted(box: Box, parent: number, renamings: BoxRenamings | null): number {
    if (renamings === null) return this.#append(box, parent);
    const sorting = renamings.sortingOf(box);
    if (sorting.rank !== 0) this.#renamings.set(this.count, sorting);
    return this.#append(renamings.box(box, sorting), parent);
  }

  #append(box: Box, parent: number): number {
    assert(!box.includes(NONE), "no set of a box is empty", box);
    assert(this.#sets.sets.lengthOf(box[CENTRE]) === 1, "a box has one centre", box);
    assert(parent < this.count, "a parent is older than its child", parent, this.count);
    const index = this.count++;
    const row = index * this.#rowWords;
    this.#rows = withRoomFor(this.#rows, row + this.#rowWords);
    const key = this.#keyOf(box);
    this.#fillFilter(key);
    this.#rows.set(this.#filter, row + ROW.filter);
    this.#rows[row + ROW.parent] = parent;
    this.#rows[row + ROW.centre] = box[CENTRE];
    this.#rows.set(key, row + ROW.sets);
    const { sets } = this.#sets;
    const centre = this.#shapeOfCentre(key);
    for (let component = CENTRE + 1; component < box.length; component++)
      for (let at = 0; at < sets.lengthOf(box[component]); at++)
        this.#enter(index, centre, this.#sketches.shapeOf(sets.at(box[component], at)));
    return index;
  }

  #enter(index: number, centre: number, shape: number): void {
    const lists = this.#lists;
    const known = this.#listIds.get(centre, shape);
    const list = known !== ABSENT ? known : this.#listIds.set(centre, shape, lists.add());
    const isEntered =
      known !== ABSENT && lists.words[lists.startOf(list) + lists.lengthOf(list) - 1] === index;
    if (!isEntered) lists.push(list, index);
  }

  #fillFilter(box: Box): void {
    const filter = this.#filter.fill(0);
    for (const set of box) {
      const sketch = this.#sketches.of(set) + SKETCH.filter;
      for (let word = 0; word < FILTER_WORDS; word++) filter[word] |= this.#sketches.words[sketch + word];
    }
  }

  #shapeOfCentre(box: Box): number {
    return this.#sketches.shapeOf(this.#sets.firstOf(box[CENTRE]));
  }

  #load(index: number, box: Box): Box {
    for (let at = 0; at < box.length; at++) box[at] = this.#rows[index * this.#rowWords + ROW.sets + at];
    return box;
  }
}

/**
 * Chooses the evaluations that are audited under all renamings, so that the choice does not depend on which worker evaluates
 * what. The others get the short audit (audit.ts), or none with `--audit sample`.
 *
 * A run that read interchangeable ids in an order is always chosen (see spec/values/order-reads.ts), and so is every run of a
 * spec that did so while it declared its model. Of the other runs these are chosen: the first five hundred, and the
 * first ones of each function, however late they come; after that a run that reads or writes a combination of places
 * for the first time in its function, and one in 32, chosen by content. "First" means: by what was known when the level
 * began. Runs are counted in shared memory by content, without names. So all workers choose the same runs, unless the
 * memory for results fills up and is emptied.
 */

import type { DecisionTree } from "../../engine/evaluation/decision-tree.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { AUDITED_SLOTS, CONTROL, type SharedMemory } from "../../engine/store/memory.ts";

/**
 * The first FREE_RUNS runs of all actions, as many of all other functions, and the first FREE_RUNS_EACH of each
 * function are audited.
 */
const FREE_RUNS = 500;
const FREE_RUNS_EACH = 16;

/** After those, one run in so many is audited, chosen by content. */
const RUNS_PER_AUDITED = 32;

/**
 * A run, as the plan needs it. `of`: position of the function. `places`: hash of the places that the run reads and
 * writes. `content`: hash of the values that it found there. `readsOrder`: whether it read interchangeable ids in an
 * order.
 */
export interface PlannedRun {
  readonly of: number;
  readonly places: number;
  readonly content: number;
  readonly readsOrder: boolean;
}

/**
 * The number of different runs of actions, up to names, and how many of them were audited. Other functions are audited
 * in the same way and not counted: how often a property is evaluated depends on when the workers learn what it reads.
 */
export interface AuditedShare {
  readonly runs: number;
  readonly audited: number;
}

/** Largest number of counted runs. The table of their hashes keeps a quarter of its slots free. */
const COUNTED_MAX = Math.floor(AUDITED_SLOTS * 0.75);

/**
 * Layout of the table: the number of counted runs; then the numbers of audited runs, of actions, of all other
 * functions, and of each function; then a copy of these numbers from the beginning of the level.
 */
const RUNS = 0;
const AUDITED = 1;
const TOTALS = 2;

export class AuditPlan {
  readonly #tree: DecisionTree;
  readonly #root: number;
  readonly #memory: SharedMemory;
  readonly #tableAt: number;
  readonly #functionCount: number;
  readonly #isCounted: (of: number) => boolean;
  readonly #isFull: boolean;
  /** Whether evaluations that are not chosen go unaudited. */
  readonly isSample: boolean;

  static tableWords(functionCount: number): number {
    return AUDITED + 2 * (TOTALS + functionCount);
  }

  /** `trees`: the decision tree, and the root under which the plan remembers places. */
  constructor(
    trees: { readonly tree: DecisionTree; readonly root: number },
    memory: SharedMemory,
    tableAt: number,
    options: {
      readonly functionCount: number;
      readonly isCounted: (of: number) => boolean;
      readonly isFull: boolean;
      readonly isSample: boolean;
    },
  ) {
    this.#tree = trees.tree;
    this.#root = trees.root;
    this.#memory = memory;
    this.#tableAt = tableAt;
    this.#functionCount = options.functionCount;
    this.#isCounted = options.isCounted;
    this.#isFull = options.isFull;
    this.isSample = options.isSample;
  }

  /**
   * Resets the plan. Serial. Called in a process that resumes a search: it does not know which runs were audited
   * before, so it starts again, and leaves out no run that the first process would have audited.
   */
  restart(): void {
    const end = this.#tableAt + AuditPlan.tableWords(this.#functionCount);
    this.#memory.tables.fill(0, this.#tableAt, end);
    this.#memory.audited.fill(0);
  }

  /** Copies the numbers of audited runs, which decide during the level. Serial, before a level. */
  beginLevel(): void {
    const words = TOTALS + this.#functionCount;
    const from = this.#tableAt + AUDITED;
    this.#memory.tables.copyWithin(from + words, from, from + words);
  }

  /** Serial, at the end. */
  get share(): AuditedShare {
    const { tables } = this.#memory;
    const runs = tables[this.#tableAt + RUNS];
    return { runs, audited: this.isSample ? tables[this.#tableAt + AUDITED] : runs };
  }

  /** Counts a run, unless one with the same content was counted before. Returns whether to audit it. */
  isChosen(run: PlannedRun): boolean {
    const { tables } = this.#memory;
    const { of, content } = run;
    const hasRoom = tables[this.#tableAt + RUNS] < COUNTED_MAX;
    const isCounted = hasRoom && this.#isCounted(of);
    if (isCounted && this.#isNew(content ^ Math.imul(of + 1, 0x9e3779b1)))
      Atomics.add(tables, this.#tableAt + RUNS, 1);
    if (!this.#isFull && !run.readsOrder && !this.#isInShare(run)) return false;
    if (hasRoom && this.#isNew(content ^ Math.imul(of + 1, 0x85ebca6b) ^ 1)) {
      Atomics.add(tables, this.#tableAt + AUDITED + (isCounted ? 0 : 1), 1);
      Atomics.add(tables, this.#tableAt + AUDITED + TOTALS + of, 1);
    }
    return true;
  }

  #isInShare({ of, places, content }: PlannedRun): boolean {
    const level = this.#memory.control[CONTROL.depth] + 2;
    const before = this.#firstSeen(of, places, level);
    const { tables } = this.#memory;
    const known = this.#tableAt + AUDITED + TOTALS + this.#functionCount;
    return (
      before === 0 ||
      before === level ||
      tables[known + (this.#isCounted(of) ? 0 : 1)] < FREE_RUNS ||
      tables[known + TOTALS + of] < FREE_RUNS_EACH ||
      (content >>> 0) % RUNS_PER_AUDITED === 0
    );
  }

  /**
   * Returns the level at which the function was first seen to read and write these places, or 0 if this run is the
   * first.
   */
  #firstSeen(of: number, places: number, level: number): number {
    const tree = this.#tree;
    const ofFunction = tree.grow(this.#root, of);
    const node = ofFunction === 0 ? 0 : tree.grow(ofFunction, places);
    return node === 0 ? 0 : tree.put(node, level);
  }

  /** Adds a hash to the counted ones. Returns false if it was there. */
  #isNew(hash: number): boolean {
    const { audited } = this.#memory;
    const key = hash === 0 ? 1 : hash;
    for (let at = avalanche(hash) & (AUDITED_SLOTS - 1); ; at = (at + 1) & (AUDITED_SLOTS - 1)) {
      // Pairs with the same exchange in other workers: a slot is written once, and its value is all of its content. So
      // exactly one worker swaps a hash in, and that one counts the run.
      const found = Atomics.compareExchange(audited, at, 0, key);
      if (found === 0) return true;
      if (found === key) return false;
    }
  }
}

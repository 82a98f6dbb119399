/**
 * Chooses the evaluations that get the full audit, under all renamings. The others get the short audit (audit.ts), or
 * none with `--audit sample`. The plan chooses:
 * - every evaluation that read the order of interchangeable ids (spec/values/order-reads.ts), and all evaluations of a
 *   spec that read such an order while it declared its model;
 * - the first evaluations of the search, and the first ones of each function, however late they come;
 * - an evaluation that is the first of its function to read or write some combination of variables and fields;
 * - one in 32 of the rest, by a hash of its content.
 *
 * Whether an evaluation is among the "first" depends only on the counts at the start of the level. All workers share
 * these counts, and evaluations with the same content up to symmetry count once. So timing cannot affect the choice,
 * unless the result cache overflows.
 */

import type { Engine } from "../../engine/engine.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { Checks } from "../../engine/properties/checks.ts";
import { AUDITED_SLOTS, CONTROL } from "../../engine/store/memory.ts";
import type { Model } from "../../spec/model/model.ts";
import { Verified } from "./verified.ts";

/** This many evaluations get the full audit at the start of a search. Actions and other functions count separately. */
const FIRST_AUDITED = 500;
const FIRST_AUDITED_EACH = 16;

/** After the first evaluations, one in this many is chosen, by content. */
const SAMPLE_INTERVAL = 32;

/**
 * `of` is the function's index. `places` hashes the variables and fields accessed, and `content` the values read.
 * `readsOrder` is true if the evaluation read the order of interchangeable ids.
 */
export interface PlannedEvaluation {
  readonly of: number;
  readonly places: number;
  readonly content: number;
  readonly readsOrder: boolean;
}

/**
 * `runs` is the number of distinct evaluations of actions, up to symmetry; `audited` is how many were audited.
 * Properties are audited but not counted, because their number of evaluations depends on timing.
 */
export interface AuditedShare {
  readonly runs: number;
  readonly audited: number;
}

/** Counting stops at this many evaluations, so that a quarter of the hash table stays free. */
const COUNTED_MAX = Math.floor(AUDITED_SLOTS * 0.75);

/**
 * Offsets in the plan's shared table. COUNTED: the number of distinct evaluations. AUDITED: counters of audited
 * evaluations (one for all actions, one for all other functions, then one per function). A copy of those counters,
 * taken at the start of the level, follows them.
 */
const COUNTED = 0;
const AUDITED = 1;
const TOTALS = 2;

export function functionCount(model: Model): number {
  return model.actions.length + Checks.count(model) + model.variables.length;
}

export class AuditPlan {
  readonly #engine: Engine;
  /** The plan's shared table; see COUNTED and AUDITED. */
  readonly #counts: Int32Array;
  readonly #counterCount: number;
  /** Whether every evaluation gets the full audit. */
  readonly isFull: boolean;
  /** Whether evaluations that are not chosen go unaudited. */
  readonly isSample: boolean;
  readonly verified: Verified;

  static tableWords(model: Model): number {
    return AUDITED + 2 * (TOTALS + functionCount(model));
  }

  /** The plan records the combinations of variables and fields that it has seen under the engine's spare tree root. */
  constructor(engine: Engine, options: { readonly isFull: boolean; readonly isSample: boolean }) {
    const { model, memory, spareTables } = engine;
    this.#engine = engine;
    this.#counts = memory.tables.subarray(spareTables, spareTables + AuditPlan.tableWords(model));
    this.#counterCount = TOTALS + functionCount(model);
    this.isFull = options.isFull;
    this.isSample = options.isSample;
    this.verified = new Verified(memory.audited.subarray(AUDITED_SLOTS));
  }

  /**
   * Resets the plan after a checkpoint is restored; runs in the serial section. A checkpoint does not record which
   * evaluations were audited, so the plan starts over. That may repeat audits, but skips none.
   */
  restart(): void {
    this.#counts.fill(0);
    this.#engine.memory.audited.fill(0);
  }

  /** Snapshots the counters of audited evaluations for the next level's choices. Runs in the serial section. */
  beginLevel(): void {
    const words = this.#counterCount;
    this.#counts.copyWithin(AUDITED + words, AUDITED, AUDITED + words);
  }

  /** The totals for the report. Read them in the serial section at the end of the search. */
  get share(): AuditedShare {
    const runs = this.#counts[COUNTED];
    return { runs, audited: this.isSample ? this.#counts[AUDITED] : runs };
  }

  /** Counts an evaluation, unless one with the same content was counted. Returns whether it gets the full audit. */
  isChosen(evaluation: PlannedEvaluation): boolean {
    const { of, content } = evaluation;
    const hasRoom = this.#counts[COUNTED] < COUNTED_MAX;
    const isCounted = hasRoom && of < this.#engine.model.actions.length;
    if (isCounted && this.#isNew(content ^ Math.imul(of + 1, 0x9e3779b1)))
      Atomics.add(this.#counts, COUNTED, 1);
    if (!this.isFull && !evaluation.readsOrder && !this.#isInShare(evaluation)) return false;
    if (hasRoom && this.#isNew(content ^ Math.imul(of + 1, 0x85ebca6b) ^ 1)) {
      Atomics.add(this.#counts, AUDITED + (isCounted ? 0 : 1), 1);
      Atomics.add(this.#counts, AUDITED + TOTALS + of, 1);
    }
    return true;
  }

  #isInShare({ of, places, content }: PlannedEvaluation): boolean {
    const level = this.#engine.memory.control[CONTROL.depth] + 2;
    const before = this.#firstSeen(of, places, level);
    const known = AUDITED + this.#counterCount;
    return (
      before === 0 ||
      before === level ||
      this.#counts[known + (of < this.#engine.model.actions.length ? 0 : 1)] < FIRST_AUDITED ||
      this.#counts[known + TOTALS + of] < FIRST_AUDITED_EACH ||
      (content >>> 0) % SAMPLE_INTERVAL === 0
    );
  }

  /** Returns the first level at which a function accessed this combination of fields; 0 if this call is the first. */
  #firstSeen(of: number, places: number, level: number): number {
    const { tree, spareRoot } = this.#engine;
    const ofFunction = tree.grow(spareRoot, of);
    const node = ofFunction === 0 ? 0 : tree.grow(ofFunction, places);
    return node === 0 ? 0 : tree.put(node, level);
  }

  /** Adds a hash to the shared hash table. Returns false if it was already there. */
  #isNew(hash: number): boolean {
    const { audited } = this.#engine.memory;
    const key = hash === 0 ? 1 : hash;
    for (let at = avalanche(hash) & (AUDITED_SLOTS - 1); ; at = (at + 1) & (AUDITED_SLOTS - 1)) {
      // Other workers run this exchange concurrently. An entry is written only once, so exactly one worker inserts a
      // given hash, and that worker counts the evaluation.
      const found = Atomics.compareExchange(audited, at, 0, key);
      if (found === 0) return true;
      if (found === key) return false;
    }
  }
}

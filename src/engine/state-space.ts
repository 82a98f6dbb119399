/**
 * Every search sees states with their successors, a batch at a time.
 *
 * One per worker. It takes states from a range, looks up their effects, and makes successors in a batch, which a pass then
 * works off: breadth-first search stores them, others look them up. A pass goes through the batch in stages, so that
 * the cache misses of many successors overlap. A batch is all or nothing: when a part's id does not fit the layout, or a
 * table has no room for what is new, the states of the batch are kept for after the barrier and nothing has happened.
 *
 * A search knows nothing of trees, words and parts. For each successor it has the state that it comes from, the action,
 * and its representative.
 */
import type { Model } from "../spec/model/model.ts";
import type { IgnoredMessages } from "./ignore/ignored.ts";
import { BATCH_SIZE, type Batch, BLOCK_SIZE, type OpenBatch } from "./loop/batch.ts";
import { createLoop, type Loop } from "./loop/loop.ts";
import type { LoopEvents } from "./loop/successors.ts";
import type { PartStore } from "./parts/part-store.ts";
import type { Check } from "./properties/check.ts";
import type { Checks } from "./properties/checks.ts";
import { StateTable } from "./state-table.ts";
import { CONTROL, type SharedMemory } from "./store/memory.ts";
import { Canonicalizer } from "./symmetry/canonicalizer.ts";
import { ACTION_MASK, FAULT_FLAG } from "./transitions/entry-layout.ts";
import type { Transitions } from "./transitions/transitions.ts";

/** No state, and no state that was wanted before. */
const NONE = -(2 ** 31);

/** A pass works off the states of a range and their successors. */
export interface Pass extends LoopEvents {
  /** Whether the pass stores successors and asks nothing of those that were stored before; it then gets no representative of some. */
  readonly skipsKnown?: true;
  /**
   * Whether a state is expanded. All are, if it is left out. `isKnown`: it was wanted before, in a batch that was put off,
   * or is from `next`. Its slot, if it is wanted, will be `parentCount`.
   */
  readonly wants?: (state: number, isKnown: boolean) => boolean;
  /** Another state to expand that is not in the range, or that was left out when its turn came; -1 for none. */
  readonly next?: () => number;
  /** A constraint that excludes a successor, or throws: what was found, as bits. */
  readonly onExcluded: (check: Check, found: number) => void;
  /** Whether the workers must meet, for reasons of the pass. */
  readonly mustPause: () => boolean;
  /** Whether the pass is to end where it is. */
  readonly isOver: () => boolean;
  /** Whether there is room for all that the batch may add. */
  readonly hasRoom: () => boolean;
  /** Works the batch off. From here on all of it counts. */
  readonly work: () => void;
  /** Forgets what was noted of the batch. */
  readonly clear: () => void;
}

export class StateSpace implements Batch {
  readonly table: StateTable;
  readonly canonicalizer: Canonicalizer;
  /** States whose expansion was put off until after a barrier; as ~state, if they were wanted before. */
  readonly postponed: number[] = [];

  // The step that was loaded last: parts before and after it, and which locations it changed.
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly changed: Int32Array;

  readonly #memory: SharedMemory;
  readonly #parts: PartStore;
  readonly #transitions: Transitions;
  readonly #checks: Checks;
  readonly #makeLoop: (capacityMin: number) => Loop;
  #loop: Loop;
  #batch: OpenBatch;

  // The range: what this worker has taken of it.
  #at = 0;
  #end = 0;

  constructor(
    model: Model,
    memory: SharedMemory,
    parts: PartStore,
    transitions: Transitions,
    checks: Checks,
    ignored: IgnoredMessages,
  ) {
    this.#memory = memory;
    this.#parts = parts;
    this.#transitions = transitions;
    this.#checks = checks;
    this.table = new StateTable(memory, transitions);
    this.canonicalizer = new Canonicalizer(model, parts);
    const { table, canonicalizer } = this;
    this.#makeLoop = (capacityMin) =>
      createLoop(memory, { transitions, ignored, table, canonicalizer }, capacityMin);
    this.#loop = this.#makeLoop(0);
    this.#batch = this.#loop.batch;
    this.from = new Int32Array(model.slotCount);
    this.to = new Int32Array(model.slotCount);
    this.changed = new Int32Array(Math.floor(model.slotCount / 32) + 1);
  }

  get parentCount(): number {
    return this.#batch.parentCount;
  }

  get parents(): Int32Array {
    return this.#batch.parents;
  }

  get parentValues(): Int32Array {
    return this.#batch.parentValues;
  }

  get count(): number {
    return this.#batch.count;
  }

  get words(): Int32Array {
    return this.#batch.words;
  }

  get values(): Int32Array {
    return this.#batch.values;
  }

  get parentOf(): Int32Array {
    return this.#batch.parentOf;
  }

  get flags(): Int32Array {
    return this.#batch.flags;
  }

  get concerned(): Int32Array {
    return this.#batch.concerned;
  }

  get outside(): Uint8Array {
    return this.#batch.outside;
  }

  get ranks(): Int32Array {
    return this.#batch.ranks;
  }

  get targets(): Int32Array {
    return this.#batch.targets;
  }

  get isNew(): Uint8Array {
    return this.#batch.isNew;
  }

  get boundsHit(): number {
    return this.#batch.boundsHit;
  }

  get enabled(): Int32Array {
    return this.#batch.enabled;
  }

  get generated(): Int32Array {
    return this.#batch.generated;
  }

  /** After a barrier: takes over the layout and the tables. */
  refresh(): void {
    this.table.refresh();
    const { capacity, capacityWanted } = this.#batch;
    if (capacityWanted > capacity) {
      this.#loop = this.#makeLoop(capacityWanted);
      this.#batch = this.#loop.batch;
    }
    this.#loop.refresh();
  }

  /** Before a barrier: no batch is under way and no ids are held. */
  release(): void {
    this.table.release();
  }

  /** The id of the stored representative of a state, or -1. */
  find(ids: Int32Array): number {
    return this.locate(ids).state;
  }

  /** The same, and the rank of the renaming that gives the representative. */
  locate(state: Int32Array): { readonly state: number; readonly rank: number } {
    const { ids, rank } = this.canonicalizer.represented(state, this.#memory.arena);
    return { state: this.table.find(ids), rank };
  }

  // --- expansion -------------------------------------------------------------------------------------

  /** Expands states of the range [levelNext, levelEnd) until it is used up or a worker asks for a pause. */
  run(pass: Pass): void {
    const { control } = this.#memory;
    const span = control[CONTROL.levelEnd] - control[CONTROL.levelStart];
    const chunk = Math.max(1, Math.min(256, Math.floor(span / (64 * 8))));
    const again = this.postponed.splice(0);
    this.#at = this.#end = 0;
    for (;;) {
      const first = this.parentCount;
      let taken = 0;
      for (; taken < BLOCK_SIZE; taken++) {
        const state = again.length > 0 ? again.pop()! : this.#next(chunk);
        if (state !== NONE) {
          this.#prepare(state, pass);
          continue;
        }
        const other = pass.next?.() ?? -1;
        if (other < 0) break;
        this.#prepare(~other, pass);
      }
      // When the batch has been worked off, the pass may have other states to expand.
      if (taken === 0 && this.parentCount === 0) return;
      if (!this.#expandBlock(pass, first, taken < BLOCK_SIZE)) continue;
      for (const state of again) this.postponed.push(state);
      for (; this.#at < this.#end; this.#at++) this.postponed.push(this.#at);
      for (let other = pass.next?.() ?? -1; other >= 0; other = pass.next?.() ?? -1)
        this.postponed.push(~other);
      return;
    }
  }

  /** The next state of the range, or NONE. */
  #next(chunk: number): number {
    if (this.#at < this.#end) return this.#at++;
    const { control } = this.#memory;
    const end = control[CONTROL.levelEnd];
    if (control[CONTROL.levelNext] < end) {
      this.#at = Atomics.add(control, CONTROL.levelNext, chunk);
      this.#end = Math.min(end, this.#at + chunk);
      if (this.#at < this.#end) return this.#at++;
    }
    return NONE;
  }

  /** Has the loop expand a state with the next ones, if the pass wants it. `given`: as in `postponed`. */
  #prepare(given: number, pass: Pass): void {
    const state = given < 0 ? ~given : given;
    if (!this.table.has(state) || (pass.wants !== undefined && !pass.wants(state, given < 0))) return;
    this.#batch.parents[this.#batch.parentCount++] = state;
  }

  /** Expands the states from the slot `first` on; true if the worker must pause. `isLast`: works the batch off, whatever it has. */
  #expandBlock(pass: Pass, first: number, isLast: boolean): boolean {
    this.#loop.expandFrom(first, pass);
    const isFull =
      this.count >= BATCH_SIZE || this.parentCount >= BATCH_SIZE || this.#transitions.overflow || isLast;
    if (!isFull) return false;
    this.#flush(pass);
    return this.#mustPause(pass);
  }

  #mustPause(pass: Pass): boolean {
    const { control } = this.#memory;
    const { roots, inner } = this.table;
    if (
      pass.mustPause() ||
      roots.wantsGrowth ||
      inner.wantsGrowth ||
      this.#parts.needsResizing ||
      this.#transitions.needsResizing
    )
      Atomics.store(control, CONTROL.pause, 1);
    return Atomics.load(control, CONTROL.pause) !== 0;
  }

  // --- the batch -------------------------------------------------------------------------------------

  /** Works off the batch, or puts its states off when they need another layout or larger tables. */
  #flush(pass: Pass): void {
    if (this.parentCount > 0) {
      if (this.#isPossible(pass)) pass.work();
      else {
        for (let n = 0; n < this.parentCount; n++) this.postponed.push(~this.parents[n]);
        this.#transitions.overflow = false;
        Atomics.store(this.#memory.control, CONTROL.pause, 1);
      }
    }
    pass.clear();
    this.#loop.clear();
  }

  /** Whether the batch fits the layout and the tables. */
  #isPossible(pass: Pass): boolean {
    if (this.#transitions.overflow) return false;
    this.#noteOutside(pass);
    if (this.#loop.representatives.make(pass.skipsKnown === true, pass) && pass.hasRoom()) return true;
    this.#loop.representatives.forget();
    return false;
  }

  /** Finds the successors that a constraint excludes. */
  #noteOutside(pass: Pass): void {
    const bits = this.#checks.bitsOf("constraint");
    this.outside.fill(0, 0, this.count);
    if (bits === 0) return;
    for (let k = 0; k < this.count; k++) {
      if ((this.concerned[k] & bits) === 0) continue;
      this.loadStep(k);
      for (const check of this.#checks.all) {
        if (check.kind !== "constraint" || (check.bit & this.concerned[k]) === 0) continue;
        const found = this.#checks.evaluate(check, this.to, this.to, this.changed);
        if (found === 0) continue;
        this.outside[k] = 1;
        pass.onExcluded(check, found);
      }
    }
  }

  /** Loads the parts before and after a step of the batch, and which locations changed. */
  loadStep(k: number): void {
    const { from, to, table } = this;
    table.unpack(this.parentValues, this.parentOf[k] * table.valueCount, from);
    table.unpack(this.words, k * table.wordCount, to);
    this.changed.fill(0);
    for (let at = 0; at < from.length; at++)
      if (from[at] !== to[at]) this.changed[at >>> 5] |= 1 << (at & 31);
  }

  /** Whether a step of the batch changes the state at all; then it may still lead to the same representative. */
  isChange(k: number): boolean {
    const { wordCount, valueCount } = this.table;
    const before = this.parentOf[k] * valueCount;
    const after = k * wordCount;
    for (let w = 0; w < wordCount; w++)
      if (this.words[after + w] !== this.parentValues[before + w]) return true;
    return false;
  }

  /** Promises room for all successors of the batch, until `store`; false when a table must grow first. */
  reserve(): boolean {
    return this.#loop.stored.reserve();
  }

  /** Stores the representatives of all successors but those outside; returns how many are new. */
  store(): number {
    return this.#loop.stored.store();
  }

  /** Finds the representatives of all successors, for `targets`; what is outside is not stored. */
  lookUp(): void {
    this.#loop.stored.lookUp();
  }

  /** Whether the action of a successor is a fault. */
  isFault(k: number): boolean {
    return (this.flags[k] & FAULT_FLAG) !== 0;
  }

  /** The ordinal of the action that made a successor. */
  actionOf(k: number): number {
    return this.flags[k] & ACTION_MASK;
  }
}

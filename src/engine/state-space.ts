/**
 * Expands a range of stored states into batches of successors, and hands each batch to a pass. Each worker has one.
 *
 * Breadth-first search stores the successors, and other passes look them up. For each successor a pass sees the parent,
 * the action and the representative; it need not know about trees, words or parts. A batch is processed in stages, so
 * that cache misses overlap. A batch is atomic: if a part id does not fit the layout or a table is full, its states are
 * deferred until after the next barrier, and nothing is stored or counted.
 */
import type { Basis } from "./basis.ts";
import type { IgnoredMessages } from "./ignore/ignored.ts";
import { BATCH_SIZE, type Batch, BLOCK_SIZE, type OpenBatch } from "./loop/batch.ts";
import { type Loop, LoopMaker } from "./loop/loop.ts";
import type { LoopEvents } from "./loop/successors.ts";
import type { PartStore } from "./parts/part-store.ts";
import type { Check } from "./properties/check.ts";
import type { Checks } from "./properties/checks.ts";
import { StateTable } from "./state-table.ts";
import { CONTROL, type SharedMemory, workerCountOf } from "./store/memory.ts";
import { Canonicalizer } from "./symmetry/canonicalizer.ts";
import { ACTION_MASK, FAULT_FLAG } from "./transitions/entry-layout.ts";
import type { Transitions } from "./transitions/transitions.ts";

/** Means "no state". It differs from every state id and from every ~id. */
const NONE = -(2 ** 31);

/** In a narrow range, each worker gets about this many blocks, so that the workers finish at nearly the same time. */
const BLOCKS_PER_WORKER = 32;

/**
 * A worker claims up to this many consecutive ids, of states to expand or to store. Neighbouring states have many
 * successors in common, and only a worker that expands both finds these in its own caches.
 */
export const CLAIM_MAX = 2048;

/** A worker claims at most this fraction of its share of the unclaimed states, so that no worker ends long after the others. */
const CLAIM_SHARE = 1 / 4;

function blockSizeFor(span: number, workers: number): number {
  if (workers === 1) return BLOCK_SIZE;
  return Math.max(1, Math.min(BLOCK_SIZE, Math.floor(span / (workers * BLOCKS_PER_WORKER))));
}

/** A pass consumes the states of a range and their successors. */
export interface Pass extends LoopEvents {
  /** Set if the pass only stores successors. The loop then skips successors that it has handled recently. */
  readonly skipsKnown?: true;
  /**
   * Returns whether to expand a state. If absent, all are expanded. An accepted state gets batch index `parentCount`.
   * `isKnown` is true if the pass has accepted the state before: either the state's batch was deferred, or `next`
   * returned the state.
   */
  readonly wants?: (state: number, isKnown: boolean) => boolean;
  /** Returns an extra state to expand once the range is used up, such as one skipped earlier; -1 if there is none. */
  readonly next?: () => number;
  /** Called before each block. The pass may append accepted states, as ~state, to those that are expanded `first`. */
  readonly beforeBlock?: (first: number[]) => void;
  /** Called when a constraint excludes a successor or throws. `found`: the FOUND bits. */
  readonly onExcluded?: (check: Check, found: number) => void;
  /** Whether the pass needs a barrier. */
  readonly mustPause: () => boolean;
  /** Whether the pass must stop now. */
  readonly isOver: () => boolean;
  /** Whether the tables have room for everything that the batch may add. If absent, the pass adds nothing. */
  readonly hasRoom?: () => boolean;
  /** Processes the batch. From this call on, the batch can no longer be deferred. */
  readonly work: () => void;
  /** Discards the pass's data about the batch. */
  readonly clear?: () => void;
}

export class StateSpace {
  readonly table: StateTable;
  readonly canonicalizer: Canonicalizer;
  /** The states whose expansion is deferred until after a barrier; ~state if the pass has already accepted it. */
  readonly deferred: number[] = [];

  // The step that `loadStep` loaded last: the part ids before and after it, and a bitmap of the changed slots.
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly changed: Int32Array;
  /** The batch index of the parent in `from`, or -1. */
  #loadedParent = -1;

  readonly #memory: SharedMemory;
  readonly #parts: PartStore;
  readonly #transitions: Transitions;
  readonly #checks: Checks;
  readonly #constraints: readonly Check[];
  readonly #loops: LoopMaker;
  #loop: Loop;
  #batch: OpenBatch;

  // The chunk of the range that this worker has claimed.
  #at = 0;
  #end = 0;

  constructor(basis: Basis, transitions: Transitions, checks: Checks, ignored: IgnoredMessages) {
    const { model, parts, memory } = basis;
    this.#memory = memory;
    this.#parts = parts;
    this.#transitions = transitions;
    this.#checks = checks;
    this.#constraints = checks.all.filter(({ kind }) => kind === "constraint");
    this.table = new StateTable(memory, transitions);
    this.canonicalizer = new Canonicalizer(model, parts);
    const { table, canonicalizer } = this;
    this.#loops = new LoopMaker(memory, { transitions, ignored, table, canonicalizer });
    this.#loop = this.#loops.make(0);
    this.#batch = this.#loop.batch;
    this.from = new Int32Array(model.slotCount);
    this.to = new Int32Array(model.slotCount);
    this.changed = new Int32Array(Math.floor(model.slotCount / 32) + 1);
  }

  get batch(): Batch {
    return this.#batch;
  }

  /** Reloads the layout and the tables after a barrier. */
  refresh(): void {
    this.table.refresh();
    const { capacity, capacityWanted } = this.#batch;
    if (capacityWanted > capacity || this.#loops.hasFasterLoop) {
      this.#loop = this.#loops.make(Math.max(capacity, capacityWanted));
      this.#batch = this.#loop.batch;
    }
    this.#loop.refresh();
    this.#loadedParent = -1;
  }

  /** Gives up this worker's reserved ids. Call it before a barrier, with no batch in progress. */
  release(): void {
    this.table.release();
  }

  /** Returns the id of a state's stored representative, or -1. */
  find(ids: Int32Array): number {
    return this.locate(ids).state;
  }

  /** Like `find`, but also returns the rank of the permutation that gives the representative. */
  locate(state: Int32Array): { readonly state: number; readonly rank: number } {
    const { ids, rank } = this.canonicalizer.represented(state, this.#memory.arena);
    return { state: this.table.find(ids), rank };
  }

  /** Expands the states in [levelNext, levelEnd) until none is left or a worker requests a pause. */
  run(pass: Pass): void {
    const { control } = this.#memory;
    const span = control[CONTROL.levelEnd] - control[CONTROL.levelStart];
    const blockSize = blockSizeFor(span, 1 + control[CONTROL.joined]);
    // This is a stack. Reversing keeps the states in their order, and so keeps neighbours together.
    const again = this.deferred.splice(0).reverse();
    this.#at = this.#end = 0;
    for (;;) {
      const first = this.#batch.parentCount;
      let taken = 0;
      pass.beforeBlock?.(again);
      for (; taken < blockSize; taken++) {
        const state = again.length > 0 ? again.pop()! : this.#next();
        if (state !== NONE) {
          this.#prepare(state, pass);
          continue;
        }
        const other = pass.next?.() ?? -1;
        if (other < 0) break;
        this.#prepare(~other, pass);
      }
      // Do not return while the batch has parents, because processing them may make `pass.next` return more states.
      if (taken === 0 && this.#batch.parentCount === 0) return;
      if (!this.#expandBlock(pass, first, taken < blockSize)) continue;
      for (const state of again.reverse()) this.deferred.push(state);
      for (; this.#at < this.#end; this.#at++) this.deferred.push(this.#at);
      for (let other = pass.next?.() ?? -1; other >= 0; other = pass.next?.() ?? -1)
        this.deferred.push(~other);
      return;
    }
  }

  /** Returns the next state of the range, or NONE. */
  #next(): number {
    if (this.#at < this.#end) return this.#at++;
    const { control } = this.#memory;
    const end = control[CONTROL.levelEnd];
    const left = end - control[CONTROL.levelNext];
    if (left > 0) {
      const chunk = Math.min(CLAIM_MAX, Math.ceil((left * CLAIM_SHARE) / workerCountOf(this.#memory)));
      this.#at = Atomics.add(control, CONTROL.levelNext, chunk);
      this.#end = Math.min(end, this.#at + chunk);
      if (this.#at < this.#end) return this.#at++;
    }
    return NONE;
  }

  /** Adds a state to the batch if the pass wants it. `given` is ~state if the pass has already accepted it. */
  #prepare(given: number, pass: Pass): void {
    const state = given < 0 ? ~given : given;
    if (!this.table.has(state) || (pass.wants !== undefined && !pass.wants(state, given < 0))) return;
    this.#batch.parents[this.#batch.parentCount++] = state;
  }

  /** Expands the parents from index `first` on. Returns whether to pause. `isLast`: flush even a partial batch. */
  #expandBlock(pass: Pass, first: number, isLast: boolean): boolean {
    this.#loop.expandFrom(first, pass);
    const isFull =
      this.#batch.count >= BATCH_SIZE ||
      this.#batch.parentCount >= BATCH_SIZE ||
      this.#transitions.overflow ||
      isLast;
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

  /** Processes the batch, or defers its states if they need a wider bit layout or larger tables. */
  #flush(pass: Pass): void {
    if (this.#batch.parentCount > 0) {
      if (this.#isPossible(pass)) pass.work();
      else {
        for (let n = 0; n < this.#batch.parentCount; n++) this.deferred.push(~this.#batch.parents[n]);
        this.#transitions.overflow = false;
        Atomics.store(this.#memory.control, CONTROL.pause, 1);
      }
    }
    pass.clear?.();
    this.#loop.clear();
    this.#loadedParent = -1;
  }

  /** Computes the batch's representatives. Returns whether they fit the bit layout and the tables. */
  #isPossible(pass: Pass): boolean {
    if (this.#transitions.overflow) return false;
    const { representatives } = this.#loop;
    representatives.listFresh(pass.skipsKnown === true);
    this.#noteOutside(pass);
    if (representatives.make(pass.skipsKnown === true, pass) && (pass.hasRoom?.() ?? true)) return true;
    representatives.forget();
    return false;
  }

  /** Sets `outside` for each fresh successor that a constraint excludes. */
  #noteOutside(pass: Pass): void {
    const bits = this.#checks.bitsOf("constraint");
    this.#batch.outside.fill(0, 0, this.#batch.count);
    if (bits === 0) return;
    for (let f = 0; f < this.#batch.freshCount; f++) {
      const k = this.#batch.fresh[f];
      if ((this.#batch.concerned[k] & bits) === 0) continue;
      this.loadStep(k);
      for (const check of this.#constraints) {
        if ((check.bit & this.#batch.concerned[k]) === 0) continue;
        const found = this.#checks.evaluate(check, this.to, this.to, this.changed);
        if (found === 0) continue;
        this.#batch.outside[k] = 1;
        pass.onExcluded?.(check, found);
      }
    }
  }

  /** Loads successor `k` of the batch into `from`, `to` and `changed`. */
  loadStep(k: number): void {
    const { from, to, changed, table } = this;
    const { wordCount, shiftOf, maskOf, slotAt } = table;
    const { words, parentValues, parentOf } = this.#batch;
    const base = parentOf[k] * table.valueCount;
    if (this.#loadedParent !== parentOf[k]) table.unpack(parentValues, base, from);
    this.#loadedParent = parentOf[k];
    to.set(from);
    for (let word = 0; word < changed.length; word++) changed[word] = 0;
    for (let word = 0; word < wordCount; word++) {
      const after = words[k * wordCount + word];
      for (let difference = parentValues[base + word] ^ after; difference !== 0;) {
        const at = slotAt[32 * word + 31 - Math.clz32(difference)];
        difference &= ~(maskOf[at] << shiftOf[at]);
        to[at] = (after >>> shiftOf[at]) & maskOf[at];
        changed[at >>> 5] |= 1 << (at & 31);
      }
    }
  }

  /** Whether successor `k` differs from its parent, before symmetry reduction. */
  isChange(k: number): boolean {
    const { wordCount, valueCount } = this.table;
    const before = this.#batch.parentOf[k] * valueCount;
    const after = k * wordCount;
    for (let w = 0; w < wordCount; w++)
      if (this.#batch.words[after + w] !== this.#batch.parentValues[before + w]) return true;
    return false;
  }

  /** Whether step `k` changes one of `bits`, which holds pairs of a word and a mask. */
  changesAny(k: number, bits: readonly number[]): boolean {
    const { words, parentValues, parentOf } = this.#batch;
    const before = parentOf[k] * this.table.valueCount;
    const after = k * this.table.wordCount;
    for (let at = 0; at < bits.length; at += 2)
      if (((words[after + bits[at]] ^ parentValues[before + bits[at]]) & bits[at + 1]) !== 0) return true;
    return false;
  }

  /** Reserves room for all successors of the batch until `store`. Returns false if a table must grow first. */
  reserve(): boolean {
    return this.#loop.stored.reserve();
  }

  /** Stores the representatives of all successors within the constraints. Returns how many are new. */
  store(): number {
    return this.#loop.stored.store();
  }

  /** Fills `targets` with the ids of the successors' representatives; -1 for a successor outside the constraints. */
  lookUp(): void {
    this.#loop.stored.lookUp();
  }

  isFault(k: number): boolean {
    return (this.#batch.flags[k] & FAULT_FLAG) !== 0;
  }

  actionOf(k: number): number {
    return this.#batch.flags[k] & ACTION_MASK;
  }
}

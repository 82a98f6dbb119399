/**
 * The hot loop of a search: from stored states to their stored successors, on integers only.
 *
 * It has five stages: block, entries, successors, representatives, stored. Each is a closure over typed
 * arrays, created once per worker, so that V8 compiles the arrays as constants. Each innermost loop handles one slot or
 * action group for many states. So the layout stays in registers, branches are predictable, and cache misses overlap.
 * Transitions and Canonicalizer compute and cache any result that is not cached yet.
 *
 * A function must copy its arrays into locals before its first loop. If a closure variable is first read in or after a
 * loop, V8 does not treat it as a constant, and checks the array's kind, length and address at each access.
 */

import type { IgnoredMessages } from "../ignore/ignored.ts";
import type { StateTable } from "../state-table.ts";
import type { SharedMemory } from "../store/memory.ts";
import type { Canonicalizer } from "../symmetry/canonicalizer.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { createBatch, type OpenBatch } from "./batch.ts";
import { createBlock } from "./block.ts";
import { createEntries } from "./entries.ts";
import { createKeptLinks } from "./kept-links.ts";
import { recompiled } from "./recompiled.ts";
import { createRepresentatives, type Representatives } from "./representatives.ts";
import { createResults } from "./results.ts";
import { createStored, type SuccessorStore } from "./stored.ts";
import { createSuccessors, type LoopEvents } from "./successors.ts";

export interface Loop {
  readonly batch: OpenBatch;
  readonly representatives: Representatives;
  readonly stored: SuccessorStore;
  /** Reloads the bit layout of states and starts an empty batch. Called after a barrier. */
  refresh(): void;
  clear(): void;
  /** Expands at most one block of parents, from index `first` on. Stops early if it sets `Transitions.overflow`. */
  expandFrom(first: number, events: LoopEvents): void;
}

interface EngineParts {
  readonly transitions: Transitions;
  readonly ignored: IgnoredMessages;
  readonly table: StateTable;
  readonly canonicalizer: Canonicalizer;
}

/** From this many states on, a search gains more from a loop with its own code than the compiling costs. */
const OWN_CODE_STATES_MIN = 300_000;

/** The loops of this thread, in all its jobs, that run the code below and not a copy of it. */
let sharingCount = 0;

/**
 * Makes the loops of one search. V8 compiles a closure's arrays as constants only while no other closure has the same
 * code. So the later loops of a thread are about a fifth slower, unless their code is compiled again.
 */
export class LoopMaker {
  readonly #memory: SharedMemory;
  readonly #engine: EngineParts;
  #hasOwnCode = false;

  constructor(memory: SharedMemory, engine: EngineParts) {
    this.#memory = memory;
    this.#engine = engine;
  }

  /** Whether a new loop would be faster than the last one. */
  get hasFasterLoop(): boolean {
    return !this.#hasOwnCode && sharingCount > 1 && this.#engine.table.roots.idCount >= OWN_CODE_STATES_MIN;
  }

  make(capacityMin: number): Loop {
    this.#hasOwnCode ||= this.hasFasterLoop;
    if (!this.#hasOwnCode) sharingCount++;
    const create = this.#hasOwnCode ? recompiled(createLoop) : createLoop;
    return create(this.#memory, this.#engine, capacityMin);
  }
}

function createLoop(memory: SharedMemory, engine: EngineParts, capacityMin: number): Loop {
  const { transitions, ignored, table, canonicalizer } = engine;
  const { slotCount, actions } = transitions.model;
  const batch = createBatch(slotCount, canonicalizer.nameCount, actions.length, capacityMin);
  const block = createBlock(batch, table, canonicalizer, memory.arena);
  const entries = createEntries(batch, block, engine, memory);
  const results = createResults(transitions, ignored);
  const kept = createKeptLinks(ignored, table, transitions.operations);
  const successors = createSuccessors(batch, { block, entries, results, kept }, engine);
  const representatives = createRepresentatives(batch, table, canonicalizer, transitions);
  let { layout } = transitions;

  function clear(): void {
    batch.count = batch.parentCount = batch.boundsHit = 0;
    successors.clear();
  }

  return {
    batch,
    representatives,
    stored: createStored(batch, table),
    refresh(): void {
      if (layout !== transitions.layout) block.forget();
      layout = transitions.layout;
      batch.wordOf.set(table.wordOf);
      batch.shiftOf.set(table.shiftOf);
      batch.maskOf.set(table.maskOf);
      entries.refresh();
      results.refresh();
      kept.refresh();
      representatives.forget();
      clear();
    },
    clear,
    expandFrom(first, events): void {
      const size = batch.parentCount - first;
      if (size === 0) return;
      block.load(first, size);
      entries.find(first, size);
      successors.expand(first, size, events);
    },
  };
}

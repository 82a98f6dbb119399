/**
 * The loop in which a search spends its time: from stored states to their stored successors, in integers.
 *
 * It has five stages, a file each: block, entries, successors, representatives, stored. Each is a closure over typed arrays,
 * made once for each worker, so that V8 compiles it with the arrays as constants. A stage goes through many states in its
 * innermost loop, for one location or group at a time: the layout then stays in registers, branches repeat, and cache misses
 * overlap. For results that are not remembered yet it asks the classes, which remember them for the next time.
 *
 * A function takes its arrays into local names before its first loop. V8 finds out too late that a variable of the closure is a
 * constant if it is first read in or after a loop, and then checks the array's kind, length and address at each access.
 */

import type { IgnoredMessages } from "../ignore/ignored.ts";
import type { StateTable } from "../state-table.ts";
import type { SharedMemory } from "../store/memory.ts";
import type { Canonicalizer } from "../symmetry/canonicalizer.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { createBatch, type OpenBatch } from "./batch.ts";
import { createBlock } from "./block.ts";
import { createEntries } from "./entries.ts";
import { createRepresentatives, type Representatives } from "./representatives.ts";
import { createResults } from "./results.ts";
import { createStored, type Stored } from "./stored.ts";
import { createSuccessors, type LoopEvents } from "./successors.ts";

export interface Loop {
  readonly batch: OpenBatch;
  readonly representatives: Representatives;
  readonly stored: Stored;
  /** After a barrier: takes over the layout, and begins an empty batch. */
  refresh(): void;
  clear(): void;
  /** Expands the states of the batch from the slot `first` on, a block at most. Ends early if it sets `Transitions.overflow`. */
  expandFrom(first: number, events: LoopEvents): void;
}

export function createLoop(
  memory: SharedMemory,
  engine: {
    readonly transitions: Transitions;
    readonly ignored: IgnoredMessages;
    readonly table: StateTable;
    readonly canonicalizer: Canonicalizer;
  },
  capacityMin: number,
): Loop {
  const { transitions, ignored, table, canonicalizer } = engine;
  const { slotCount, actions } = transitions.model;
  const batch = createBatch(slotCount, canonicalizer.nameCount, actions.length, capacityMin);
  const block = createBlock(batch, table, canonicalizer, memory.arena);
  const entries = createEntries(batch, block, engine, memory);
  const results = createResults(transitions, ignored);
  const successors = createSuccessors(batch, { block, entries, results }, engine);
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

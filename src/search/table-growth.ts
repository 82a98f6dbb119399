/** Grows the shared tables and the bit layout of states. Everything except `reindex` runs in the serial section. */
import { growBits } from "../engine/layout.ts";
import { CapacityError } from "../engine/parts/capacity-error.ts";
import { CONTROL, headerOf } from "../engine/store/memory.ts";
import type { WorkerContext } from "./context.ts";
import { collectIfLarge } from "./threads/late-collection.ts";

/** The initial number of slots in each index of states. */
export const SLOTS_FIRST = 2 ** 18;

export function makeRoom(context: WorkerContext): void {
  const { control } = context;
  const { parts, tree, transitions, findings, space } = context.engine;
  control[CONTROL.makingRoom] = 1;
  parts.makeRoom();
  tree.makeRoom();
  transitions.makeRoom();
  transitions.regroup();
  if (control[CONTROL.layoutOverflow] === 1) relayout(context);
  // Indexes are not grown in advance: if one fills up in the middle of a level, the workers pause to grow it.
  const plans = [space.table.roots, space.table.inner].map((table) => table.planGrowth());
  plans.forEach(({ mustReindex }, n) => {
    if (mustReindex) control[CONTROL.reindex] |= 1 << n;
  });
  if (plans.some(({ fits }) => !fits)) findings.noteCapacity("states");
  if (parts.full) findings.noteCapacity("values");
  control[CONTROL.makingRoom] = 0;
}

/** Rebuilds the indexes that `makeRoom` has grown. Every worker does a share; `then` runs in the serial section. */
export function reindex(context: WorkerContext, then: () => void): void {
  const { control, barrier } = context;
  const { roots, inner } = context.engine.space.table;
  const { rank, size } = barrier;
  const tables = [roots, inner].filter((_, n) => (control[CONTROL.reindex] & (1 << n)) !== 0);
  collectIfLarge();
  for (const table of tables) table.clearShare(rank, size);
  barrier.meet(() => {});
  for (const table of tables) table.indexShare(rank, size);
  barrier.meet(() => {
    control[CONTROL.reindex] = 0;
    context.refresh();
    then();
  });
}

/** Inserts a state. Widens the bit layout of states and grows the indexes if needed. */
export function insertGrowing(context: WorkerContext, ids: Int32Array): void {
  const { table } = context.engine.space;
  while (table.insert(ids) < 0) {
    if (table.roots.full || table.inner.full) throw new CapacityError("states");
    relayout(context);
    context.refresh();
  }
  table.roots.growIfWanted();
  table.inner.growIfWanted();
}

/** Gives more bits to the state variables whose part ids no longer fit, and re-encodes all stored states. */
function relayout(context: WorkerContext): void {
  const { control, savepoint } = context;
  const { model, memory, parts, transitions, space } = context.engine;
  control[CONTROL.layoutOverflow] = 0;
  const { roots, inner } = space.table;
  const count = roots.idCount;
  const states: Int32Array = roots.pairs.slice(0, 2 * count);
  const reader = space.table.reader(states, inner.pairs.slice(0, 2 * inner.idCount));
  const { bits, bitsUsed, places } = transitions;
  if (!growBits(model, bits, bitsUsed, (kind) => parts.countOf(kind))) return;
  control[CONTROL.layoutVersion]++;
  transitions.entries.reset();
  const rewrite = (): void => {
    inner.clear();
    context.refresh();
    if (!space.table.rewriteAll(count, reader)) throw new CapacityError("states");
  };
  // With states on disk, the savepoint does not refer to any state in these tables, so the rewrite cannot affect it.
  if (savepoint === null || context.isOnDisk) rewrite();
  else savepoint.rewriting([bits, bitsUsed, places, headerOf(memory, "inner")], rewrite);
  roots.rebuild(roots.slotCount);
  context.refresh();
}

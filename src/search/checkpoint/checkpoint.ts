/**
 * What a checkpoint consists of, so that a later build can go on with it: names and numbers as JSON, and words for what there
 * is much of. Parts stand there by content, states as ids of parts, with the layout by which they are read.
 *
 * The thread that started the search writes it, from a savepoint (src/engine/store/savepoint.ts), and has no model. So the first
 * worker tells it an outline of the engine: where things stand in memory, and what they are called. The process that
 * goes on compares the outline with its own, and fills an engine that may keep everything elsewhere.
 *
 * Not in it, as all of it is found out again: indexes, hashes and signatures, remembered transitions and answers, the runs that
 * the audit keeps.
 */

import type { Engine } from "../../engine/engine.ts";
import { layoutIn } from "../../engine/layout.ts";
import { type CheckpointParts, CODES, PartStore, type PersistedKind } from "../../engine/parts/part-store.ts";
import type { Plans } from "../../engine/split/plan.ts";
import { CONTROL, headerOf, type SharedMemory, STATS } from "../../engine/store/memory.ts";
import { PairTable } from "../../engine/store/pair-table.ts";
import { beginningOf, type NamedWords, type Saved } from "../../engine/store/savepoint.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import { BFS } from "../bfs/control.ts";
import { DISK } from "../disk/control.ts";
import { type CheckpointFiles, StateFiles } from "../disk/state-files.ts";
import type { SearchResult } from "../result.ts";

/** Control words without which a search cannot go on, by the names that they have in a checkpoint. */
const PERSISTED = {
  levelStart: CONTROL.levelStart,
  levelEnd: CONTROL.levelEnd,
  levelNext: CONTROL.levelNext,
  levelCount: CONTROL.levelCount,
  storedBefore: BFS.storedBefore,
  boundsHit: BFS.boundsHit,
  onDisk: DISK.onDisk,
  returnedSame: CONTROL.returnedSame,
} as const;

const COUNTED = ["generated", "distinct", "boundTerminal", "expanded", "faultTerminal", "idle"] as const;

/** What the numbers in a checkpoint speak of: two searches with the same outline understand each other's. */
interface ModelSchema {
  readonly sets: readonly (readonly [name: string, size: number, isRenamed: boolean])[];
  /** With their first locations, and how many they have. */
  readonly variables: readonly (readonly [name: string, role: string, first: number, count: number])[];
  readonly actions: readonly string[];
  readonly instances: number;
  readonly checks: readonly (readonly [kind: string, name: string, instances: number])[];
  /** Bounds and budgets, in the order of their bits. */
  readonly limits: readonly string[];
  readonly kinds: readonly Pick<PersistedKind, "kind" | "form" | "members">[];
  /** Left out where no variable is split. */
  readonly plans?: Plans;
  /** Left out where `m.ignore` is switched off on no network. */
  readonly ignoreOff?: readonly IgnoreOff[];
}

/** What a thread without the model must know to write a checkpoint. */
export interface CheckpointSchema {
  readonly model: ModelSchema;
  readonly tables: readonly NamedWords[];
  readonly kinds: readonly PersistedKind[];
  readonly slotCount: number;
}

export function schemaOf(engine: Engine): CheckpointSchema {
  const { model, parts, checks, transitions, ignored, findings, values } = engine;
  const renamed = new Set(parts.names.sets);
  const kinds = parts.persisted;
  return {
    model: {
      sets: model.idSets.map((set) => [set.name, set.size, renamed.has(set)]),
      variables: model.variables.map((one) => [one.name, one.role, one.firstSlot, one.slotCount]),
      actions: model.actions.map(({ name }) => name),
      instances: transitions.instances.length,
      checks: checks.all.map(({ kind, name, instances }) => [kind, name, instances.length]),
      limits: transitions.boundNames,
      kinds: kinds.map(({ kind, form, members }) => ({ kind, form, members })),
      ...(Object.keys(values.plans).length > 0 && { plans: values.plans }),
      ...(model.ignoreOff.length > 0 && { ignoreOff: model.ignoreOff }),
    },
    tables: [checks, ignored, transitions, findings].flatMap(({ persisted }) => persisted),
    kinds,
    slotCount: model.slotCount,
  };
}

/** The part of a checkpoint that is JSON. The words are those of parts, levels, inner pairs and root pairs. */
export interface StoredSearch {
  readonly model: ModelSchema;
  readonly control: Readonly<Record<string, number>>;
  /** Whether no state of the last level had been expanded; and if some had, those that were passed over. */
  readonly isAtStart: boolean;
  readonly putOff: readonly number[];
  readonly counted: Readonly<Record<string, number>>;
  /** In how many states each action is enabled, and how many successors it gives. */
  readonly actions: readonly (readonly [enabled: number, generated: number])[];
  readonly tables: Readonly<Record<string, readonly number[]>>;
  readonly parts: CheckpointParts;
  readonly innerPairs: number;
  readonly rootPairs: number;
  /** Null where all states are in memory. */
  readonly files: CheckpointFiles | null;
}

export function storedSearch(schema: CheckpointSchema, saved: Saved): StoredSearch {
  const { model, tables, slotCount } = schema;
  const { control, stats, files } = saved;
  return {
    model,
    control: Object.fromEntries(Object.entries(PERSISTED).map(([name, at]) => [name, control[at]])),
    isAtStart: saved.isAtStart,
    putOff: [...saved.deferred],
    counted: Object.fromEntries(COUNTED.map((name) => [name, stats[STATS[name]]])),
    actions: model.actions.map((_, at) => [stats[STATS.first + 2 * at], stats[STATS.first + 2 * at + 1]]),
    tables: Object.fromEntries(
      tables.map(({ name, at, length }) => [name, [...saved.tables.subarray(at, at + length)]]),
    ),
    parts: {
      operations: CODES,
      kinds: model.kinds.map((kind) => ({ ...kind, count: saved.partCounts[kind.kind] })),
    },
    innerPairs: PairTable.countIn(headerOf(saved, "inner")),
    rootPairs: PairTable.countIn(headerOf(saved, "roots")),
    files: control[DISK.onDisk] === 0 ? null : StateFiles.storedIn(files, slotCount),
  };
}

/** The words of a checkpoint, in order; an array may have other words when the next is asked for. */
export function* storedWords(
  schema: CheckpointSchema,
  memory: SharedMemory,
  saved: Saved,
): Generator<Int32Array> {
  yield* PartStore.contentsIn(memory, saved, schema.kinds);
  yield beginningOf(memory.levels, 2 * saved.control[CONTROL.levelCount]);
  yield PairTable.storedIn(memory.inner, headerOf(saved, "inner"));
  yield PairTable.storedIn(memory.roots, headerOf(saved, "roots"));
}

/** What a search goes on from. */
export interface Checkpoint {
  readonly search: StoredSearch;
  /** Fills an array with the next words. */
  readonly fill: (into: Int32Array) => void;
}

/** Whether the numbers of a checkpoint mean the same here. */
export function isUnderstood({ search }: Checkpoint, { model, tables }: CheckpointSchema): boolean {
  return (
    JSON.stringify(search.model) === JSON.stringify(model) &&
    tables.every(({ name, length }) => search.tables[name]?.length === length || isAdded(search, name))
  );
}

/** Whether a table came after the engine of a checkpoint, and may begin empty. These are the flags of warnings about TLA+. */
function isAdded({ tables }: StoredSearch, name: string): boolean {
  return name === "slips" && tables[name] === undefined;
}

/** Serial, before the search: puts what another process had in its place, but for the states. */
export function restore(engine: Engine, { tables }: CheckpointSchema, { search, fill }: Checkpoint): void {
  const { memory, parts, checks } = engine;
  const { control, levels, stats } = memory;
  for (const [name, at] of Object.entries(PERSISTED)) control[at] = search.control[name];
  for (const name of COUNTED) stats[STATS[name]] = search.counted[name];
  for (const [at, counts] of search.actions.entries()) stats.set(counts, STATS.first + 2 * at);
  for (const { name, at } of tables) memory.tables.set(search.tables[name] ?? [], at);
  checks.restore();
  if (search.files !== null) new StateFiles(memory).restore(search.files);
  parts.restore(search.parts, wordsFrom(fill));
  fill(beginningOf(levels, 2 * search.control.levelCount));
}

/** Small numbers of words, each until the next are asked for. */
function wordsFrom(fill: Checkpoint["fill"]): (count: number) => Int32Array {
  let words = new Int32Array(1024);
  return (count) => {
    if (count > words.length) words = new Int32Array(2 * count);
    const some = words.subarray(0, count);
    fill(some);
    return some;
  };
}

/** Serial, after `restore` and when the engine has a layout: its states. False if there is no room for them. */
export function restoreStates({ space, memory }: Engine, checkpoint: Checkpoint, slots: number): boolean {
  const { innerPairs, rootPairs, tables } = checkpoint.search;
  if (memory.inner.length < 2 * innerPairs || memory.roots.length < 2 * rootPairs) return false;
  checkpoint.fill(beginningOf(memory.inner, 2 * innerPairs));
  checkpoint.fill(beginningOf(memory.roots, 2 * rootPairs));
  return space.table.restore(layoutIn(tables["layout of states"]), { innerPairs, rootPairs, slots });
}

/** A checkpoint that is there but of no use; the message says why. */
export class CheckpointError extends Error {
  override readonly name = "CheckpointError";
  /** Whether another `resume` on this machine can succeed, with other limits. */
  readonly hasRemedy: boolean;

  constructor(message: string, { hasRemedy = false } = {}) {
    super(message);
    this.hasRemedy = hasRemedy;
  }
}

const RESUMABLE: readonly string[] = ["states", "seconds", "memory", "interrupt", "capacity", "disk"];

/** Whether a search that ended so has more to find out than its result says. `keepGoing`: also after a violation. */
export function isResumable({ failure, stopped, verdict }: SearchResult, keepGoing: boolean): boolean {
  if (failure !== null) return failure.kind === "system" || failure.kind === "internal";
  return (verdict === "stopped" || keepGoing) && stopped !== null && RESUMABLE.includes(stopped.by);
}

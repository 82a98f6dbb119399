/**
 * The content of a checkpoint, in a form that a later build can resume: names and counts as JSON, bulk data as words.
 * The values of variables (parts) are stored by content. States are stored as packed part ids, with their bit layout.
 *
 * The main thread writes a checkpoint from an in-memory savepoint (src/engine/store/savepoint.ts). That thread has no
 * model, so the first worker sends it a schema with the name and memory address of each table. A resuming process
 * compares the stored schema with its own; only the addresses may differ.
 *
 * Derived data is not stored: indexes, hashes, signatures, cached transitions and answers, and the audit's samples.
 */

import type { Engine } from "../../engine/engine.ts";
import { layoutIn } from "../../engine/layout.ts";
import { CODES } from "../../engine/parts/operations.ts";
import {
  type CheckpointParts,
  contentsIn,
  type PersistedKind,
  persistedKinds,
  restoreParts,
} from "../../engine/parts/part-checkpoint.ts";
import type { Splits } from "../../engine/split/plan.ts";
import { stopTraits } from "../../engine/stop.ts";
import { CONTROL, headerOf, type SharedMemory, STATS } from "../../engine/store/memory.ts";
import { PairTable } from "../../engine/store/pair-table.ts";
import { beginningOf, type NamedWords, type Saved } from "../../engine/store/savepoint.ts";
import type { IgnoreOff, MessagesToKeep } from "../../spec/state/ignoring.ts";
import { AUDIT } from "../audit/control.ts";
import { BFS } from "../bfs/control.ts";
import { DISK } from "../disk/control.ts";
import { type CheckpointFiles, StateFiles } from "../disk/state-files.ts";
import type { SearchResult } from "../result.ts";
import { correctedIn } from "./corrected.ts";

/** The persisted control words, by their names in a checkpoint. */
const PERSISTED = {
  levelStart: CONTROL.levelStart,
  levelEnd: CONTROL.levelEnd,
  levelNext: CONTROL.levelNext,
  levelCount: CONTROL.levelCount,
  storedBefore: BFS.storedBefore,
  boundsHit: BFS.boundsHit,
  onDisk: DISK.onDisk,
  askedBySender: AUDIT.askedBySender,
} as const;

const COUNTED = ["generated", "distinct", "boundTerminal", "expanded", "excused"] as const;

/** Describes the model that wrote a checkpoint. A search can resume the checkpoint only if its own schema is equal. */
interface ModelSchema {
  readonly sets: readonly (readonly [name: string, size: number, isRenamed: boolean])[];
  /** Each variable has `count` slots, starting at slot `first`. */
  readonly variables: readonly (readonly [name: string, role: string, first: number, count: number])[];
  readonly actions: readonly string[];
  /** Absent for TLA+, whose instances are pieces of actions. They affect only speed, so another division may resume. */
  readonly instances?: number | undefined;
  readonly checks: readonly (readonly [kind: string, name: string, instances: number])[];
  /** Bounds and budgets, in the order of their bits. */
  readonly limits: readonly string[];
  readonly kinds: readonly Pick<PersistedKind, "kind" | "form" | "members">[];
  /** Absent if no variable is split. */
  readonly plans?: Splits;
  /** Absent unless `m.ignore` is switched off on some network. */
  readonly ignoreOff?: readonly IgnoreOff[];
  /** Absent unless an `m.ignore` without a test is past its first attempt. */
  readonly learned?: MessagesToKeep;
  /** The model's constructs that engines before 15 misread; absent if it has none. Their checkpoints then differ here. */
  readonly corrected?: readonly string[];
}

/** The data that a thread without the model needs to write a checkpoint. */
export interface CheckpointSchema {
  readonly model: ModelSchema;
  readonly tables: readonly NamedWords[];
  readonly kinds: readonly PersistedKind[];
  readonly slotCount: number;
}

export function schemaOf(engine: Engine, learned?: MessagesToKeep): CheckpointSchema {
  const { model, parts, checks, transitions, ignored, findings, values } = engine;
  const renamed = new Set(parts.names.sets);
  const kinds = persistedKinds(parts);
  const corrected = correctedIn(model);
  return {
    model: {
      sets: model.idSets.map((set) => [set.name, set.size, renamed.has(set)]),
      variables: model.variables.map((one) => [one.name, one.role, one.firstSlot, one.slotCount]),
      actions: model.actions.map(({ name }) => name),
      ...(model.frontEnd === null && { instances: transitions.instances.length }),
      checks: checks.all.map(({ kind, name, instances }) => [kind, name, instances.length]),
      limits: transitions.boundNames,
      kinds: kinds.map(({ kind, form, members }) => ({ kind, form, members })),
      ...(Object.keys(values.plans).length > 0 && { plans: values.plans }),
      ...(model.ignoreOff.length > 0 && { ignoreOff: model.ignoreOff }),
      ...(learned && { learned }),
      ...(corrected.length > 0 && { corrected }),
    },
    tables: [checks.reads, ignored, transitions, findings].flatMap(({ persisted }) => persisted),
    kinds,
    slotCount: model.slotCount,
  };
}

/** The JSON part of a checkpoint. The binary file holds the parts, the levels, and the two tables that store states. */
export interface StoredSearch {
  readonly model: ModelSchema;
  readonly control: Readonly<Record<string, number>>;
  /** True if no state of the last level was expanded yet. Otherwise `putOff` lists the level's deferred states. */
  readonly isAtStart: boolean;
  readonly putOff: readonly number[];
  readonly counted: Readonly<Record<string, number>>;
  /** In how many states each action is enabled, and how many successors it gives. */
  readonly actions: readonly (readonly [enabled: number, generated: number])[];
  readonly tables: Readonly<Record<string, readonly number[]>>;
  readonly parts: CheckpointParts;
  readonly innerPairs: number;
  readonly rootPairs: number;
  /** Null if all states are in memory. */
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

/** Yields the words of a checkpoint, in order. An array may be overwritten when the next one is requested. */
export function* storedWords(
  schema: CheckpointSchema,
  memory: SharedMemory,
  saved: Saved,
): Generator<Int32Array> {
  yield* contentsIn(memory, saved, schema.kinds);
  yield beginningOf(memory.levels, 2 * saved.control[CONTROL.levelCount]);
  yield PairTable.storedIn(memory.inner, headerOf(saved, "inner"));
  yield PairTable.storedIn(memory.roots, headerOf(saved, "roots"));
}

export interface Checkpoint {
  readonly search: StoredSearch;
  /** The ENGINE of the version that wrote it. */
  readonly engine: number;
  /** Fills an array with the next words of the checkpoint's binary file. */
  readonly fill: (into: Int32Array) => void;
}

/** Returns whether the checkpoint has the schema of this search. */
export function isUnderstood({ search }: Checkpoint, { model, tables }: CheckpointSchema): boolean {
  // The table "slips" (TLA+ warnings) may be missing, because old checkpoints lack it. It then starts empty.
  const fits = ({ name, length }: NamedWords): boolean =>
    search.tables[name] === undefined ? name === "slips" : search.tables[name].length === length;
  const stored = model.instances === undefined ? { ...search.model, instances: undefined } : search.model;
  return JSON.stringify(stored) === JSON.stringify(model) && tables.every(fits);
}

/** Loads everything except the states. Runs in the serial section, before the search. */
export function restore(engine: Engine, { tables }: CheckpointSchema, { search, fill }: Checkpoint): void {
  const { memory, parts, checks } = engine;
  const { control, levels, stats } = memory;
  for (const [name, at] of Object.entries(PERSISTED)) control[at] = search.control[name] ?? 0;
  for (const name of COUNTED) stats[STATS[name]] = search.counted[name] ?? 0;
  for (const [at, counts] of search.actions.entries()) stats.set(counts, STATS.first + 2 * at);
  for (const { name, at } of tables) memory.tables.set(search.tables[name] ?? [], at);
  checks.reads.restore();
  if (search.files !== null) new StateFiles(memory).restore(search.files);
  restoreParts(parts, search.parts, wordsFrom(fill));
  fill(beginningOf(levels, 2 * search.control.levelCount));
}

/** Returns a function that reads the next `count` words. Its result is valid until its next call. */
function wordsFrom(fill: Checkpoint["fill"]): (count: number) => Int32Array {
  let words = new Int32Array(1024);
  return (count) => {
    if (count > words.length) words = new Int32Array(2 * count);
    const some = words.subarray(0, count);
    fill(some);
    return some;
  };
}

/** Loads the states; returns false if they do not fit. Call it after `restore` and after refreshing the engine. */
export function restoreStates({ space, memory }: Engine, checkpoint: Checkpoint, slots: number): boolean {
  const { innerPairs, rootPairs, tables } = checkpoint.search;
  if (memory.inner.length < 2 * innerPairs || memory.roots.length < 2 * rootPairs) return false;
  checkpoint.fill(beginningOf(memory.inner, 2 * innerPairs));
  checkpoint.fill(beginningOf(memory.roots, 2 * rootPairs));
  return space.table.restore(layoutIn(tables["layout of states"]), { innerPairs, rootPairs, slots });
}

/** A checkpoint exists but cannot be used. */
export class CheckpointError extends Error {
  override readonly name = "CheckpointError";
  /** Whether another `resume` on this machine can succeed, with other limits. */
  readonly hasRemedy: boolean;

  constructor(message: string, { hasRemedy = false } = {}) {
    super(message);
    this.hasRemedy = hasRemedy;
  }
}

/** Returns whether resuming a search with this result could find more. `keepGoing`: see SearchOptions. */
export function isResumable(
  { failure, stopped, violations }: Omit<SearchResult, "verdict">,
  keepGoing: boolean,
): boolean {
  if (failure !== null) return failure.kind === "system" || failure.kind === "internal";
  return (violations.length === 0 || keepGoing) && stopTraits(stopped).resumes;
}

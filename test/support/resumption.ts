/** Searches in this thread that have their states on disk, and searches that another process goes on with. */

import { ENGINE } from "../../src/base/formats.ts";
import { Engine } from "../../src/engine/engine.ts";
import type { SharedMemory } from "../../src/engine/store/memory.ts";
import { Savepoint } from "../../src/engine/store/savepoint.ts";
import {
  type Checkpoint,
  type StoredSearch,
  schemaOf,
  storedSearch,
  storedWords,
} from "../../src/search/checkpoint/checkpoint.ts";
import type { CheckpointOptions } from "../../src/search/checkpoint/options.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { TestOptions } from "./engine.ts";
import { DEFAULTS, type Explored, explore, memoryFor, reusedMemory } from "./engine.ts";
import { MemoryStorage } from "./storage.ts";

type Options = TestOptions;

const IN_MEMORY: CheckpointOptions = { directory: "", everySeconds: 0, resume: false, isDisk: false };

/** States go to disk when so many are in memory. */
export function keeping(statesInMemory: number, resume = false): CheckpointOptions {
  return { ...IN_MEMORY, resume, isDisk: true, statesInMemory };
}

/** What another process would read from a file. */
function keptIn(model: Model, options: Options, memory: SharedMemory): () => Checkpoint {
  const outline = schemaOf(new Engine(model, memory, { ...DEFAULTS, symmetry: true, ...options }, 0));
  const savepoint = new Savepoint(memory);
  const saved = savepoint.of(savepoint.read()!);
  const search = JSON.parse(JSON.stringify(storedSearch(outline, saved))) as StoredSearch;
  const words = Int32Array.from(Array.from(storedWords(outline, memory, saved), (some) => [...some]).flat());
  let at = 0;
  const fill = (into: Int32Array): void => {
    into.set(words.subarray(at, at + into.length));
    at += into.length;
  };
  return () => ({ search, fill, engine: ENGINE });
}

/**
 * Searches as far as a limit allows, and from there on with other memory. `changed`: what the second process finds in place of
 * what the first has written.
 */
export function resumed(
  model: Model,
  options: Options,
  limit: Options,
  changed = (search: StoredSearch): StoredSearch => search,
  engine = ENGINE,
): Explored {
  const first = reusedMemory(model, 1);
  explore(model, { ...options, ...limit, checkpoint: IN_MEMORY }, first);
  const { search, fill } = keptIn(model, options, first)();
  const checkpoint = { ...IN_MEMORY, resume: true };
  const kept = (): Checkpoint => ({ search: changed(search), fill, engine });
  return explore(model, { ...options, checkpoint }, reusedMemory(model, 2), null, kept);
}

/** The same from the last savepoint of a search that `kill` runs, and ends at any moment. */
export function resumedAfterKill(
  model: Model,
  kill: (search: () => void, memory: SharedMemory) => void,
): Explored {
  const first = memoryFor(model);
  kill(() => explore(model, { checkpoint: IN_MEMORY }, first), first);
  const checkpoint = { ...IN_MEMORY, resume: true };
  return explore(model, { checkpoint }, reusedMemory(model, 2), null, keptIn(model, {}, first));
}

export function onDisk(model: Model, options: Options, statesInMemory: number): Explored {
  const checkpoint = keeping(statesInMemory);
  return explore(model, { ...options, checkpoint }, reusedMemory(model, 3, true), new MemoryStorage());
}

/** The same, and another process goes on where a limit ended the first. */
export function resumedOnDisk(
  model: Model,
  options: Options,
  statesInMemory: number,
  limit: Options & { readonly changed?: (search: StoredSearch) => StoredSearch },
): Explored {
  const { changed = (search) => search, ...limits } = limit;
  const storage = new MemoryStorage();
  const first = reusedMemory(model, 3, true);
  explore(model, { ...options, ...limits, checkpoint: keeping(statesInMemory) }, first, storage);
  const { search, fill } = keptIn(model, options, first)();
  return explore(
    model,
    { ...options, checkpoint: keeping(statesInMemory, true) },
    reusedMemory(model, 4, true),
    new MemoryStorage(storage),
    () => ({ search: changed(search), fill, engine: ENGINE }),
  );
}

/** All but what depends on where the states are, and on who was asked what. */
export function lasting(outcomes: Explored): unknown {
  const { storedBytes: _, ties: __, isOnDisk: ___, growing: ____, audit: _____, ...rest } = outcomes;
  return rest;
}

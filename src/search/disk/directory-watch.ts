/**
 * Monitors the directory of a search on disk, from the main thread. Removes unused state files. If the disk is filling
 * up, stops the search early enough that the states in memory can still be saved.
 */
import { statfs } from "node:fs/promises";
import type { Store } from "../../base/files/store.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, headerOf, type SharedMemory } from "../../engine/store/memory.ts";
import { PairTable } from "../../engine/store/pair-table.ts";
import type { Savepoint } from "../../engine/store/savepoint.ts";
import { DISK } from "./control.ts";
import { SPARE_BYTES } from "./disk-states.ts";
import { HOLDS, numberInName, StateFiles } from "./state-files.ts";

const LOOK_MS = 500;

export interface DirectoryWatch {
  /** `checkpointed` holds the numbers of the state files that the last checkpoint needs. */
  look(now: number, checkpointed: ReadonlySet<number>): void;
  /** Removes the state files that the checkpoint and the in-memory savepoint do not need. Call after workers end. */
  end(checkpointed: ReadonlySet<number>): Promise<void>;
}

export function directoryWatch(store: Store, memory: SharedMemory, savepoint: Savepoint): DirectoryWatch {
  let lookedAt = 0;
  /** The version that the in-memory savepoint had when unused files were last removed. */
  let tidied = 0;
  let looking: Promise<void> | null = null;
  return { look, end };

  function look(now: number, checkpointed: ReadonlySet<number>): void {
    if (memory.control[DISK.onDisk] === 0 || looking !== null) return;
    if (now < lookedAt + LOOK_MS) return;
    lookedAt = now;
    looking = tidyAndMeasure(checkpointed)
      // Errors are ignored here. If they matter, a later write fails and is reported.
      .catch(() => {})
      .finally(() => {
        looking = null;
      });
  }

  async function end(checkpointed: ReadonlySet<number>): Promise<void> {
    await looking;
    const saved = savepoint.read();
    const named = saved === null ? checkpointed : StateFiles.namedIn(savepoint.of(saved).files).numbers;
    await remove((number) => !named.has(number) && !checkpointed.has(number)).catch(() => {});
  }

  async function remove(isUnused: (number: number) => boolean): Promise<void> {
    for (const name of store.names()) {
      const number = numberInName(name);
      if (number !== null && isUnused(number)) await store.removeLarge(name);
    }
  }

  async function tidyAndMeasure(checkpointed: ReadonlySet<number>): Promise<void> {
    const { version } = savepoint;
    const saved = version === tidied ? null : savepoint.read();
    if (saved !== null) {
      tidied = version;
      const { numbers, next } = StateFiles.namedIn(savepoint.of(saved).files);
      await remove((number) => number < next && !numbers.has(number) && !checkpointed.has(number));
    }
    const { bavail, bsize } = await statfs(store.directory);
    const { control } = memory;
    if (bavail * bsize < bytesNeeded() && control[CONTROL.interrupt] === STOP.none)
      control[CONTROL.interrupt] = STOP.disk;
  }

  /** Estimates the disk space that saving the search would need now. */
  function bytesNeeded(): number {
    const files = new StateFiles(memory);
    const count = files.all(HOLDS.states).reduce((sum, file) => sum + file.count, 1);
    const inMemory = PairTable.countIn(headerOf(memory, "roots"));
    return SPARE_BYTES + (1.5 * inMemory * files.knownBytes) / count;
  }
}

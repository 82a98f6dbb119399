/**
 * Monitors the directory of a search on disk, from the main thread. Removes unused state files. If the disk is filling
 * up, stops the search early enough that the states in memory can still be saved.
 */
import { readdir, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, headerOf, type SharedMemory } from "../../engine/store/memory.ts";
import { PairTable } from "../../engine/store/pair-table.ts";
import type { Savepoint } from "../../engine/store/savepoint.ts";
import { DISK } from "./control.ts";
import { SPARE_BYTES } from "./disk-states.ts";
import { HOLDS, numberInName, StateFiles } from "./state-files.ts";

const LOOK_MS = 500;

export class DirectoryWatch {
  readonly #directory: string;
  readonly #memory: SharedMemory;
  readonly #savepoint: Savepoint;
  #lookedAt = 0;
  /** The version that the in-memory savepoint had when unused files were last removed. */
  #tidied = 0;
  #looking: Promise<void> | null = null;

  constructor(directory: string, memory: SharedMemory, savepoint: Savepoint) {
    this.#directory = directory;
    this.#memory = memory;
    this.#savepoint = savepoint;
  }

  /** `checkpointed` holds the numbers of the state files that the last checkpoint needs. */
  look(now: number, checkpointed: ReadonlySet<number>): void {
    if (this.#memory.control[DISK.onDisk] === 0 || this.#looking !== null) return;
    if (now < this.#lookedAt + LOOK_MS) return;
    this.#lookedAt = now;
    this.#looking = this.#look(checkpointed)
      // Errors are ignored here. If they matter, a later write fails and is reported.
      .catch(() => {})
      .finally(() => {
        this.#looking = null;
      });
  }

  /** Removes the state files that the checkpoint and the in-memory savepoint do not need. Call after workers end. */
  async end(checkpointed: ReadonlySet<number>): Promise<void> {
    await this.#looking;
    const saved = this.#savepoint.read();
    const named = saved === null ? checkpointed : StateFiles.namedIn(this.#savepoint.of(saved).files).numbers;
    await this.#remove((number) => !named.has(number) && !checkpointed.has(number)).catch(() => {});
  }

  async #remove(isUnused: (number: number) => boolean): Promise<void> {
    for (const name of await readdir(this.#directory)) {
      const number = numberInName(name);
      if (number !== null && isUnused(number)) await rm(join(this.#directory, name), { force: true });
    }
  }

  async #look(checkpointed: ReadonlySet<number>): Promise<void> {
    const { version } = this.#savepoint;
    const saved = version === this.#tidied ? null : this.#savepoint.read();
    if (saved !== null) {
      this.#tidied = version;
      const { numbers, next } = StateFiles.namedIn(this.#savepoint.of(saved).files);
      await this.#remove((number) => number < next && !numbers.has(number) && !checkpointed.has(number));
    }
    const { bavail, bsize } = await statfs(this.#directory);
    const { control } = this.#memory;
    if (bavail * bsize < this.#bytesNeeded() && control[CONTROL.interrupt] === STOP.none)
      control[CONTROL.interrupt] = STOP.disk;
  }

  /** Estimates the disk space that saving the search would need now. */
  #bytesNeeded(): number {
    const files = new StateFiles(this.#memory).all(HOLDS.states);
    const count = files.reduce((sum, file) => sum + file.count, 1);
    const bytes = files.reduce((sum, file) => sum + file.byteCount, 0);
    const inMemory = PairTable.countIn(headerOf(this.#memory, "roots"));
    return SPARE_BYTES + (1.5 * inMemory * bytes) / count;
  }
}

/** Keeps state files in a directory. Each worker has its own instance, and closes its files after use. */

import { closeSync, openSync, readSync, statfsSync } from "node:fs";
import { Store } from "../../base/files/store.ts";
import { STATE_FILE } from "./state-files.ts";
import { type Storage, StorageError } from "./storage.ts";

export class DirectoryStorage implements Storage {
  readonly #store: Store;
  /** The names of the files that this worker has written to. A file with any other name may be from a killed run. */
  readonly #begun = new Set<string>();
  readonly #reading = new Map<string, number>();

  constructor(directory: string) {
    this.#store = new Store(directory, STATE_FILE);
  }

  append(file: string, bytes: Uint8Array): void {
    this.#tried("write to", () => {
      // Before the first write, remove any file of this name that a killed run has left. Do not truncate it instead:
      // it may be a hard link to a file that another checkpoint needs.
      if (!this.#begun.has(file)) this.#store.remove(file);
      this.#begun.add(file);
      this.#store.append(file, bytes);
    });
  }

  read(file: string, position: number, into: Uint8Array): number {
    return this.#tried("read", () => {
      const handle = this.#reading.getOrInsertComputed(file, () => openSync(this.#store.pathOf(file), "r"));
      return readSync(handle, into, 0, into.length, position);
    });
  }

  free(): number {
    return this.#tried("use", () => {
      const { bavail, bsize } = statfsSync(this.#store.directory);
      return bavail * bsize;
    });
  }

  close(): void {
    for (const handle of this.#reading.values()) closeSync(handle);
    this.#reading.clear();
  }

  #tried<Done>(what: string, use: () => Done): Done {
    try {
      return use();
    } catch (error) {
      throw new StorageError(`cannot ${what} ${this.#store.directory}: ${(error as Error).message}`);
    }
  }
}

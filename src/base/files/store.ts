/**
 * The files that dscheck keeps in a directory of the user, such as a checkpoint or a cache. dscheck chooses their names.
 * A store lists, writes and removes only files with such names, so the user's other files are safe.
 */
import {
  appendFileSync,
  closeSync,
  copyFileSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmdirSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { type FileHandle, open, rm } from "node:fs/promises";
import { join } from "node:path";
import { assert } from "../assert.ts";
import { removeFile, replaceFile } from "./portable.ts";
import { writeWhole } from "./whole-file.ts";

export class Store {
  readonly directory: string;
  readonly #patterns: readonly RegExp[];

  /** Each pattern matches whole names. It should be so narrow that no user would give a file such a name. */
  constructor(directory: string, ...patterns: readonly RegExp[]) {
    this.directory = directory;
    this.#patterns = patterns;
  }

  /** Creates the directory and its parents, if they are missing. */
  prepare(mode?: number): void {
    mkdirSync(this.directory, { recursive: true, mode });
  }

  /** Returns the names of the store's files; none if the directory is missing. */
  names(): string[] {
    try {
      return readdirSync(this.directory).filter((name) => this.#owns(name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
      throw error;
    }
  }

  pathOf(name: string): string {
    assert(this.#owns(name), "a store uses only its own names", name);
    return join(this.directory, name);
  }

  /** Replaces a file in one step, so other processes may read it meanwhile. */
  write(name: string, text: string): void {
    writeWhole(this.pathOf(name), text);
  }

  /** Writes a new file through to the disk. Throws if the file exists. */
  create(name: string, text: string): void {
    writeFileSync(this.pathOf(name), text, { flag: "wx", flush: true });
  }

  /** Returns the descriptor of a new file. Throws if the file exists. Leaves no file if the disk is full. */
  openNew(name: string, text = ""): number {
    const descriptor = openSync(this.pathOf(name), "wx");
    try {
      writeFileSync(descriptor, text);
      return descriptor;
    } catch (error) {
      closeSync(descriptor);
      this.remove(name);
      throw error;
    }
  }

  /** Opens a new file (`wx`) or an existing one (`r+`) for `use`, and syncs it to disk afterwards. */
  syncing<Done>(name: string, flags: "wx" | "r+", use: (handle: FileHandle) => Promise<Done>): Promise<Done> {
    return syncing(this.pathOf(name), flags, use);
  }

  /** Makes a rename survive a power loss. Some systems cannot sync a directory, so errors are ignored. */
  async syncDirectory(): Promise<void> {
    await syncing(this.directory, "r", async () => {}).catch(() => {});
  }

  append(name: string, content: string | Uint8Array): void {
    appendFileSync(this.pathOf(name), content);
  }

  truncate(name: string, bytes: number): void {
    truncateSync(this.pathOf(name), bytes);
  }

  /** Adds a hard link to the file `from`. Throws if `name` exists. */
  link(from: string, name: string): void {
    linkSync(from, this.pathOf(name));
  }

  copy(from: string, name: string): void {
    copyFileSync(from, this.pathOf(name));
  }

  rename(from: string, to: string): void {
    replaceFile(this.pathOf(from), this.pathOf(to));
  }

  /** Removes a file if it exists. */
  remove(name: string): void {
    removeFile(this.pathOf(name));
  }

  /** Like `remove`, for a large file, whose removal would block the thread. */
  removeLarge(name: string): Promise<void> {
    return rm(this.pathOf(name), { force: true });
  }

  #owns(name: string): boolean {
    return this.#patterns.some((pattern) => pattern.test(name));
  }
}

export function removeIfEmpty(directory: string): void {
  try {
    rmdirSync(directory);
  } catch {
    // The directory holds files, or is already gone.
  }
}

async function syncing<Done>(
  path: string,
  flags: string,
  use: (handle: FileHandle) => Promise<Done>,
): Promise<Done> {
  const handle = await open(path, flags);
  try {
    const done = await use(handle);
    await handle.sync();
    return done;
  } finally {
    await handle.close();
  }
}

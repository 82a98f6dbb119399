/** Writes the checkpoints of one search, one at a time, from the main thread while the workers continue. */

import { endianness } from "node:os";
import { crc32 } from "node:zlib";
import { removeIfEmpty, type Store } from "../../base/files/store.ts";
import { ENGINE, FORMATS } from "../../base/formats.ts";
import { CONTROL, type SharedMemory, STATS } from "../../engine/store/memory.ts";
import { Savepoint } from "../../engine/store/savepoint.ts";
import { type DirectoryWatch, directoryWatch } from "../disk/directory-watch.ts";
import { numberInName, StateFiles } from "../disk/state-files.ts";
import type { Plan } from "../plan/plan.ts";
import { type CheckpointSchema, storedSearch, storedWords } from "./checkpoint.ts";
import type { PlanMarks } from "./checkpoint-file.ts";
import { manifestText, PIECE_BYTES, readManifest, type StoredFile } from "./checkpoint-file.ts";
import { CHECKPOINT } from "./control.ts";
import { checkpointStore, isRandomName, MANIFEST, newTemporaryName, newWordsName } from "./file-names.ts";
import type { CheckpointOptions } from "./options.ts";
import { marksOf } from "./stored-plan.ts";

/** How long the writer waits for a new in-memory savepoint. After that, it writes the existing savepoint. */
const MEETING_MS = 5000;

/** The interval at which the writer checks whether a checkpoint is due. */
const LOOK_MS = 50;

/** The minimum wait after a failed write. */
const RETRY_MS = 10_000;

/** Yields the bytes of all regions in pieces of `pieceBytes`, except the last. The buffer is reused. */
export function* piecesOf(regions: Iterable<Int32Array>, pieceBytes = PIECE_BYTES): Generator<Uint8Array> {
  const piece = new Uint8Array(pieceBytes);
  let filled = 0;
  for (const region of regions)
    for (let at = 0; at < region.byteLength;) {
      const length = Math.min(piece.length - filled, region.byteLength - at);
      piece.set(new Uint8Array(region.buffer, region.byteOffset + at, length), filled);
      at += length;
      filled += length;
      if (filled < piece.length) continue;
      yield piece;
      filled = 0;
    }
  yield piece.subarray(0, filled);
}

export interface WriterHooks {
  readonly about: unknown;
  readonly onFailed: (why: string, isOver: boolean) => void;
  /** Returns the time that the search has taken so far. */
  readonly seconds: () => number;
}

export class CheckpointWriter {
  readonly #store: Store;
  readonly #everyMs: number;
  readonly #marks: PlanMarks;
  readonly #hooks: WriterHooks;
  #memory: SharedMemory | null = null;
  #savepoint: Savepoint | null = null;
  /** Null until the first worker has sent it. */
  schema: CheckpointSchema | null = null;
  #directoryWatch: DirectoryWatch | null = null;
  #timer: NodeJS.Timeout | null = null;
  #dueAt: number;
  /** When the writer asked for a savepoint, and the savepoint's version at that time. */
  #asked: { readonly at: number; readonly version: number } | null = null;
  /** The savepoint that was written last. */
  #written: Int32Array | null = null;
  #writing: Promise<void> | null = null;
  #isOver = false;
  #hasEnded = false;
  #failed = "";
  /** The numbers of the state files in the last checkpoint. */
  #named: ReadonlySet<number> = new Set();
  /** The state files that are already synced to disk, by name. They no longer change. */
  readonly #synced = new Map<string, StoredFile>();

  constructor({ directory, everySeconds }: CheckpointOptions, plan: Plan, hooks: WriterHooks) {
    this.#store = checkpointStore(directory);
    this.#marks = marksOf(plan);
    // Keep the state files of an existing checkpoint until a new one is written, even if the search restarts.
    const before = readManifest(directory)?.stateFiles ?? [];
    this.#named = new Set(before.map(({ name }) => numberInName(name)!));
    for (const file of before) this.#synced.set(file.name, file);
    this.#everyMs = everySeconds * 1000;
    this.#hooks = hooks;
    this.#dueAt = performance.now() + this.#everyMs;
  }

  begin(memory: SharedMemory): void {
    this.#memory = memory;
    this.#savepoint = new Savepoint(memory);
    this.#directoryWatch = directoryWatch(this.#store, memory, this.#savepoint);
    this.#timer = setInterval(() => this.#look(), LOOK_MS);
  }

  /** Call it when the workers have ended. With `isResumable`, writes a last checkpoint. */
  async end(isResumable: boolean): Promise<void> {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#isOver = !isResumable;
    await this.#writing;
    await this.#directoryWatch?.end(this.#named);
    this.#hasEnded = true;
    if (isResumable && this.#isNew) {
      await this.#write();
      await this.#directoryWatch?.end(this.#named);
    }
    removeIfEmpty(this.#store.directory);
  }

  /** Whether the latest in-memory savepoint has yet to be written as a checkpoint. */
  get #isNew(): boolean {
    const savepoint = this.#savepoint;
    if (savepoint === null || this.schema === null || savepoint.version === 0) return false;
    return this.#written === null || !savepoint.isLast(this.#written);
  }

  #look(): void {
    const now = performance.now();
    if (this.#writing !== null) return;
    this.#directoryWatch!.look(now, this.#named);
    if (now < this.#dueAt) return;
    const { control } = this.#memory!;
    const { version } = this.#savepoint!;
    if (this.#asked === null) {
      // Ask for a savepoint at the next barrier. Once the exploration has ended, no worker answers, and we time out.
      this.#asked = { at: now, version };
      control[CHECKPOINT.savepointWanted] = 1;
      Atomics.store(control, CONTROL.pause, 1);
    }
    const isAnswered = version !== this.#asked.version || now > this.#asked.at + MEETING_MS;
    if (!isAnswered || !this.#isNew) return;
    this.#asked = null;
    control[CHECKPOINT.savepointWanted] = 0;
    this.#writing = this.#write().finally(() => {
      this.#writing = null;
    });
  }

  async #write(): Promise<void> {
    const saved = this.#savepoint!.read();
    // The workers are changing the savepoint; the next `#look` tries again.
    if (saved === null) return;
    const file = newWordsName();
    try {
      if (!(await this.#writeFiles(file, saved))) return await this.#remove(file);
      this.#written = saved;
      this.#dueAt = performance.now() + this.#everyMs;
      this.#failed = "";
      this.#named = StateFiles.namedIn(this.#savepoint!.of(saved).files).numbers;
      for (const name of this.#store.names())
        if (isRandomName(name) && name !== file) await this.#remove(name);
    } catch (error) {
      await this.#remove(file);
      this.#dueAt = performance.now() + Math.max(this.#everyMs, RETRY_MS);
      const { message } = error as Error;
      if (message.replace(file, "") !== this.#failed) this.#hooks.onFailed(message, this.#hasEnded);
      this.#failed = message.replace(file, "");
    }
  }

  async #remove(name: string): Promise<void> {
    await this.#store.removeLarge(name).catch(() => {});
  }

  /** Writes a checkpoint. Returns false if the workers re-encoded the states meanwhile, or if writing was cancelled. */
  async #writeFiles(file: string, words: Int32Array): Promise<boolean> {
    const memory = this.#memory!;
    const savepoint = this.#savepoint!;
    const saved = savepoint.of(words);
    const schema = this.schema!;
    const seconds = this.#hooks.seconds();
    const stateFiles = await this.#syncStateFiles(saved.files);
    let crc = 0;
    let bytes = 0;
    const isDone = await this.#store.syncing(file, "wx", async (handle) => {
      for (const piece of piecesOf(storedWords(schema, memory, saved))) {
        if (!savepoint.isValid(words) || this.#isOver) return false;
        crc = crc32(piece, crc);
        bytes += piece.length;
        await handle.writeFile(piece);
      }
      return true;
    });
    if (!isDone) return false;
    const text = manifestText({
      format: FORMATS.checkpoint,
      diskFormat: FORMATS.disk,
      engine: ENGINE,
      endianness: endianness(),
      words: { name: file, bytes, crc32: crc },
      stateFiles,
      states: saved.stats[STATS.distinct],
      seconds,
      about: this.#hooks.about,
      ...this.#marks,
      search: storedSearch(schema, saved),
    });
    const partial = newTemporaryName(MANIFEST);
    await this.#store.syncing(partial, "wx", (handle) => handle.writeFile(text));
    this.#store.rename(partial, MANIFEST);
    await this.#store.syncDirectory();
    return true;
  }

  /** Syncs the state files that a checkpoint will name, and returns their sizes and checksums. */
  async #syncStateFiles(files: Int32Array): Promise<StoredFile[]> {
    const { numbers } = StateFiles.namedIn(files);
    if (numbers.size === 0) return [];
    const found: StoredFile[] = [];
    for (const name of this.#store.names()) {
      if (!numbers.has(numberInName(name) ?? 0)) continue;
      const file = this.#synced.get(name) ?? (await this.#syncStateFile(name));
      this.#synced.set(name, file);
      found.push(file);
    }
    return found;
  }

  #syncStateFile(name: string): Promise<StoredFile> {
    return this.#store.syncing(name, "r+", async (handle) => {
      const piece = Buffer.allocUnsafe(PIECE_BYTES);
      let crc = 0;
      let bytes = 0;
      for (let read = -1; read !== 0; bytes += read) {
        read = (await handle.read(piece, 0, piece.length, null)).bytesRead;
        crc = crc32(piece.subarray(0, read), crc);
      }
      return { name, bytes, crc32: crc };
    });
  }
}

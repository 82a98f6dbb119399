/**
 * Locks a checkpoint directory, because two searches in it would remove each other's files.
 *
 * The holder writes its identity to `checkpoint.lock`, and rewrites the file every few seconds. Another process may
 * break the lock at once if it can see that the holder is dead (same machine, same boot, same container), and otherwise
 * when the file has not been written for a minute.
 *
 * So a holder on another machine that is suspended for over a minute can lose its lock. That may damage a checkpoint,
 * but the checksum detects the damage, and results are not affected.
 */
import { randomUUID } from "node:crypto";
import { closeSync, readFileSync, statSync, writeSync } from "node:fs";
import { disposable } from "../../../base/disposal.ts";
import { orElse, wrongOption } from "../../../base/errors.ts";
import { refusalOf } from "../../../base/files/outputs.ts";
import { removeIfEmpty, type Store } from "../../../base/files/store.ts";
import { isGone, type LockHolder, thisProcess } from "../../../base/os/lock-holder.ts";
import { checkpointStore, LOCK, newTemporaryName } from "../../../search/checkpoint/file-names.ts";

const RENEWED_MS = 5_000;
const SILENT_MS_MAX = 60_000;

/**
 * Locks a directory, which must exist. The disposal unlocks it, and removes the directory if it is empty.
 * Throws a UserError while another process holds the lock.
 */
export function lockCheckpoint(directory: string): Disposable {
  const store = checkpointStore(directory);
  // The random id makes the text differ from every other lock, including locks of this process.
  const text = `${JSON.stringify({ ...thisProcess(), id: randomUUID() })}\n`;
  const file = create(store, text);
  // A transient disk error must not stop the search.
  const renew = setInterval(() => orElse(() => writeSync(file, text, 0), null), RENEWED_MS).unref();
  return disposable(() => {
    clearInterval(renew);
    orElse(() => closeSync(file), null);
    try {
      if (readFileSync(store.pathOf(LOCK), "utf8") === text) store.remove(LOCK);
    } catch {
      // The lock is already gone.
    }
    removeIfEmpty(directory);
  });
}

function create(store: Store, text: string): number {
  for (;;) {
    try {
      // An empty lock would name no process, and block the next search for a minute.
      return store.openNew(LOCK, text);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code !== "EEXIST") throw wrongOption(`cannot write checkpoints to ${store.directory}: ${message}`);
    }
    breakStaleLock(store);
  }
}

/** Removes the lock of a dead process. Throws a UserError if the holder is, or may be, alive. */
function breakStaleLock(store: Store): void {
  const path = store.pathOf(LOCK);
  let text: string;
  let silentMs: number;
  try {
    text = readFileSync(path, "utf8");
    silentMs = fileTimeNow(store) - statSync(path).mtimeMs;
  } catch (error) {
    // The process that held the lock has just removed it.
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
    throw error;
  }
  const holder = holderIn(text);
  if (holder === null && text !== "" && !text.startsWith('{"pid":'))
    throw wrongOption(`${path}: ${refusalOf("a file that is not a lock of dscheck")}`);
  const gone = isGone(holder);
  if (gone === false || (gone === null && silentMs <= SILENT_MS_MAX))
    throw wrongOption(`${store.directory} is in use by ${whoHolds(holder, gone === null, path)}`);
  // Another process may have taken the lock since it was read above. If so, restore that process's lock file.
  const removed = newTemporaryName(LOCK);
  try {
    store.rename(LOCK, removed);
    if (readFileSync(store.pathOf(removed), "utf8") !== text) store.link(store.pathOf(removed), LOCK);
  } catch {
    // The lock is gone, or another process holds it.
  }
  store.remove(removed);
}

function whoHolds(holder: LockHolder | null, isUnsure: boolean, path: string): string {
  const process = holder === null ? "another process" : `process ${holder.pid}`;
  if (!isUnsure) return `${process}, which is running a search; wait until that process ends`;
  const where = holder === null ? "" : ` on ${holder.host}`;
  return `${process}${where}; wait until that process ends. If it has already ended, remove ${path}`;
}

function holderIn(text: string): LockHolder | null {
  const holder = orElse(() => JSON.parse(text) as LockHolder, null);
  return typeof holder?.pid === "number" ? holder : null;
}

/** Returns the time by the clock of the file system, which may be another machine's. */
function fileTimeNow(store: Store): number {
  const probe = newTemporaryName(LOCK);
  closeSync(store.openNew(probe));
  const { mtimeMs } = statSync(store.pathOf(probe));
  store.remove(probe);
  return mtimeMs;
}

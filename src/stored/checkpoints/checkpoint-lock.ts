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
import {
  closeSync,
  linkSync,
  openSync,
  readFileSync,
  renameSync,
  rmdirSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { join } from "node:path";
import { removeFile } from "../../search/system/files.ts";
import { orElse, wrongOption } from "../../system/errors.ts";
import { type Holder, isGone, thisProcess } from "../../system/lock-holder.ts";

export const LOCK = "checkpoint.lock";

const RENEWED_MS = 5_000;
const SILENT_MS_MAX = 60_000;

/**
 * Locks a directory, which must exist. Returns a function that unlocks it, and removes the directory if it is empty.
 * Throws a UserError while another process holds the lock.
 */
export function lockCheckpoint(directory: string): () => void {
  const path = join(directory, LOCK);
  // The random id makes the text differ from every other lock, including locks of this process.
  const text = `${JSON.stringify({ ...thisProcess(), id: randomUUID() })}\n`;
  const file = create(path, text, directory);
  // A transient disk error must not stop the search.
  const renew = setInterval(() => orElse(() => writeSync(file, text, 0), null), RENEWED_MS).unref();
  return () => {
    clearInterval(renew);
    closeSync(file);
    try {
      if (readFileSync(path, "utf8") === text) removeFile(path);
      rmdirSync(directory);
    } catch {
      // The directory still holds a checkpoint, or is already gone.
    }
  };
}

function create(path: string, text: string, directory: string): number {
  for (;;) {
    try {
      return newFile(path, text);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code !== "EEXIST") throw wrongOption(`cannot write checkpoints to ${directory}: ${message}`);
    }
    breakStaleLock(path, directory);
  }
}

/** Leaves no file if the disk is full. An empty lock names no process, and would block the next search for a minute. */
function newFile(path: string, text: string): number {
  const file = openSync(path, "wx");
  try {
    writeFileSync(file, text);
    return file;
  } catch (error) {
    closeSync(file);
    removeFile(path);
    throw error;
  }
}

/** Removes the lock of a dead process. Throws a UserError if the holder is, or may be, alive. */
function breakStaleLock(path: string, directory: string): void {
  let text: string;
  let silentMs: number;
  try {
    text = readFileSync(path, "utf8");
    silentMs = fileTimeNow(path) - statSync(path).mtimeMs;
  } catch (error) {
    // The process that held the lock has just removed it.
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
    throw error;
  }
  const holder = holderIn(text);
  const gone = isGone(holder);
  if (gone === false || (gone === null && silentMs <= SILENT_MS_MAX))
    throw wrongOption(`${directory} is in use by ${whoHolds(holder, gone === null, path)}`);
  // Another process may have taken the lock since it was read above. If so, restore that process's lock file.
  const removed = `${path}.${randomUUID()}`;
  try {
    renameSync(path, removed);
    if (readFileSync(removed, "utf8") !== text) linkSync(removed, path);
  } catch {
    // The lock is gone, or another process holds it.
  }
  removeFile(removed);
}

function whoHolds(holder: Holder | null, isUnsure: boolean, path: string): string {
  const process = holder === null ? "another process" : `process ${holder.pid}`;
  if (!isUnsure) return `${process}, which is running a search; wait until that process ends`;
  const where = holder === null ? "" : ` on ${holder.host}`;
  return `${process}${where}; wait until that process ends. If it has already ended, remove ${path}`;
}

function holderIn(text: string): Holder | null {
  const holder = orElse(() => JSON.parse(text) as Holder, null);
  return typeof holder?.pid === "number" ? holder : null;
}

/** Returns the time by the clock of the file system, which may be another machine's. */
function fileTimeNow(path: string): number {
  const probe = `${path}.${randomUUID()}`;
  writeFileSync(probe, "");
  const { mtimeMs } = statSync(probe);
  removeFile(probe);
  return mtimeMs;
}

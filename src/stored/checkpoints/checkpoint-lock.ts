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
  readlinkSync,
  renameSync,
  rmdirSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { removeFile } from "../../search/system/files.ts";
import { orElse, wrongOption } from "../../system/errors.ts";

export const LOCK = "checkpoint.lock";

const RENEWED_MS = 5_000;
const SILENT_MS_MAX = 60_000;

interface Holder {
  readonly pid: number;
  /** The process's start time as the system reports it, or null. It guards against reuse of the pid. */
  readonly started: string | null;
  readonly host: string;
  /** Identifies the host, boot and namespace in which `pid` is valid; see `placeHere`. */
  readonly place: string;
}

/**
 * Locks a directory, which must exist. Returns a function that unlocks it, and removes the directory if it is empty.
 * Throws a UserError while another process holds the lock.
 */
export function lockCheckpoint(directory: string): () => void {
  const path = join(directory, LOCK);
  const { pid } = process;
  const me: Holder = { pid, started: startOf(pid), host: hostname(), place: placeHere() };
  // The random id makes the text differ from every other lock, including locks of this process.
  const text = `${JSON.stringify({ ...me, id: randomUUID() })}\n`;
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

/** Whether the process that holds the lock has ended; null if that cannot be known. */
function isGone(holder: Holder | null): boolean | null {
  if (holder === null || holder.place !== placeHere()) return null;
  if (holder.started !== null) return startOf(holder.pid) !== holder.started;
  // Without a start time, an existing pid proves nothing: it may have been reused.
  return hasNone(holder.pid) ? true : null;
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

/** Returns the host name and, on Linux, the boot id and the pid namespace. */
function placeHere(): string {
  const fields = [hostname()];
  try {
    fields.push(
      readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim(),
      readlinkSync("/proc/self/ns/pid"),
    );
  } catch {}
  return fields.join(" ");
}

/** Returns the start time of a process; null if there is no such process, or on systems other than Linux. */
function startOf(pid: number): string | null {
  const text = orElse(() => readFileSync(`/proc/${pid}/stat`, "utf8"), null);
  if (text === null) return null;
  // The process name may contain spaces, so split only the text after it. Field 22 of the line is the start time.
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  return /[ZX]/.test(fields[0]) ? null : fields[19];
}

function hasNone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

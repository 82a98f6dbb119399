/**
 * Lets one process at a time search with a directory of checkpoints: two would remove each other's files.
 *
 * The process that searches holds the file `checkpoint.lock`, which names the process, and writes it again every few
 * seconds. If a process was killed, the next one takes its lock over. It does so at once if it can see that the process
 * is gone: on the same machine, not restarted since, and in the same container. Otherwise it does so when the file has
 * not been written for a minute.
 *
 * It does not notice a process on another machine that was suspended for longer than that. Then a checkpoint may be
 * damaged, which its checksum shows. Results are not affected.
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
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { EXIT, UserError } from "../errors.ts";

export const LOCK = "checkpoint.lock";

const RENEWED_MS = 5_000;
const SILENT_MS_MAX = 60_000;

interface Holder {
  readonly pid: number;
  /** When the process was started, as the system counts it. Another process may later get the same number. */
  readonly started: string | null;
  readonly host: string;
  /** Names the system in which process numbers mean the same; see `placeHere`. */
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
  // The text is different from that of any other lock, also one of this process.
  const text = `${JSON.stringify({ ...me, id: randomUUID() })}\n`;
  const file = create(path, text, directory);
  const renew = setInterval(() => {
    try {
      writeSync(file, text, 0);
    } catch {
      // The disk may fail for a moment, and the search goes on.
    }
  }, RENEWED_MS).unref();
  return () => {
    clearInterval(renew);
    closeSync(file);
    try {
      if (readFileSync(path, "utf8") === text) rmSync(path);
      rmdirSync(directory);
    } catch {
      // The directory has a checkpoint in it, or is gone.
    }
  };
}

function create(path: string, text: string, directory: string): number {
  for (;;) {
    try {
      const file = openSync(path, "wx");
      writeSync(file, text, 0);
      return file;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code !== "EEXIST")
        throw new UserError(EXIT.option, `cannot write checkpoints to ${directory}: ${message}`);
    }
    takeOver(path, directory);
  }
}

/** Removes the lock of a process that is gone. Throws a UserError if it is not, or may not be. */
function takeOver(path: string, directory: string): void {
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
    throw new UserError(EXIT.option, `${directory} is in use by ${whoHolds(holder, gone === null, path)}`);
  // Another process may have taken the lock over since it was read. Then this gives it back.
  const removed = `${path}.${randomUUID()}`;
  try {
    renameSync(path, removed);
    if (readFileSync(removed, "utf8") !== text) linkSync(removed, path);
  } catch {
    // The lock is gone, or another process holds it.
  }
  rmSync(removed, { force: true });
}

function whoHolds(holder: Holder | null, isUnsure: boolean, path: string): string {
  const process = holder === null ? "another process" : `process ${holder.pid}`;
  if (!isUnsure) return `${process}, which searches; wait until it ends`;
  const where = holder === null ? "" : ` on ${holder.host}`;
  return `${process}${where}; wait until it ends, or if it has ended, remove ${path}`;
}

/** Whether the process that holds the lock has ended; null if that cannot be known. */
function isGone(holder: Holder | null): boolean | null {
  if (holder === null || holder.place !== placeHere()) return null;
  if (holder.started !== null) return startOf(holder.pid) !== holder.started;
  // Another process may have its number by now.
  return hasNone(holder.pid) ? true : null;
}

function holderIn(text: string): Holder | null {
  try {
    const holder = JSON.parse(text) as Holder;
    return typeof holder?.pid === "number" ? holder : null;
  } catch {
    return null;
  }
}

/** Returns the time by the clock of the file system, which may be another machine's. */
function fileTimeNow(path: string): number {
  const probe = `${path}.${randomUUID()}`;
  writeFileSync(probe, "");
  const { mtimeMs } = statSync(probe);
  rmSync(probe);
  return mtimeMs;
}

// --- processes: Linux tells when one was started, other systems only whether a number is in use ---------------------

/** Returns the host, with the start of its system and the container's own numbering of processes. */
function placeHere(): string {
  const told = [hostname()];
  try {
    told.push(
      readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim(),
      readlinkSync("/proc/self/ns/pid"),
    );
  } catch {}
  return told.join(" ");
}

/** Returns when a process was started; null if there is no such process, or the system does not tell. */
function startOf(pid: number): string | null {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, "utf8");
    // The name may have blanks in it. After it come the state and, as field 22 of the line, the start time.
    const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
    return /[ZX]/.test(fields[0]) ? null : fields[19];
  } catch {
    return null;
  }
}

function hasNone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

/** Identifies the process that holds a lock, so that another process on its machine can see whether it has ended. */
import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { orElse } from "../errors.ts";

export interface LockHolder {
  readonly pid: number;
  /** The process's start time as the system reports it, or null. It guards against reuse of the pid. */
  readonly started: string | null;
  readonly host: string;
  /** Identifies the host, boot and namespace in which `pid` is valid; see `placeHere`. */
  readonly place: string;
}

export function thisProcess(): LockHolder {
  const { pid } = process;
  return { pid, started: startOf(pid), host: hostname(), place: placeHere() };
}

/** Whether the process that holds the lock has ended; null if that cannot be known. */
export function isGone(holder: LockHolder | null): boolean | null {
  if (holder === null || holder.place !== placeHere()) return null;
  if (holder.started !== null) return startOf(holder.pid) !== holder.started;
  // Without a start time, an existing pid proves nothing: it may have been reused.
  return hasNone(holder.pid) ? true : null;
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

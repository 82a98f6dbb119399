/**
 * A workaround for a lost wake-up in glibc's condition variables (https://sourceware.org/bugzilla/show_bug.cgi?id=25847).
 *
 * Node.js reads each imported module in libuv's thread pool, which all threads of a process share. On a busy machine, one
 * job in millions stays in the pool's queue while the pool sleeps, and the import waits forever. A later job wakes the pool.
 */
import { access } from "node:fs";
import { disposable } from "../disposal.ts";

const WAKE_MS = 1000;

/** Gives the pool a small job every second, until the result is disposed. Does not keep the process alive. */
export function keepThreadPoolAwake(): Disposable {
  const timer = setInterval(() => access(process.execPath, () => {}), WAKE_MS).unref();
  return disposable(() => clearInterval(timer));
}

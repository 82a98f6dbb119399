/**
 * Lets the threads of a child process keep the garbage of small jobs, so that they stay fast.
 *
 * A collection drops all optimized code that refers to the last search. V8 optimizes such a function again only after
 * `--invocation-count-for-turbofan` calls (compiler-flags.ts), so the next job would be slower than in a new thread. Without
 * the collection, the first call with the new search's objects replaces the code, and a few hundred calls optimize it again.
 *
 * The garbage keeps its address space (reserved.ts). So this is only for a process that starts no others.
 */
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { isAddressSpaceLimited } from "../../base/os/address-space.ts";
import { collectGarbage } from "../memory/reserved.ts";

const KEY = "dscheck: collects late";

/** A thread keeps the garbage of this many jobs. */
const JOBS_MAX = 16;

/** A larger process keeps no garbage. This is half of the lowest memory limit at which threads are reused. */
const RESIDENT_BYTES_MAX = 2 ** 29;

let keptCount = 0;

/** Call this in the main thread, before it starts the others. */
export function collectLate(): void {
  if (!isAddressSpaceLimited()) setEnvironmentData(KEY, true);
}

export function collectsLate(): boolean {
  return getEnvironmentData(KEY) === true;
}

const isSmall = (): boolean => process.memoryUsage.rss() < RESIDENT_BYTES_MAX;

/** Call this once after each job. If it returns false, the caller must collect. */
export function keepsGarbage(): boolean {
  keptCount = collectsLate() && keptCount < JOBS_MAX && isSmall() ? keptCount + 1 : 0;
  return keptCount > 0;
}

/** Call this while a job grows, so that earlier jobs take nothing from its memory limit. */
export function collectIfLarge(): void {
  if (keptCount === 0 || isSmall()) return;
  keptCount = 0;
  collectGarbage();
}

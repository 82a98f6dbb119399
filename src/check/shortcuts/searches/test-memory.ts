/** Divides the check's memory limit among the threads and searches that test its shortcuts. */

import { specScope } from "../../../base/spec-scope.ts";
import { collectGarbage } from "../../../search/memory/reserved.ts";

/** The memory limit of one search. It does not depend on the number of threads, because it can decide a result. */
export const SEARCH_BYTES_MAX = 2 ** 29;

/** Each thread compiles the engine again, and the longest search takes about a third of Raft's test. */
export const THREADS_MAX = 4;

const HELD_SEARCHES_MAX = 8;

/** The searches whose memory this thread may still hold. */
const held = specScope.object(() => ({ count: 0, countMax: 1 }));

/** A thread needs room for one search, and as much again for its heap. */
export function threadsWithin(workers: number, memoryBytesMax: number): number {
  return Math.max(1, Math.min(workers, THREADS_MAX, Math.floor(memoryBytesMax / (2 * SEARCH_BYTES_MAX))));
}

export function limitThreadMemory(bytesMax: number): void {
  held.countMax = Math.min(HELD_SEARCHES_MAX, Math.floor(bytesMax / SEARCH_BYTES_MAX));
}

/**
 * Call this before each search. A search reserves gigabytes of address space, which only a garbage collection frees. But
 * a collection between two searches also discards the engine's optimized code, which doubles the cost of a small search.
 */
export function makeRoomForSearch(): void {
  if (held.count >= held.countMax) {
    collectGarbage();
    held.count = 0;
  }
  held.count++;
}

/**
 * Memory for the caches of the loop. They are read at random, but each is too small to get a huge page of its own
 * (base/os/huge-pages.ts). So the caches of a thread share a larger buffer.
 */

import { specScope } from "../../base/spec-scope.ts";
import { fixedWords } from "./batch.ts";

const HUGE_PAGE_BYTES = 2 ** 21;
const BUFFER_BYTES = 5 * HUGE_PAGE_BYTES;

/** The buffer that is being handed out. No byte is handed out twice. */
const current = specScope.variable<{ readonly buffer: ArrayBuffer; used: number } | null>(null);

/** Like `fixedWords`, for a cache. */
export function cacheWords(length: number): Int32Array {
  const bytes = 4 * length;
  if (bytes > HUGE_PAGE_BYTES) return fixedWords(length);
  // Skip the start of a buffer, because it is not aligned to a huge page. Untouched memory costs nothing.
  if (current.value === null || current.value.used + bytes > BUFFER_BYTES)
    current.value = { buffer: new ArrayBuffer(BUFFER_BYTES), used: HUGE_PAGE_BYTES };
  const words = new Int32Array(current.value.buffer, current.value.used, length);
  current.value.used += bytes;
  return words;
}

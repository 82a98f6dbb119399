/**
 * Makes glibc take every large block directly from the kernel. A search relies on that: it reserves large regions, and uses
 * few of their pages. By default, once glibc has freed a block of up to 32 MiB, it takes later blocks of that size from its
 * heap. It then writes zeros to all their pages, and never gives them back. So every search after the first would take
 * up to 100 MiB more. glibc reads the setting only when a process starts.
 */
const VARIABLE = "MALLOC_MMAP_THRESHOLD_";

/** Just below the smallest region of a search. */
const THRESHOLD = String(2 ** 22 - 1);

/** Returns the environment for a process that searches. A setting of the user stays. */
export function withFreshPages(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return process.platform === "linux" ? { [VARIABLE]: THRESHOLD, ...environment } : environment;
}

/** Removes the setting that `withFreshPages` added, so that the spec sees the user's original environment. */
export function hideFreshPages(environment: NodeJS.ProcessEnv): void {
  if (environment[VARIABLE] === THRESHOLD) delete environment[VARIABLE];
}

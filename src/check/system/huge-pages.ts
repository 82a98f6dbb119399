/**
 * Huge pages for the memory of a search, which is accessed at random: large searches take half the time with them. If
 * Linux gives them only on request (`madvise`), the C library requests them when an environment variable says so at the
 * start of the process. On other systems they are always there, or never.
 */
import { readFileSync } from "node:fs";

const TUNABLE = "glibc.malloc.hugetlb";

/**
 * Returns the environment in which a new process has huge pages. Returns null if that would make no difference: on
 * other systems, and if this process was started with it.
 */
export function withHugePages(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv | null {
  const { GLIBC_TUNABLES: given } = environment;
  if (process.platform !== "linux" || given?.includes(TUNABLE) === true) return null;
  if (!read("/sys/kernel/mm/transparent_hugepage/enabled").includes("[madvise]")) return null;
  // The loader of the C library contains the names of all settings that it knows. musl has none.
  const [loader] = /\/\S*\/ld-linux\S*/.exec(read("/proc/self/maps").toString()) ?? [];
  if (loader === undefined || !read(loader).includes(TUNABLE)) return null;
  const tunables = given === undefined || given === "" ? "" : `${given}:`;
  return { ...environment, GLIBC_TUNABLES: `${tunables}${TUNABLE}=1` };
}

/** Undoes `withHugePages`, so that a spec sees the same environment as anywhere else. */
export function hideHugePages(environment: NodeJS.ProcessEnv): void {
  const given = environment.GLIBC_TUNABLES?.replace(new RegExp(`:?${TUNABLE}=1$`), "") ?? "";
  if (given === "") delete environment.GLIBC_TUNABLES;
  else environment.GLIBC_TUNABLES = given;
}

function read(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch {
    return Buffer.alloc(0);
  }
}

/**
 * Enables huge pages, which halve the time of large searches because those access memory at random. In Linux's
 * `madvise` mode, glibc requests huge pages only if an environment variable is set when the process starts. On other
 * systems huge pages are either always on or always off.
 */

import { readFileSync } from "node:fs";
import { orElse } from "../errors.ts";

const TUNABLE = "glibc.malloc.hugetlb";

/** Returns an environment that gives a new process huge pages; null if it would have no effect or is already set. */
export function withHugePages(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv | null {
  const { GLIBC_TUNABLES: given } = environment;
  if (process.platform !== "linux" || given?.includes(TUNABLE) === true) return null;
  if (!read("/sys/kernel/mm/transparent_hugepage/enabled").includes("[madvise]")) return null;
  // Test whether glibc supports the tunable by looking for its name in the dynamic loader. musl has no tunables.
  const [loader] = /\/\S*\/ld-linux\S*/.exec(read("/proc/self/maps").toString()) ?? [];
  if (loader === undefined || !read(loader).includes(TUNABLE)) return null;
  const tunables = given === undefined || given === "" ? "" : `${given}:`;
  return { ...environment, GLIBC_TUNABLES: `${tunables}${TUNABLE}=1` };
}

/** Removes the setting that `withHugePages` added, so that the spec sees the user's original environment. */
export function hideHugePages(environment: NodeJS.ProcessEnv): void {
  const given = environment.GLIBC_TUNABLES?.replace(new RegExp(`:?${TUNABLE}=1$`), "") ?? "";
  if (given === "") delete environment.GLIBC_TUNABLES;
  else environment.GLIBC_TUNABLES = given;
}

function read(file: string): Buffer {
  return orElse(() => readFileSync(file), Buffer.alloc(0));
}

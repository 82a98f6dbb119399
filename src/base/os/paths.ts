/**
 * Portable paths. dscheck prints and stores paths with forward slashes, which Windows accepts too, so that reports and
 * commands are the same on every system. The `system` parameters exist for tests.
 */
import { realpathSync } from "node:fs";
import path from "node:path";

type PlatformPath = typeof path.posix;

export function slashed(file: string, system: PlatformPath = path): string {
  return file.replaceAll(system.sep, "/");
}

/** Returns the path of `file` relative to `directory`, with slashes; "" if they are equal, null if it is outside. */
export function pathInside(directory: string, file: string, system: PlatformPath = path): string | null {
  const inside = slashed(system.relative(directory, file), system);
  // For a file on another drive, `relative` returns an absolute path.
  return inside === ".." || inside.startsWith("../") || system.isAbsolute(inside) ? null : inside;
}

/** Formats a path for display: relative to the working directory if the file is inside it. */
export function displayPath(file: string): string {
  const inside = pathInside(process.cwd(), file);
  if (inside === null || inside === "") return slashed(file);
  // Without "./", the command that a report prints would parse the file name as an option.
  return inside.startsWith("-") ? `./${inside}` : inside;
}

/** Whether two paths differ only in spelling, which on Windows includes case. Does not follow links. */
export function isSamePath(first: string, second: string, system: PlatformPath = path): boolean {
  return system.relative(first, second) === "";
}

/** Returns the canonical path, as git sees it: without links or short names (`RUNNER~1`), and in its true case. */
export function realPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    // Some virtual drives on Windows do not support the native call. For a missing file the fallback throws too.
    return realpathSync(file);
  }
}

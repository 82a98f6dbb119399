/**
 * Paths on every system. dscheck prints and stores them with slashes, which Windows accepts too, so that reports and
 * commands are the same everywhere. The parameter `system` is for tests.
 */
import { realpathSync } from "node:fs";
import path, { type PlatformPath } from "node:path";

export function slashed(file: string, system: PlatformPath = path): string {
  return file.replaceAll(system.sep, "/");
}

/** Returns the path from a directory to a file in it, with slashes; "" for the directory itself, null for a file outside. */
export function pathInside(directory: string, file: string, system: PlatformPath = path): string | null {
  const inside = slashed(system.relative(directory, file), system);
  // For a file on another drive, `relative` returns an absolute path.
  return inside === ".." || inside.startsWith("../") || system.isAbsolute(inside) ? null : inside;
}

/** Returns a path as a user reads it: relative to the working directory if it lies inside. */
export function displayPath(file: string): string {
  const inside = pathInside(process.cwd(), file);
  if (inside === null || inside === "") return slashed(file);
  // Otherwise the command at the end of a report would take the file for an option.
  return inside.startsWith("-") ? `./${inside}` : inside;
}

/** Whether two paths are the same but for their spelling. Windows ignores case. Does not follow links. */
export function isSamePath(first: string, second: string, system: PlatformPath = path): boolean {
  return system.relative(first, second) === "";
}

/** Returns the name that the system and git have for a file: without links or short names (`RUNNER~1`), in its true case. */
export function realPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    // Some virtual drives of Windows do not answer that call. For a missing file this throws too.
    return realpathSync(file);
  }
}

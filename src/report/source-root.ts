/** Converts paths to the form that CI systems expect: relative to the repository's root, with slashes. */
import { posix } from "node:path";

const DRIVE = /^[A-Za-z]:(?:\/|$)/;

export interface SourceRoot {
  /** The root of the repository, an absolute path. */
  readonly root: string;
  /** The working directory, to which the paths of a run are relative. */
  readonly directory: string;
}

/** Makes a path relative to the repository's root. If that is impossible, only converts it to forward slashes. */
export function repositoryPath(file: string, source: SourceRoot | undefined): string {
  const path = slashed(file);
  if (source === undefined) return path;
  const absolute = posix.join(isAbsolute(path) ? "" : slashed(source.directory), path);
  const root = posix.join(slashed(source.root), "/");
  // Windows ignores case: an editor may start a shell in c:/ while git reports C:/.
  const folded = (text: string): string => (DRIVE.test(root) ? text.toLowerCase() : text);
  return folded(absolute).startsWith(folded(root)) ? absolute.slice(root.length) : path;
}

/** Converts a path to a URI: a `file:` URL if it is absolute, else a relative URI. `path` must use forward slashes. */
export function uriOf(path: string): string {
  const escaped = path.split("/").map(encodeURIComponent).join("/");
  if (DRIVE.test(path)) return `file:///${escaped.replace("%3A", ":")}`;
  if (path.startsWith("//")) return `file:${escaped}`;
  return isAbsolute(path) ? `file://${escaped}` : escaped;
}

export function isAbsolute(path: string): boolean {
  return path.startsWith("/") || DRIVE.test(path);
}

function slashed(path: string): string {
  return path.replaceAll("\\", "/");
}

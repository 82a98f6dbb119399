/** How CI systems name files: relative to the root of the repository, with slashes. */

const DRIVE = /^[A-Za-z]:(?:\/|$)/;

export interface SourceRoot {
  /** The root of the repository, an absolute path. */
  readonly root: string;
  /** The working directory, to which the paths of a run are relative. */
  readonly directory: string;
}

/**
 * A file as a reader of a repository knows it. Without a root, or for a file outside it, the path as the run has it:
 * relative to the working directory, or absolute.
 */
export function repositoryPath(file: string, source: SourceRoot | undefined): string {
  const path = slashed(file);
  if (source === undefined) return path;
  const absolute = simplified(isAbsolute(path) ? path : `${slashed(source.directory)}/${path}`);
  const root = simplified(slashed(source.root));
  // Windows ignores case: an editor may start a shell in c:/, and git says C:/.
  const folded = (text: string): string => (DRIVE.test(root) ? text.toLowerCase() : text);
  return folded(absolute).startsWith(folded(`${root}/`)) ? absolute.slice(root.length + 1) : path;
}

/** Returns a path with slashes as a URI: a `file:` URL if it is absolute, else a relative reference. */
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

/** Without `.`, `..` and empty parts. */
function simplified(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return `${path.startsWith("/") ? "/" : ""}${parts.join("/")}`;
}

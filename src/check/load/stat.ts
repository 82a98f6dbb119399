/** Looks at files that users name. */
import { type Stats, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { EXIT, UserError } from "../errors.ts";

/**
 * Returns what is at a path; undefined if nothing is, also if a part of the path is a file. Throws a UserError if the
 * path cannot be looked at.
 */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOTDIR") return undefined;
    if (code === "EACCES" || code === "ELOOP" || code === "ENAMETOOLONG")
      throw new UserError(EXIT.spec, `${path}: cannot be looked at (${code})`);
    throw error;
  }
}

/** Whether a path or `file:` URL that a user wants to read is the file at a path that would be written. */
export function isSameFile(given: string, path: string): boolean {
  const written = identityOf(path);
  return written !== null && written === identityOf(pathOf(given));
}

function identityOf(path: string): string | null {
  if (statOf(path) === undefined) return null;
  // Windows numbers files with 64 bits, and as doubles the numbers of two files may be equal.
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev} ${ino}`;
}

function pathOf(given: string): string {
  try {
    return given.startsWith("file:") ? fileURLToPath(given) : given;
  } catch {
    // The code that reads the file reports what is wrong.
    return given;
  }
}

/** Inspects the files that users name. */
import { type Stats, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { EXIT, UserError } from "../errors.ts";

/** Returns undefined if the path does not exist or leads through a file. Throws a UserError if it is inaccessible. */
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

/** Whether an input, `given` as a path or `file:` URL, is the same file as the output `path`. */
export function isSameFile(given: string, path: string): boolean {
  const written = identityOf(path);
  return written !== null && written === identityOf(pathOf(given));
}

function identityOf(path: string): string | null {
  if (statOf(path) === undefined) return null;
  // Windows has 64-bit file ids, so two different ids may round to the same double.
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev} ${ino}`;
}

function pathOf(given: string): string {
  try {
    return given.startsWith("file:") ? fileURLToPath(given) : given;
  } catch {
    // The code that reads the file reports the invalid URL.
    return given;
  }
}

/** Inspects the files that users name. */
import { type Stats, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { EXIT, orElse, UserError } from "../errors.ts";

/** Like `statSync`, but returns undefined for a missing path. Throws a UserError if the path is inaccessible. */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOTDIR") return undefined;
    if (code === "EACCES" || code === "ELOOP" || code === "ENAMETOOLONG")
      throw new UserError(EXIT.spec, `${path}: cannot be accessed (${code})`);
    throw error;
  }
}

/** Whether the output file `path` is the same file as the input `given`, which is a path or a `file:` URL. */
export function isSameFile(given: string, path: string): boolean {
  const written = identityOf(path);
  return written !== null && written === identityOf(pathOf(given));
}

function identityOf(path: string): string | null {
  if (statOf(path) === undefined) return null;
  // Use bigints: Windows has 64-bit file ids, and two different ids may round to the same double.
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev} ${ino}`;
}

function pathOf(given: string): string {
  // An invalid URL is reported by the code that reads the file.
  return given.startsWith("file:") ? orElse(() => fileURLToPath(given), given) : given;
}

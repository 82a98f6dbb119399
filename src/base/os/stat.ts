/** Inspects the files that users name. */
import { closeSync, openSync, type Stats, statSync } from "node:fs";
import { getSystemErrorMap } from "node:util";
import { type UserError, wrongOption } from "../errors.ts";
import { displayPath } from "./paths.ts";

/** Like `statSync`, but returns undefined for a missing path. Throws a UserError if the path is inaccessible. */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") return undefined;
    throw inaccessible(path, error);
  }
}

/** Like `statOf`, for a path that dscheck must read. Also throws if it leads through a file, or lacks the permission. */
export function statOfInput(path: string): Stats | undefined {
  return reading(path, () => {
    const stat = statUnlessMissing(path);
    // `accessSync` would ignore the access lists of Windows.
    if (stat?.isFile()) closeSync(openSync(path, "r"));
    return stat;
  });
}

/** In Node.js 26, `throwIfNoEntry` also hides that a path leads through a file. */
function statUnlessMissing(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

/** Returns the result of `read`, and converts any error of the system into a UserError. */
export function reading<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw inaccessible(path, error);
  }
}

function inaccessible(path: string, error: unknown): UserError {
  const { code, errno = 0 } = error as NodeJS.ErrnoException;
  const why = getSystemErrorMap().get(errno)?.join(": ") ?? code;
  return wrongOption(`${displayPath(path)}: cannot be accessed (${why})`);
}

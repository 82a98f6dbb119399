/**
 * Writes a file in one step. A reader finds the old content or the new one, even if the disk is full or the process is killed.
 * write-file-atomic and atomically do not notice a short write, and then replace the old file by a part of the new one.
 */
import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  lstatSync,
  openSync,
  readlinkSync,
  readSync,
  realpathSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { removeFile, replaceFile } from "./portable.ts";

/** These paths stand for an open file, such as redirected output, and for Windows' devices. */
const OPEN_FILE = /^\/dev\/(std|fd\/)|^\/proc\/|^\\\\\.\\/;

/** A file may be writable although it cannot be replaced: its directory is read-only, or it is mounted into a container. */
const CANNOT_REPLACE: ReadonlySet<unknown> = new Set(["EACCES", "EPERM", "EROFS", "EBUSY"]);

/** Keeps a link to the file, and the file's permissions. Writes in place if `file` cannot be replaced, as a pipe cannot. */
export function writeWhole(file: string, text: string): void {
  const old = statSync(file, { throwIfNoEntry: false });
  const target = old === undefined || old.isFile() ? targetOf(resolve(file)) : null;
  // Redirected output may be a log that has earlier lines.
  if (target === null) return writeFileSync(file, text, { flag: old?.isFile() ? "a" : "w" });
  if (old !== undefined) accessSync(target, constants.W_OK);
  try {
    replaceWith(target, text, old?.mode);
  } catch (error) {
    if (!CANNOT_REPLACE.has((error as NodeJS.ErrnoException).code)) throw error;
    writeFileSync(file, text);
  }
}

/** Replaces the last characters of a file, which are ASCII, in place. Throws if the file has another ending. */
export function replaceEnding(file: string, ending: string, text: string): void {
  using stack = new DisposableStack();
  const found = Buffer.alloc(ending.length);
  const position = Math.max(0, statSync(file).size - ending.length);
  readSync(stack.adopt(openSync(file, "r"), closeSync), found, { position });
  if (found.toString() !== ending) throw new Error("the file was edited meanwhile, so it stays");
  truncateSync(file, position);
  writeFileSync(file, text, { flag: "a" });
}

/** Follows links, also to a file that does not exist yet. Returns null for an open file. */
export function targetOf(path: string): string | null {
  if (OPEN_FILE.test(path)) return null;
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path;
  return targetOf(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

function replaceWith(target: string, text: string, mode: number | undefined): void {
  const partial = join(dirname(target), `.dscheck-${randomUUID()}`);
  try {
    writeFileSync(partial, text);
    if (mode !== undefined) chmodSync(partial, mode);
    replaceFile(partial, target);
  } catch (error) {
    removeFile(partial);
    throw error;
  }
}

/**
 * Copies, renames and removes files. Use these functions instead of `cpSync` and `rmSync`. On Windows, if a path is not ASCII,
 * those two end the process or silently do nothing: `cpSync` in Node.js 22 (nodejs/node#54476), and `rmSync` from
 * 23.0 to 24.13.0 (nodejs/node#56049, nodejs/node#61067).
 */
import {
  copyFileSync,
  type Dirent,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  renameSync,
  rmdirSync,
  rmSync,
  type Stats,
  symlinkSync,
  unlinkSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";

/** Windows fails with these codes while a virus scanner, or a process that was just killed, has a file open. */
const BUSY: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY", "ENOTEMPTY"]);
const TRIES_MAX = 20;
const PAUSE_MS = 50;

/** Copies a file, or a directory with its contents. The copy of a link has the same target. */
export function copyTree(from: string, to: string): void {
  mkdirSync(dirname(to), { recursive: true });
  copyEntry(from, to, lstatSync(from));
}

function copyEntry(from: string, to: string, kind: Dirent | Stats): void {
  // A listing on Windows may also call a file of OneDrive a link. `lstatSync` does not.
  const exact = kind.isSymbolicLink() ? lstatSync(from) : kind;
  if (exact.isSymbolicLink()) return symlinkSync(resolve(dirname(from), readlinkSync(from)), to);
  if (!exact.isDirectory()) return copyFileSync(from, to);
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true }))
    copyEntry(join(from, entry.name), join(to, entry.name), entry);
}

/** Renames a directory, or a file over another. The last two parameters are for tests. */
export function replaceFile(
  from: string,
  to: string,
  platform = process.platform,
  rename = renameSync,
): void {
  retryWhileBusy(() => rename(from, to), platform);
}

/** Removes a file if it exists. */
export function removeFile(file: string): void {
  retryWhileBusy(() => unlessMissing(() => unlinkSync(file)), process.platform);
}

/** Removes a file, or a directory with its contents, if it exists. Follows no link. */
export function removeTree(path: string, platform = process.platform): void {
  if (platform === "win32") retryWhileBusy(() => removeEntries(path), platform);
  else rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

function removeEntries(path: string): void {
  unlessMissing(() => {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    for (const name of readdirSync(path)) removeEntries(join(path, name));
    rmdirSync(path);
  });
}

function unlessMissing(remove: () => void): void {
  try {
    remove();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
}

/** On Windows this may block for a second. */
function retryWhileBusy(change: () => void, platform: NodeJS.Platform): void {
  for (let tries = 1; ; tries++)
    try {
      change();
      return;
    } catch (error) {
      if (platform !== "win32" || tries === TRIES_MAX || !BUSY.has((error as NodeJS.ErrnoException).code))
        throw error;
      // Sleep synchronously: no thread notifies this buffer, so the wait always times out.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    }
}

/** Copies, renames and removes files. On Windows, it waits for a file that is busy. */
import { cpSync, renameSync, rmSync, unlinkSync } from "node:fs";

/** Windows fails with these codes while a virus scanner, or a process that was just killed, has a file open. */
const BUSY: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY", "ENOTEMPTY"]);
const TRIES_MAX = 20;
const PAUSE_MS = 50;

/** Copies a file, or a directory with its contents. The copy of a link has the same target. */
export function copyTree(from: string, to: string): void {
  cpSync(from, to, { recursive: true });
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
  retryWhileBusy(() => unlinkIfPresent(file), process.platform);
}

/** Removes a file, or a directory with its contents, if it exists. Follows no link. */
export function removeTree(path: string): void {
  retryWhileBusy(() => rmSync(path, { recursive: true, force: true, maxRetries: 3 }), process.platform);
}

function unlinkIfPresent(file: string): void {
  try {
    unlinkSync(file);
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

import { renameSync } from "node:fs";

/** Windows fails with these codes while another program, such as a virus scanner, has either file open. */
const BUSY: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY"]);
const TRIES_MAX = 20;
const PAUSE_MS = 50;

/** Renames a file over another. On Windows it may block for a second. The last two parameters are for tests. */
export function replaceFile(
  from: string,
  to: string,
  platform = process.platform,
  rename = renameSync,
): void {
  for (let tries = 1; ; tries++)
    try {
      rename(from, to);
      return;
    } catch (error) {
      if (platform !== "win32" || tries === TRIES_MAX || !BUSY.has((error as NodeJS.ErrnoException).code))
        throw error;
      // Sleep synchronously: no thread notifies this buffer, so the wait always times out.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    }
}

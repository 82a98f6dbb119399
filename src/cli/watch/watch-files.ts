/**
 * Detects changes of files: creation, removal, or a new time, size or inode. The watcher polls the files instead of
 * waiting for events: network and container file systems may send none, and a watched path may not exist yet.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { hashOf } from "../../check/load/content-hash.ts";

/** Changes within this time count as one save. */
const SETTLE_MS = 60;
/** How long an editor may take between removing a file and putting the new file in its place. */
const REPLACE_MS = 200;
const POLL_MS = 200;

const MISSING = "missing";

export function fileWatcher(onChange: (files: readonly string[]) => void) {
  const signatures = new Map<string, string>();
  const poll = setInterval(() => changes().length > 0 && settle(SETTLE_MS, false), POLL_MS);
  let settling: NodeJS.Timeout | null = null;
  const watched = (): readonly string[] => [...signatures.keys()];
  return { watched, watch: watchFiles, close };

  /** Replaces the set of watched files. A newly added file is reported only if it changes after this call. */
  function watchFiles(files: readonly string[]): void {
    for (const file of watched()) if (!files.includes(file)) signatures.delete(file);
    for (const file of files) if (!signatures.has(file)) signatures.set(file, signatureOf(file));
  }

  function close(): void {
    clearInterval(poll);
    if (settling !== null) clearTimeout(settling);
  }

  function settle(delay: number, replaced: boolean): void {
    settling ??= setTimeout(() => {
      settling = null;
      look(replaced);
    }, delay);
  }

  /** Returns the files that have changed since they were last reported, with their new signatures. */
  function changes(): (readonly [file: string, signature: string])[] {
    const now = watched().map((file) => [file, signatureOf(file)] as const);
    return now.filter(([file, signature]) => signature !== signatures.get(file));
  }

  /** Reports the changed files. `waited`: whether a missing file has already had REPLACE_MS to reappear. */
  function look(waited: boolean): void {
    const changed = changes();
    if (!waited && changed.some(([, signature]) => signature === MISSING)) return settle(REPLACE_MS, true);
    for (const [file, signature] of changed) signatures.set(file, signature);
    if (changed.length > 0) onChange(changed.map(([file]) => file));
  }
}

/** Returns a text that changes when a file is created, removed, or changes its time, size or inode. */
export function signatureOf(file: string): string {
  // statSync would throw if a component of the path is a file instead of a directory.
  if (!existsSync(file)) return MISSING;
  const stat = statSync(file, { bigint: true, throwIfNoEntry: false });
  return stat === undefined ? MISSING : `${stat.mtimeNs} ${stat.size} ${stat.dev} ${stat.ino}`;
}

/**
 * Returns a function that says whether the content of any file has changed. It reads a file only if its time, size or
 * inode has changed. Call this right after bundling, so that the hashes match the content that was bundled.
 */
export function changeTest(files: readonly string[]): () => boolean {
  const contentOf = (file: string): string | null => orElse(() => hashOf(readFileSync(file)), null);
  const known = files.map((file) => ({ file, signature: signatureOf(file), content: contentOf(file) }));
  return () =>
    known.some((one) => {
      const signature = signatureOf(one.file);
      if (signature !== one.signature && contentOf(one.file) !== one.content) return true;
      one.signature = signature;
      return false;
    });
}

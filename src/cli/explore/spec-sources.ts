/** Detects whether the source files of a spec have changed since it was bundled. */

import { readFileSync, statSync } from "node:fs";
import { orElse } from "../../check/errors.ts";
import { hashOf } from "../../check/load/content-hash.ts";

export class SpecSources {
  readonly #files = new Map<string, { stamp: string | null; readonly content: string | null }>();

  /** Call this right after bundling, so that the hashes match the content that was bundled. */
  constructor(files: readonly string[]) {
    for (const file of files) this.#files.set(file, { stamp: stampOf(file), content: contentOf(file) });
  }

  /** Whether the content of any file differs. Reads a file only if its time, size or inode has changed. */
  areChanged(): boolean {
    for (const [file, known] of this.#files) {
      const stamp = stampOf(file);
      if (stamp === known.stamp) continue;
      if (contentOf(file) !== known.content) return true;
      known.stamp = stamp;
    }
    return false;
  }
}

/** Returns null if there is no such file. */
function stampOf(file: string): string | null {
  const stat = statSync(file, { throwIfNoEntry: false });
  return stat === undefined ? null : `${stat.mtimeMs} ${stat.size} ${stat.ino}`;
}

function contentOf(file: string): string | null {
  return orElse(() => hashOf(readFileSync(file)), null);
}

/** Copies a checkpoint that another version of dscheck wrote, so that this version can resume it. */

import { randomUUID } from "node:crypto";
import { copyFileSync, existsSync, linkSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ENGINE } from "../../formats.ts";
import {
  DRIVER_STEPS,
  MANIFEST,
  manifestText,
  removeCheckpoint,
} from "../../search/checkpoint/checkpoint-file.ts";
import { replaceFile } from "../../search/checkpoint/replace-file.ts";
import { type FoundCheckpoint, writtenIn } from "../checkpoints/checkpoints.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { EXIT, UserError } from "../errors.ts";

/**
 * Copies `found` to `to`, as a checkpoint of this version's search `now`. The original stays unchanged. The manifest is
 * written last, so an interrupted copy leaves no checkpoint. Throws a UserError if the files cannot be written.
 */
export function copyCheckpoint(to: string, found: FoundCheckpoint, now: SearchedSpec): void {
  const { place: from, manifest } = found;
  const { isDisk, variablesRead = [] } = found.about;
  const about = writtenIn(to, { ...now, isDisk, variablesRead });
  try {
    removeCheckpoint(to);
    mkdirSync(to, { recursive: true });
    for (const { name } of [manifest.words, ...manifest.stateFiles]) share(join(from, name), join(to, name));
    if (existsSync(join(from, DRIVER_STEPS))) copyFileSync(join(from, DRIVER_STEPS), join(to, DRIVER_STEPS));
    const partial = join(to, `${MANIFEST}.${randomUUID()}`);
    writeFileSync(partial, manifestText({ ...manifest, engine: ENGINE, about }), { flush: true });
    replaceFile(partial, join(to, MANIFEST));
  } catch (error) {
    removeCheckpoint(to);
    throw new UserError(
      EXIT.system,
      `cannot copy the checkpoint in ${from} to ${to}: ${(error as Error).message}; free some disk space, or finish the search with the dscheck version that wrote the checkpoint`,
    );
  }
}

/** Hard-links a file, which saves space and is safe: no version writes to a file once a checkpoint names it. */
function share(from: string, to: string): void {
  try {
    linkSync(from, to);
  } catch {
    // Some file systems have no hard links.
    copyFileSync(from, to);
  }
}

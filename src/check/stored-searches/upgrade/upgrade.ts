/** Copies a checkpoint of another dscheck version so that it can be resumed, or restarts the search beside it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { EXIT, UserError } from "../../../base/errors.ts";
import type { Store } from "../../../base/files/store.ts";
import { ENGINE } from "../../../base/formats.ts";
import { shellCommand } from "../../../base/os/shell.ts";
import { damageIn, manifestText, removeCheckpoint } from "../../../search/checkpoint/checkpoint-file.ts";
import {
  checkpointStore,
  DRIVER_STEPS,
  MANIFEST,
  newTemporaryName,
} from "../../../search/checkpoint/file-names.ts";
import {
  type CheckpointAbout,
  expectSameSearch,
  type FoundCheckpoint,
  prepareCheckpoint,
  writtenIn,
} from "../checkpoints/checkpoints.ts";
import { changedFile, readerOf, type SearchedSpec } from "../checkpoints/same-spec.ts";
import { ownDirectory } from "../checkpoints/versions.ts";
import { correctionsSince } from "./corrections.ts";
import { evidenceOf, type PresentSpec } from "./evidence.ts";
import { withPresentPackage } from "./revisions.ts";

/**
 * Returns why a checkpoint of an earlier engine cannot be resumed, as a phrase that continues "the checkpoint". Returns
 * null if no later correction affects it. The caller must still compare the spec and the options.
 */
export function whyOutdated(found: FoundCheckpoint, now: PresentSpec): string | null {
  const { about } = withPresentPackage(found, now);
  if (about.engine >= ENGINE) return null;
  const changed = changedFile(about, now.about);
  const subjects = correctionsSince(about.engine, evidenceOf(found, now));
  const start = `was written by dscheck ${about.version}`;
  if (subjects.length === 0) return changed === null ? null : `${start}, and ${changed} has since changed`;
  const corrections = `${start}, and may be affected by later corrections to: ${subjects.join("; ")}`;
  return changed === null ? corrections : `${corrections} (${changed} has also changed)`;
}

/** Like `whyOutdated`, for a spec that may read files although the version of its checkpoint did not see that. */
function whyUnseen(about: SearchedSpec & { readonly version: string }, now: SearchedSpec): string | null {
  const reader = about.readers.length === 0 ? readerOf(now) : null;
  return reader && `was written by dscheck ${about.version}, and belongs to a spec ${reader}`;
}

export interface Upgraded {
  /** Whether the checkpoint was copied. Its first levels must still be repeated (first-levels.ts). */
  readonly continues: boolean;
  /** Set if the search restarts, and can have no checkpoint. */
  readonly isUnsaved?: true;
  /** The messages about this decision, and about the old checkpoint. */
  readonly lines: readonly string[];
  readonly aboutOld: readonly string[];
}

/**
 * Prepares this version's directory when only another version has a checkpoint. Throws a UserError if the search may
 * neither resume nor restart.
 */
export function upgrade(
  directory: string,
  found: FoundCheckpoint,
  now: PresentSpec<CheckpointAbout>,
): Upgraded {
  const { place, manifest, about } = withPresentPackage(found, now);
  if (about.engine > ENGINE)
    throw new UserError(
      EXIT.option,
      `the checkpoint in ${directory} was written by dscheck ${about.version}, which has bug fixes that the running dscheck lacks; resume with dscheck ${about.version}`,
    );
  const own = ownDirectory(directory);
  const unseen = whyUnseen(about, now.about);
  const why = unseen ?? whyOutdated(found, now);
  // An outdated checkpoint is not resumed, so it does not matter if the spec was edited. Compare only the options then.
  const before = why === null ? about : { ...now.about, words: about.words };
  expectSameSearch(directory, before, unseen === null ? now.about : { ...now.about, readers: [] });
  const damage = damageIn(place, manifest);
  const needs = changedFile(about, now.about) === null ? "" : "restore the old spec and ";
  const old =
    damage === null
      ? `the old checkpoint is not removed; to finish the old search, ${needs}use the build of dscheck ${about.version} that wrote the checkpoint to run: ${shellCommand(["resume", directory])}`
      : "the old checkpoint is not removed, but it is damaged";
  // No version could resume a new checkpoint of such a spec. A search on disk still needs its directory.
  if (unseen !== null && !now.about.isDisk) {
    const lines = [
      `the checkpoint in ${directory} ${unseen}`,
      "the search restarts with the same options, and without a checkpoint",
    ];
    return { continues: false, isUnsaved: true, lines, aboutOld: [old] };
  }
  if (why !== null) {
    prepareCheckpoint(own);
    return { continues: false, lines: restartLines(directory, own, why), aboutOld: [old] };
  }
  if (damage !== null) throw new UserError(EXIT.system, damage.message);
  copyCheckpoint(own, found, now.about);
  const continued = `the checkpoint in ${directory} was written by dscheck ${about.version}, and dscheck found no later bug fix that affects it; the search continues in ${own}`;
  const warnings =
    "this version detects more mistakes in specs, but looks for them only in the first levels and in the remaining states";
  return {
    continues: true,
    lines: [continued, ...(about.engine < ENGINE ? [warnings] : [])],
    aboutOld: [old],
  };
}

/** `why` continues the phrase "the checkpoint". */
export function restartLines(directory: string, own: string, why: string): string[] {
  return [`the checkpoint in ${directory} ${why}`, `the search restarts in ${own}, with the same options`];
}

/**
 * Copies `found` to `to`, as a checkpoint of this version's search `now`. The original stays unchanged. The manifest is
 * written last, so an interrupted copy leaves no checkpoint. Throws a UserError if the files cannot be written.
 */
export function copyCheckpoint(to: string, found: FoundCheckpoint, now: SearchedSpec): void {
  const { place: from, manifest } = found;
  const { isDisk, variablesRead = [], observations, switchedOff } = found.about;
  const kept = {
    isDisk,
    variablesRead,
    ...(observations && { observations }),
    ...(switchedOff && { switchedOff }),
  };
  const about = writtenIn(to, { ...now, ...kept, isCopy: true, isInherited: true });
  try {
    removeCheckpoint(to);
    const store = checkpointStore(to);
    store.prepare();
    for (const { name } of [manifest.words, ...manifest.stateFiles]) share(join(from, name), store, name);
    if (existsSync(join(from, DRIVER_STEPS))) store.copy(join(from, DRIVER_STEPS), DRIVER_STEPS);
    const partial = newTemporaryName(MANIFEST);
    store.create(partial, manifestText({ ...manifest, engine: ENGINE, about }));
    store.rename(partial, MANIFEST);
  } catch (error) {
    removeCheckpoint(to);
    throw new UserError(
      EXIT.system,
      `cannot copy the checkpoint in ${from} to ${to}: ${(error as Error).message}; free some disk space, or finish the search with the dscheck version that wrote the checkpoint`,
    );
  }
}

/** Hard-links a file, which saves space and is safe: no version writes to a file once a checkpoint names it. */
function share(from: string, store: Store, name: string): void {
  try {
    store.link(from, name);
  } catch {
    // Some file systems have no hard links.
    store.copy(from, name);
  }
}
